package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Outcome;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.support.StepFailureReason;
import java.util.List;
import java.util.Optional;

/**
 * Guards the file systems that a request unmounts on another member, such as when a failover group of mounts is switched
 * back. No drain has run there, and VCS unmounts a busy file system by force.
 */
final class PeerMounts {

    private PeerMounts() {}

    /** Empty if the request unmounts nothing that is in use on another member. */
    static Optional<Outcome> failIfInUse(NodeRound round, GroupRequest request, ServiceGroup group) {
        GroupCommand command = request.commandFor(group);
        List<String> stoppedOn =
                switch (command.verb()) {
                    case OFFLINE -> List.of(command.system());
                    case SWITCH -> group.activeSystems();
                    case ONLINE -> List.of();
                };
        return stoppedOn.stream()
                .filter(system -> group.onlyMounts() && !system.equals(request.host()))
                .flatMap(system -> check(round, group, system).stream())
                .findFirst();
    }

    private static Optional<Outcome> check(NodeRound round, ServiceGroup group, String system) {
        Optional<NodeRound> peer = Member.answeredAmong(round.members().probeAll()).values().stream()
                .filter(member -> member.host().equals(system))
                .map(member -> round.forNode(member.node()))
                .findFirst();
        if (peer.isEmpty()) {
            return Optional.of(round.disturbed(
                    StepFailureReason.NO_ANSWER,
                    "%s does not answer, so the file systems of %s may be in use there."
                            .formatted(system, group.name())));
        }
        Reading<VolumeUsage> reading = peer.get().readVolumeUsage();
        if (reading instanceof Reading.NotRead<VolumeUsage> silent) {
            return Optional.of(peer.get().unanswered(silent));
        }
        List<DrainRow> users = users(peer.get().node().node(), reading.orElseThrow(), group);
        return users.isEmpty()
                ? Optional.empty()
                : Optional.of(peer.get()
                        .disturbed(
                                VxvmFailureReason.VOLUMES_OPEN,
                                "VCS would unmount the file systems of %s on %s by force. Stop what uses them there: %s."
                                        .formatted(group.name(), system, HeldVolumes.summary(users))));
    }

    private static List<DrainRow> users(String node, VolumeUsage volumeUsage, ServiceGroup group) {
        List<String> volumes = group.mountPoints().stream()
                .flatMap(point -> volumeUsage.mountAt(point).stream())
                .map(ClusterMount::volume)
                .toList();
        return HeldVolumes.users(node, volumeUsage).stream()
                .filter(row -> volumes.contains(row.disk()))
                .toList();
    }
}

package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.support.StepFailureReason;
import java.util.List;
import org.springframework.stereotype.Component;

/** As the last step that restores the node, this one also closes the record and notes everything that is back. */
@Described(
        name = "Move primaries back",
        text = "Restores the CFS primary roles that the node had before the leave.",
        changes = NodeScope.CLUSTER,
        plan = true,
        needs = "mountFileSystems")
@Component
record MovePrimariesBack(NodeRounds rounds) implements Step {

    private static final String SKIPPING = "The primaries stay where they are; every node can use the file systems.";

    @Override
    public Outcome run(Run run) {
        NodeToRestore taken = RestoreLookup.find(run);
        NodeRound round = rounds.round(this, run, taken.node()).skippedBy(SKIPPING);
        if (taken.record().primaries().isEmpty()) {
            return closeRecord(round, taken);
        }
        Reading<VolumeUsage> volumeUsage = round.readVolumeUsage();
        if (volumeUsage instanceof NotRead<VolumeUsage> silent) {
            return round.unanswered(silent);
        }
        for (String mountPoint : taken.record().primaries()) {
            if (volumeUsage
                    .orElseThrow()
                    .mountAt(mountPoint)
                    .filter(mount -> mount.primary().isEmpty())
                    .isPresent()) {
                return round.disturbed(
                        StepFailureReason.UNREADABLE_ANSWER,
                        "fsclustadm -v showprimary names no primary of %s.".formatted(mountPoint));
            }
            if (!primary(volumeUsage.orElseThrow(), mountPoint).equals(taken.host())) {
                return round.afterRequest(
                        new Mounts(round.requests()).makePrimary(round.node(), mountPoint),
                        "The node could not become CFS primary of " + mountPoint,
                        "The node is not the CFS primary of %s.".formatted(mountPoint));
            }
            round.closeChange(ChangeKind.PRIMARY, mountPoint);
        }
        return closeRecord(round, taken);
    }

    private Outcome closeRecord(NodeRound round, NodeToRestore taken) {
        round.changeRecord(record -> record.withLeave(LeaveProgress.BACK));
        String node = taken.node().node();
        List<String> things = ListWhatWasTaken.names(taken.record());
        round.note(
                things.isEmpty()
                        ? "Nothing was restored on %s: no stopped or moved service is on record%s"
                                .formatted(node, offlineGroupsClause(round, taken))
                        : "%s has its services back: %s".formatted(node, String.join(", ", things)));
        return round.done();
    }

    /** Names the groups that could run on the node but are offline, since no record lists them after a crash. */
    private String offlineGroupsClause(NodeRound round, NodeToRestore taken) {
        List<ServiceGroup> all =
                round.readServiceGroups().asOptional().map(Vcs::groups).orElse(List.of());
        List<String> groups = all.stream()
                .filter(group -> group.mayRunOn(taken.host()) && group.isOffline(taken.host()))
                .map(ServiceGroup::name)
                .sorted()
                .toList();
        return groups.isEmpty() ? "" : "; offline there: " + String.join(", ", groups);
    }

    private static String primary(VolumeUsage volumeUsage, String mountPoint) {
        return volumeUsage.mountAt(mountPoint).map(ClusterMount::primary).orElse("");
    }
}

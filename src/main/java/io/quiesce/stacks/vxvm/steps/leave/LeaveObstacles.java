package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the reasons on the node itself not to send the leave request yet. */
final class LeaveObstacles {

    private LeaveObstacles() {}

    /** Each obstacle in words; empty if the node may be asked. */
    static List<String> find(LeavePlan plan, BeforeLeave before) {
        if (before.own() instanceof NotRead<Membership> silent) {
            return List.of("%s could not be asked: %s".formatted(plan.node(), silent.why()));
        }
        List<String> obstacles = new ArrayList<>();
        Membership own = before.own().orElseThrow();
        if (!own.isQuiet() || !own.isMember()) {
            obstacles.add("another reconfiguration is running, as seen from " + plan.node());
        }
        before.groups().flatMap(LeaveObstacles::vcsObstacle).ifPresent(obstacles::add);
        before.groups().flatMap(Reading::asOptional).ifPresent(vcs -> {
            obstacles.addAll(groupsOnTheirWay(plan, vcs));
            before.moved()
                    .forEach(name -> vcs.group(name)
                            .flatMap(group -> undoneMove(group, plan.host()))
                            .ifPresent(obstacles::add));
        });
        if (before.volumeUsage() instanceof NotRead<VolumeUsage> silent) {
            obstacles.add("the state of the volumes could not be read: %s".formatted(silent.why()));
        } else if (!before.volumeUsage().orElseThrow().allClosed()) {
            obstacles.addAll(openVolumeObstacles(before));
        }
        return obstacles;
    }

    /**
     * Reports the planned groups that are still starting or stopping. If a start fails, this node may be the only one
     * to which VCS can fail the group back.
     */
    private static List<String> groupsOnTheirWay(LeavePlan plan, Vcs vcs) {
        return plan.moves().stream()
                .flatMap(move -> vcs.group(move.group()).stream())
                .flatMap(group -> group.transitions(plan.host()).stream()
                        .map(system -> "the service group %s is %s on %s"
                                .formatted(group.name(), group.stateText(system), system)))
                .toList();
    }

    /**
     * Reports a moved group that is back on the node or runs nowhere. A drain can take hours, in which a group may
     * fault on its target, and VCS may fail it back.
     */
    private static Optional<String> undoneMove(ServiceGroup group, String host) {
        if (group.isActive(host)) {
            return Optional.of("the service group %s is back on %s, so switch it away by hand or start a new run"
                    .formatted(group.name(), host));
        }
        return group.activeSystems().isEmpty()
                ? Optional.of(
                        "the service group %s was moved and now runs nowhere, so bring it online on another system"
                                .formatted(group.name()))
                : Optional.empty();
    }

    /** VCS accepts an offline request for a frozen group, but never carries it out. */
    private static Optional<String> vcsObstacle(Reading<Vcs> reading) {
        if (reading instanceof NotRead<Vcs> silent) {
            return Optional.of("VCS could not be queried: " + silent.why());
        }
        return reading.asOptional()
                .flatMap(Vcs::cvm)
                .filter(ServiceGroup::frozen)
                .map(group ->
                        "the service group %s is frozen, so VCS would not take it offline".formatted(group.name()));
    }

    private static List<String> openVolumeObstacles(BeforeLeave before) {
        return before.notAgreed().isEmpty() && !before.forced()
                ? List.of("shared volumes are open or mounted")
                : before.notAgreed().stream()
                        .map(row -> "%s was opened again: %s (%s)".formatted(row.state(), row.what(), row.left()))
                        .toList();
    }
}

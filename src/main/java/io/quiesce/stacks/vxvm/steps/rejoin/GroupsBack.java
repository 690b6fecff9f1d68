package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.GROUP_FROZEN;

import io.quiesce.core.command.Reading;
import io.quiesce.remote.hosts.ActReceipt;
import io.quiesce.run.step.Outcome;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.ServiceGroups;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Brings service groups back to a node one at a time, the last that was taken first. */
final class GroupsBack {

    private GroupsBack() {}

    /** Asks VCS for the next group that is not yet online on the node; returns empty when all are online. */
    static Optional<Outcome> bringNext(NodeRound round, NodeToRestore taken, Predicate<GroupMove> wanted) {
        List<GroupMove> moves = taken.record().groups().stream().filter(wanted).toList();
        if (moves.isEmpty()) {
            return Optional.empty();
        }
        Reading<Vcs> look = round.readServiceGroups();
        if (look instanceof Reading.NotRead<Vcs> silent) {
            return Optional.of(round.unanswered(silent));
        }
        for (GroupMove move : LeaveRecord.lastFirst(moves)) {
            Optional<ServiceGroup> group = look.orElseThrow().group(move.group());
            if (group.isEmpty() || !group.get().isOnline(taken.host())) {
                return Optional.of(bring(round, taken.host(), move.group(), group));
            }
            round.closeChange(ChangeKind.GROUP, move.group());
        }
        return Optional.empty();
    }

    private static Outcome bring(NodeRound round, String host, String name, Optional<ServiceGroup> group) {
        if (group.isPresent() && group.get().frozen()) {
            return round.failed(GROUP_FROZEN, VxvmStepSentences.frozen(name));
        }
        String notOnline = "The service group %s is not online on the node.".formatted(name);
        if (group.isPresent() && isMoving(group.get(), host)) {
            return round.againOrFailed(notOnline);
        }
        ServiceGroups groups = new ServiceGroups(round.requests());
        Reading<ActReceipt> answer = group.isPresent() && runsElsewhere(group.get(), host)
                ? groups.switchTo(round.node(), name, host)
                : groups.online(round.node(), name, host);
        return round.afterRequest(answer, "VCS refused to bring the service group %s back".formatted(name), notOnline);
    }

    /** For a failover group, a transition on any system counts: the group may be moving from there. */
    private static boolean isMoving(ServiceGroup group, String host) {
        return group.isMoving(host)
                || (!group.parallel() && group.states().keySet().stream().anyMatch(group::isMoving));
    }

    /** Checks all other systems, because an administrator may have moved the group again since the leave. */
    private static boolean runsElsewhere(ServiceGroup group, String host) {
        return !group.parallel()
                && group.states().entrySet().stream()
                        .filter(system -> !system.getKey().equals(host))
                        .anyMatch(system -> system.getValue().contains("ONLINE")
                                || system.getValue().contains("PARTIAL"));
    }
}

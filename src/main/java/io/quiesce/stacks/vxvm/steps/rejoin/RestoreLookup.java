package io.quiesce.stacks.vxvm.steps.rejoin;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.steps.state.ClusterRestart;
import io.quiesce.stacks.vxvm.steps.state.ClusterShutdown;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeToRestore;
import io.quiesce.stacks.vxvm.steps.state.RejoinPreflightResult;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds what a run must put back: what its plan lists of earlier runs, and what it has taken itself. */
final class RestoreLookup {

    /** The host name of each node that the run has seen as a member, by its name in the inventory. */
    static final Memo<Map<String, String>> JOINED =
            new Memo<>("hosts that have joined", new TypeReference<>() {}, Map.of());

    private RestoreLookup() {}

    /** A restart omits the nodes that have not joined. */
    static List<NodeToRestore> find(Run run) {
        Map<String, String> joined = run.memory().get(JOINED);
        return switch (run.approvedPlan()) {
            case RejoinPreflightResult rejoin ->
                List.of(new NodeToRestore(
                        rejoin.plan().target(),
                        joined.getOrDefault(rejoin.plan().node(), rejoin.plan().host()),
                        Objects.requireNonNull(rejoin.taken())));
            case ClusterRestart restart ->
                restart.joins().stream()
                        .filter(plan -> joined.containsKey(plan.node()))
                        .map(plan -> new NodeToRestore(
                                plan.target(),
                                joined.getOrDefault(plan.node(), ""),
                                LeaveRecord.ofNode(plan.node(), restart.taken())))
                        .toList();
            case ClusterShutdown _ ->
                Leaves.approved(run).stream()
                        .map(plan -> new NodeToRestore(plan.target(), plan.host(), LeaveRecords.own(run, plan.node())))
                        .toList();
            default -> List.of(ofLeave(run, run.approvedPlan(LeavePreflightResult.class)));
        };
    }

    private static NodeToRestore ofLeave(Run run, LeavePreflightResult leave) {
        LeaveRecord all =
                leave.earlier().followedBy(LeaveRecords.own(run, leave.plan().node()));
        // a leave that is abandoned may have moved only some of the groups that belong together
        boolean isAbandoned = all.leave() == LeaveProgress.NOT_ASKED && !leave.resumes();
        return new NodeToRestore(
                leave.plan().target(),
                leave.plan().host(),
                isAbandoned
                        ? all.withGroups(all.groups().stream()
                                .map(move -> move.staying(false))
                                .toList())
                        : all);
    }

    /**
     * Works on the nodes until one is not finished, and returns that outcome. In a whole cluster, the node whose service
     * group is next in turn comes first.
     *
     * @param mounts whether the step starts the groups with mounts, or the others
     */
    static Optional<Outcome> inTurn(
            List<NodeToRestore> nodes,
            Function<NodeToRestore, NodeRound> roundOf,
            boolean mounts,
            Function<NodeToRestore, Optional<Outcome>> work) {
        Function<Stream<NodeToRestore>, Optional<Outcome>> each =
                ordered -> ordered.flatMap(taken -> work.apply(taken).stream()).findFirst();
        return nodes.stream()
                .filter(taken -> !taken.groupWork().requests(mounts).isEmpty())
                .findFirst()
                .map(roundOf)
                .filter(round -> Leaves.isWholeCluster(round.run()))
                .map(round -> round.withServiceGroups(vcs -> each.apply(nodes.stream()
                        .map(taken -> taken.withGroupsInPlace(vcs))
                        .sorted(Comparator.comparing(taken -> taken.groupWork().nextTurn(vcs, mounts))))))
                .orElseGet(() -> each.apply(nodes.stream()));
    }
}

package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan of one node's leave, and the round in which a step works on that node. */
public record Leave(LeavePlan plan, NodeRound round) {

    public GroupWork groupWork() {
        return GroupWork.leaving(plan, round.record());
    }

    /**
     * Works on the nodes until one is not finished, and returns that outcome. The node whose service group is next in
     * turn comes first. The programs of a parallel group stop on all nodes together. Its unmounts keep the order of the
     * nodes, because the CFS primary must be the last.
     *
     * @param mounts whether the step stops the groups with mounts, or the others
     */
    public static Optional<Outcome> inTurn(
            List<Leave> leaves, boolean mounts, Function<Leave, Optional<Outcome>> work) {
        Function<Stream<Leave>, Optional<Outcome>> each =
                ordered -> ordered.flatMap(leave -> work.apply(leave).stream()).findFirst();
        List<Leave> withGroups = leaves.stream()
                .filter(leave -> !leave.plan.groupSequence().leaving(mounts).isEmpty())
                .toList();
        if (withGroups.size() < 2) {
            return each.apply(leaves.stream());
        }
        return withGroups.getFirst().round.withServiceGroups(vcs -> {
            Map<String, GroupWork> works =
                    leaves.stream().collect(Collectors.toMap(leave -> leave.plan.node(), Leave::groupWork));
            Comparator<GroupWork> order = Comparator.<GroupWork>comparingInt(one -> one.nextTurn(vcs, mounts))
                    .thenComparing(one -> !one.mayGoAhead(vcs, mounts));
            return each.apply(
                    leaves.stream().sorted(Comparator.comparing(leave -> works.get(leave.plan.node()), order)));
        });
    }

    /** Reads the open volumes of all nodes at once, and then works on the nodes until one is not finished. */
    public static Optional<Outcome> withVolumeUsage(
            Run run, List<Leave> leaves, BiFunction<Leave, VolumeUsage, Optional<Outcome>> work) {
        Map<String, Reading<VolumeUsage>> readings = new ClusterMembers(run)
                .readVolumeUsage(leaves.stream().map(leave -> leave.plan.node()).toList());
        return leaves.stream()
                .flatMap(leave -> switch (Objects.requireNonNull(readings.get(leave.plan.node()))) {
                    case Reading.NotRead<VolumeUsage> silent -> Stream.of(leave.round.unanswered(silent));
                    case Reading.Read<VolumeUsage> read -> work.apply(leave, read.value()).stream();
                })
                .findFirst();
    }
}

package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.ClusterRestart;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.NodeToRestore;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.support.StepFailureReason;
import java.util.List;
import java.util.Optional;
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
        List<NodeToRestore> nodes = RestoreLookup.find(run);
        return nodes.stream()
                .filter(taken -> !taken.record().primaries().isEmpty())
                .flatMap(taken -> moveNext(rounds.round(this, run, taken.node()).skippedBy(SKIPPING), taken).stream())
                .findFirst()
                .orElseGet(() -> closeRecords(run, nodes));
    }

    private static Optional<Outcome> moveNext(NodeRound round, NodeToRestore taken) {
        Reading<VolumeUsage> volumeUsage = round.readVolumeUsage();
        if (volumeUsage instanceof NotRead<VolumeUsage> silent) {
            return Optional.of(round.unanswered(silent));
        }
        for (String mountPoint : taken.record().primaries()) {
            if (volumeUsage
                    .orElseThrow()
                    .mountAt(mountPoint)
                    .filter(mount -> mount.primary().isEmpty())
                    .isPresent()) {
                return Optional.of(round.disturbed(
                        StepFailureReason.UNREADABLE_ANSWER,
                        "fsclustadm -v showprimary names no primary of %s.".formatted(mountPoint)));
            }
            if (!primary(volumeUsage.orElseThrow(), mountPoint).equals(taken.host())) {
                return Optional.of(round.afterRequest(
                        new Mounts(round.requests()).makePrimary(round.node(), mountPoint),
                        "The node could not become CFS primary of " + mountPoint,
                        "The node is not the CFS primary of %s.".formatted(mountPoint)));
            }
            round.closeChange(ChangeKind.PRIMARY, mountPoint);
        }
        return Optional.empty();
    }

    private Outcome closeRecords(Run run, List<NodeToRestore> nodes) {
        boolean isWhole = Leaves.isWholeCluster(run);
        for (NodeToRestore taken : nodes) {
            NodeRound round = rounds.round(this, run, taken.node());
            round.changeRecord(record -> record.withLeave(LeaveProgress.BACK));
            List<String> things = ListWhatWasTaken.names(taken.record());
            if (!things.isEmpty()) {
                run.note("%s has its services back: %s".formatted(taken.node().node(), String.join(", ", things)));
            } else if (!isWhole) {
                run.note("Nothing was restored on %s: no stopped or moved service is on record%s"
                        .formatted(taken.node().node(), offlineGroupsClause(round, taken)));
            }
        }
        if (run.approvedPlan() instanceof ClusterRestart restart && !nodes.isEmpty()) {
            rounds.round(this, run, nodes.getFirst().node())
                    .readMember()
                    .asOptional()
                    .flatMap(Member::vcs)
                    .ifPresent(vcs -> restart.describeOtherGroups(vcs).forEach(run::note));
        }
        return NodeRound.done(run);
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

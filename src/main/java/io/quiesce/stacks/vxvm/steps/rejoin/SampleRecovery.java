package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.NOT_IN_INVENTORY;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.ClusterShutdown;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Check resync progress",
        text =
                "Asks every member which volumes are being resynchronised or have to be, and how far each is. "
                        + "After a rejoin it also lists the mirrors that were current before the leave and are not yet so again.",
        parts = Drains.class,
        doneWhen = "drained")
@Component
public final class SampleRecovery implements Step {

    private final NodeRounds rounds;
    private final Drains drains;
    private final LeaveRecords records;

    SampleRecovery(NodeRounds rounds, Drains drains, LeaveRecords records) {
        this.records = records;
        this.rounds = rounds;
        this.drains = drains;
    }

    @Override
    public Outcome run(Run run) {
        String name = run.clusterName();
        Optional<Cluster> cluster = run.findCluster();
        return cluster.isPresent() ? sample(run, cluster.get()) : clusterIsGone(name);
    }

    /** Fails instead of throwing, so that the operator can go on. A run past the point of no return cannot abort. */
    private Outcome clusterIsGone(String cluster) {

        return Outcome.failed(Failure.of(
                NOT_IN_INVENTORY,
                name(),
                "The inventory has no cluster %s any more, so no member can be asked.".formatted(cluster)));
    }

    private Outcome sample(Run run, Cluster cluster) {
        List<String> nodes = RunScope.of(run).remainingNodes(NodeSelector.ALL);
        Map<String, Reading<Member>> readings = new ClusterMembers(run).probeStorage(cluster.name(), nodes);
        Recovery recovery = Recovery.of(readings);
        Map<String, Member> members = Member.joinedAmong(readings);
        List<LeaveRecord> taken = run.memory().get(LeaveRecord.MEMO);
        if (members.isEmpty() && !taken.isEmpty() && run.approvedPlan() instanceof ClusterShutdown) {
            // the last member has left, so any recovery begins at the restart
            return drains.recordSampleWithProgress(run, "recovery", "volumes", List.of());
        }
        if (recovery.volumes().isEmpty() && !recovery.isKnownInSync(nodes)) {
            String silent = recovery.silentNodes().keySet().stream().findFirst().orElse(nodes.get(0));
            return rounds.round(this, run, new Target(cluster.name(), silent))
                    .disturbed(NO_ANSWER, VxvmStepSentences.noRecoveryReport(cluster.name(), recovery));
        }
        for (LeaveRecord own : taken) {
            if (own.leave() == LeaveProgress.BACK && !members.containsKey(own.node())) {
                return rounds.round(this, run, new Target(cluster.name(), own.node()))
                        .disturbed(
                                NO_ANSWER, "The node had rejoined, but is not responding or out of the cluster now.");
            }
        }
        List<DrainRow> rows = new ArrayList<>(RecoveryRows.volumeRows(recovery));
        // while a node is out, the mirrors on its disks cannot return
        List<String> back = taken.stream()
                .map(LeaveRecord::node)
                .filter(members::containsKey)
                .toList();
        if (!back.isEmpty()) {
            rows.addAll(RecoveryRows.mirrorRows(members.values(), awaitedMirrors(run, members.keySet())));
        }
        if (rows.isEmpty()) {
            back.forEach(node -> LeaveChanges.close(run, node, ChangeKind.MIRRORS, ""));
            run.note(VxvmStepSentences.recoveryIsOver(cluster.name(), recovery));
        }
        return drains.recordSampleWithProgress(run, "recovery", "volumes", rows);
    }

    /**
     * A node that left later may have taken more mirrors with it, which return only when it does. Its leave found fewer
     * mirrors current than this node's, and its own rejoin waits for all of those.
     */
    private List<String> awaitedMirrors(Run run, Set<String> members) {
        List<String> own = RestoreLookup.find(run).stream()
                .flatMap(taken -> taken.record().mirrors().stream())
                .toList();
        List<String> awaited = new ArrayList<>(own);
        run.cluster().nodeNames().stream()
                .filter(node -> !members.contains(node))
                .flatMap(node -> records.findLastLeave(run.clusterName(), node).stream())
                .map(leave -> leave.record().mirrors())
                .filter(later -> !later.containsAll(own) && own.containsAll(later))
                .forEach(awaited::removeAll);
        return awaited;
    }
}

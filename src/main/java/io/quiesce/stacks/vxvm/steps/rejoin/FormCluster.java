package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.cluster.StartState;
import io.quiesce.stacks.vxvm.plan.ClusterStart;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.RejoinPlan;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Sends nothing that forces. {@link ClusterStart} has the advice for a person. */
@Described(
        name = "Start VCS and check cluster",
        keywords = {"GAB", "seed", "fencing", "hastart"},
        text =
                "Reads on every node whether GAB has seeded, I/O fencing has started and VCS runs. Starts VCS once where it does not start itself.",
        parts = Drains.class,
        changes = NodeScope.CLUSTER,
        plan = true,
        doneWhen = "drained")
@Component
record FormCluster(NodeRounds rounds, Drains drains) implements Step {

    private static final Memo<List<String>> STARTED = Memo.ofNames("nodes on which VCS was started");

    @Override
    public Outcome run(Run run) {
        List<String> nodes =
                RejoinPlan.approved(run).stream().map(RejoinPlan::node).toList();
        Map<String, Reading<StartState>> readings = new ClusterMembers(run).startStates(nodes);
        List<String> started = run.memory().get(STARTED);
        for (Map.Entry<String, Reading<StartState>> each : readings.entrySet()) {
            NodeRound round = rounds.round(this, run, new Target(run.clusterName(), each.getKey()));
            Optional<Outcome> unreadable = round.ifUnreadable(each.getValue());
            if (unreadable.isPresent()) {
                return unreadable.get();
            }
            if (!started.contains(each.getKey())
                    && each.getValue()
                            .asOptional()
                            .filter(StartState::lacksEngine)
                            .isPresent()) {
                startVcs(round);
            }
        }
        ClusterStart start = ClusterStart.of(readings, run.participants().absentFor(Absence.SKIPPED_AT_POWER_ON));
        List<DrainRow> rows = start.obstacles().entrySet().stream()
                .map(node -> new DrainRow(node.getValue(), node.getKey(), "waits"))
                .toList();
        return drains.recordPoll(
                run,
                "nodes",
                rows.size(),
                rows,
                rows.isEmpty() ? "The cluster has formed." : start.advice(),
                start.needsPerson());
    }

    /** A refusal is no failure, because VCS may just be starting by itself. The next poll shows that. */
    private static void startVcs(NodeRound round) {
        if (new Clustering(round.requests())
                .startVcs(round.node())
                .asOptional()
                .filter(ChangeReceipt::accepted)
                .isPresent()) {
            round.run().memory().add(STARTED, List.of(round.node().node()));
        }
    }
}

package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.plan.NodeStopFindings;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.AbsentOwners;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for one server",
        keywords = {"survey", "plan"},
        version = 2,
        text = "Checks every node of the cluster without changing anything. It counts the masters and makes the plan"
                + " for one node. If the node must stay online, it reports why.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "mayBeStopped", text = "true if the node can be stopped"),
            @Described.Sets(
                    name = "keptOnline",
                    roles = VariableRole.END_REASON,
                    text = "what keeps it online, or empty"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false,
        doneWhen = "mayBeStopped")
@Component
record SurveyServer(
        EnvironmentProbe probe,
        NewPlans plans,
        HostCheck hosts,
        ChangesInEffect changes,
        OwnGuest ownGuest,
        AbsentOwners absentOwners)
        implements PreflightStep {

    @Override
    public Class<ShutdownPreflightResult> planType() {
        return ShutdownPreflightResult.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.TAKE_OUT;
    }

    @Override
    public Outcome run(Run run) {
        ClusterLock lock = run.lock();
        Cluster cluster = run.cluster();
        Target node = new Target(cluster.name(), lock.setting("node"));
        PreflightReadings preflight = absentOwners.addFlushed(run, probe.probeAll(cluster, run));
        changes.closeUndone(run, preflight);
        QuorumVerdict quorum = MasterCount.checkQuorumWithout(node, preflight);
        boolean stopsMachines = lock.setting("vms").equals("stop");
        ShutdownPlan stop = ShutdownPlan.ofNode(preflight, node);
        List<Finding> nodeFindings =
                ownGuest.addTo(NodeStopFindings.find(preflight, node, stopsMachines, quorum), run, preflight, stop);
        List<String> answering =
                preflight.facts().keySet().stream().map(Target::node).toList();
        List<Finding> findings = hosts.addTo(nodeFindings, run, answering, List.of(node.node()));
        ShutdownPreflightResult plan = ShutdownPreflightResult.of(stop, findings, preflight);
        ShownPlan shown = plans.save(run.id(), plan, this, ShutdownWording.view(lock, plan));
        String obstacles = obstacles(findings, node);
        String reason = obstacles.isEmpty() ? "" : CountMasters.noteKeptOnline(run, node.node(), obstacles);
        return Outcome.done(
                Map.of("planHash", shown.hash(), "mayBeStopped", obstacles.isEmpty(), "keptOnline", reason),
                Map.of("planView", shown.view()));
    }

    private static String obstacles(List<Finding> findings, Target node) {
        return findings.stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .map(finding -> finding.subject().equals(node.node())
                        ? finding.text()
                        : finding.subject() + ": " + finding.text())
                .collect(Collectors.joining(" "));
    }
}

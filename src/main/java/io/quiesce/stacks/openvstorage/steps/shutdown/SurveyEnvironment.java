package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.VPool;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.plan.ShutdownFindings;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.AbsentOwners;
import io.quiesce.stacks.openvstorage.steps.flush.AbsentVolumes;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.steps.machines.BatteryPlans;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for shutdown",
        keywords = {"survey", "plan"},
        text = "Checks every node of the cluster without changing anything, and makes the plan for "
                + "shutting it down.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "masterCount", text = "how many masters the plan has"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyEnvironment(
        EnvironmentProbe probe,
        NewPlans plans,
        HostCheck hosts,
        ChangesInEffect changes,
        BatteryPlans battery,
        OwnGuest ownGuest,
        AbsentOwners absentOwners,
        SeenNodes seen)
        implements PreflightStep {

    @Override
    public Class<ShutdownPreflightResult> planType() {
        return ShutdownPreflightResult.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.SHUT_DOWN;
    }

    @Override
    public Outcome run(Run run) {
        battery.leaveOutAbsent(run);
        ClusterLock lock = run.lock();
        Cluster cluster = run.cluster();
        PreflightReadings preflight = probe.probeAll(cluster, run);
        changes.closeUndone(run, preflight);
        ShutdownPlan whole =
                ShutdownPlan.of(preflight, lock.setting("powerOffBackend").equals("true"));
        Set<String> vpools = cluster.vpools().stream().map(VPool::name).collect(Collectors.toSet());
        Set<String> leftOut = run.participants().leftOut();
        leftOut.removeIf(name -> !vpools.contains(name) && cluster.node(name).isEmpty());
        List<String> answering =
                preflight.facts().keySet().stream().map(Target::node).toList();
        AbsentVolumes absent = absentOwners.find(run, preflight.volumeSample(), Set.copyOf(answering));
        ShutdownPlan plan =
                whole.without(leftOut).withFlushedBefore(absent.flushed().keySet());
        List<Finding> ofStack = new ArrayList<>(absent.findings(plan));
        List<Finding> preflightFindings =
                ShutdownFindings.find(preflight, absent.keys(), !isOnlyBackendLeft(preflight, plan));
        ofStack.addAll(LeftOutOfPlan.findings(whole, preflightFindings, vpools, leftOut));
        List<String> goingOff = Stream.of(plan.extras(), plan.masters(), plan.backends())
                .flatMap(List::stream)
                .map(NodeToPowerOff::node)
                .toList();
        List<Finding> findings = hosts.addTo(ownGuest.addTo(ofStack, run, preflight, plan), run, answering, goingOff);
        ShutdownPreflightResult preflightResult = ShutdownPreflightResult.of(plan, findings, preflight);
        ShownPlan shown = plans.save(run.id(), preflightResult, this, ShutdownWording.view(lock, preflightResult));
        int masterCount = plan.masters().size();
        return Outcome.done(
                Map.of("planHash", shown.hash(), "masterCount", masterCount), Map.of("planView", shown.view()));
    }

    /** The power may fail again when a restart has switched on only the backend. Its shutdown needs no master. */
    private boolean isOnlyBackendLeft(PreflightReadings preflight, ShutdownPlan plan) {
        List<String> storage = OpenVStorage.storageNodes(preflight.cluster());
        return !plan.backends().isEmpty()
                && preflight.off().containsAll(Target.listOf(plan.cluster(), storage))
                && seen.findShutDown(plan.cluster()).containsAll(storage);
    }
}

package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.plan.RebootFindings;
import io.quiesce.stacks.openvstorage.plan.RebootPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.AbsentOwners;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.machines.SeriesReadings;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for server reboot",
        keywords = {"survey", "plan"},
        text = "Checks every node without changing anything, and makes the plan for rebooting one. A finding "
                + "blocks the plan if the cluster cannot spare that node.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyServerReboot(
        EnvironmentProbe probe,
        NewPlans plans,
        HostCheck hosts,
        ChangesInEffect changes,
        SeriesReadings shared,
        OwnGuest ownGuest,
        AbsentOwners absentOwners)
        implements PreflightStep {

    @Override
    public Class<ShutdownPreflightResult> planType() {
        return ShutdownPreflightResult.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.REBOOT;
    }

    @Override
    public Outcome run(Run run) {
        Target node = new Target(run.cluster().name(), run.lock().setting("node"));
        PreflightReadings preflight = shared.forStep(run).get(PreflightReadings.class, () -> probeAndCloseChanges(run));
        List<String> stopped = changes.stoppedGuests(node.cluster()).stream()
                .filter(guest -> guest.node().equals(node.node()))
                .map(MachineToStart::name)
                .toList();
        RebootFindings rules = new RebootFindings(preflight, node);
        RebootPlan reboot = new RebootPlan(rules.stillOff(stopped));
        List<String> answering =
                preflight.facts().keySet().stream().map(Target::node).toList();
        ShutdownPlan stop = ShutdownPlan.ofNode(preflight, node);
        List<Finding> ofStack = ownGuest.addTo(
                rules.all(reboot, MasterCount.checkQuorumWithout(node, preflight)), run, preflight, stop);
        List<Finding> findings = hosts.addTo(ofStack, run, answering, List.of());
        ShutdownPreflightResult plan =
                ShutdownPreflightResult.of(stop, findings, preflight).withReboot(reboot);
        ShownPlan shown = plans.save(run.id(), plan, this, ShutdownWording.rebootView(run.lock(), plan, reboot));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    /**
     * Probes the nodes and closes the open changes that are undone. The closing is done here because it needs fresh
     * readings, not those that a series shares between its plans.
     */
    private PreflightReadings probeAndCloseChanges(Run run) {
        PreflightReadings preflight = absentOwners.addFlushed(run, probe.probeAll(run.cluster(), run));
        changes.closeUndone(run, preflight);
        return preflight;
    }
}

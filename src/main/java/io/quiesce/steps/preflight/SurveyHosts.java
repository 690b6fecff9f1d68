package io.quiesce.steps.preflight;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.DeployedDiagram.Drawn;
import io.quiesce.steps.machines.BatteryPlans;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.machines.ShutdownNodes;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.PassingWait;
import io.quiesce.steps.support.RunScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks",
        keywords = {"survey", "plan"},
        text = "Checks that each node answers, matches the inventory, has the right time, and has the programs that"
                + " the diagram's commands need. Before a shutdown it also checks the BMCs. Then it makes the plan"
                + " from the diagram. It changes nothing.",
        inputs =
                @Described.Input(
                        name = "off",
                        label = "May nodes be off?",
                        text = "no: a node that does not answer blocks the plan. yes: the diagram switches nodes on.",
                        kind = InputKind.CHOICE,
                        choices = {"no", "yes"},
                        defaultValue = "no"),
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyHosts(
        DeployedDiagram diagrams,
        NewPlans plans,
        HostCheck hosts,
        BatteryPlans battery,
        ShutdownNodes shutdowns,
        PassingWait passingWait,
        ClusterLocks locks)
        implements PreflightStep {

    @Override
    public Class<DiagramPreflightResult> planType() {
        return DiagramPreflightResult.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return DrawnDisruption.purposeOf(
                diagrams.readForRun(runId).actions(),
                locks.requireByRun(runId).settings().containsKey(NodeSelector.NODE));
    }

    @Override
    public Outcome run(Run run) {
        battery.leaveOutAbsent(run);
        RunScope scope = RunScope.of(run);
        Drawn drawn = diagrams.readForRun(run.id());
        boolean mayBeOff = mayBeOff(run);
        List<Finding> findings = hosts.checkAllNodes(run, mayBeOff);
        if (shutdowns.leaveOutWhatIsOff(run, findings)) {
            findings = hosts.checkAllNodes(run, mayBeOff);
        }
        Optional<Outcome> waiting = passingWait.await(run, repeatedChecks(run));
        if (waiting.isPresent()) {
            return waiting.get();
        }
        DiagramPreflightResult preflightResult =
                new DiagramPreflightResult(scope.cluster().name(), mayBeOff, findings);
        String title = "%s, %s".formatted(drawn.name(), preflightResult.cluster());
        ShownPlan shown =
                plans.save(run.id(), preflightResult, this, PlanView.of(run.lock(), title, List.of(), findings));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    /** The checks in the diagram are separate steps. Only the renewal of a plan repeats them with this one. */
    private List<RecordedCheck> repeatedChecks(Run run) {
        boolean isRenewal =
                plans.findLatest(run.id(), DiagramPreflightResult.class).isPresent();
        return run.memory().checks().all().stream()
                .filter(check -> isRenewal || check.order().command().isEmpty())
                .toList();
    }

    /** Falls back on the stored plan, because {@code RenewOldPlan} repeats this step without this input. */
    private boolean mayBeOff(Run run) {
        String off = run.inputs().get("off");
        if (off != null) {
            return off.equals("yes");
        }
        return plans.findLatest(run.id(), DiagramPreflightResult.class)
                .map(DiagramPreflightResult::mayBeOff)
                .orElse(false);
    }
}

package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_SWITCHED_ON;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Switch on hosts without waiting",
        keywords = {"power on", "BMC"},
        internal = true,
        text = "Powers on, through their BMCs, the chosen nodes that are off. It skips nodes that are on. If no BMC"
                + " can do it, the run asks an operator to press the power button.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true,
        owes = "waitUntilHostsAnswer")
@Component
final class SwitchOnHosts implements Step {

    private final PlanCheck plans;
    private final ChosenNodes nodes;
    private final SwitchOnRequest request;
    private final RunValues records;

    SwitchOnHosts(PlanCheck plans, ChosenNodes nodes, SwitchOnRequest request, RunValues records) {
        this.plans = plans;
        this.nodes = nodes;
        this.request = request;
        this.records = records;
    }

    @Override
    public Outcome run(StepContext context) {
        plans.requireApproved(context.runId());
        List<Target> chosen = nodes.takingPartIn(RunPart.POWER_ON, context);
        if (chosen.isEmpty()) {
            return Outcome.done();
        }
        plans.requirePlanned(context, SharedSteps.SWITCH_ON_HOSTS);
        // a node may come up even if a person skips it
        chosen.forEach(target -> records.clearOff(context.runId(), target.node()));
        Map<Target, String> byHand = new TreeMap<>();
        request.send(context, chosen).forEach((target, asked) -> {
            if (!asked.remark().isEmpty()) {
                context.note(target.node() + ": " + asked.remark());
            }
            if (!asked.underWay()) {
                byHand.put(target, asked.remark() + ". Power it on, and retry");
            }
        });
        return byHand.isEmpty()
                ? Outcome.done()
                : Outcome.failed(Failures.onNodes(
                        NODE_NOT_SWITCHED_ON,
                        name(),
                        byHand,
                        "These nodes may stay off; the run continues with the rest."));
    }
}

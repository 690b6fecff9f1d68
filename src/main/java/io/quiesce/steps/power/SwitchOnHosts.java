package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_SWITCHED_ON;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.NodeMemos;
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
        owes = "waitUntilHostsAnswer",
        skipMeans = Absence.SKIPPED_AT_POWER_ON)
@Component
record SwitchOnHosts(SwitchOnRequest request) implements Step {

    @Override
    public Outcome run(Run run) {
        run.approvedPlan();
        List<Target> chosen = ChosenNodes.takingPartIn(RunPart.POWER_ON, run);
        if (chosen.isEmpty()) {
            return Outcome.done();
        }
        run.requirePlanned(SharedSteps.SWITCH_ON_HOSTS);
        // a node may come up even if a person skips it
        chosen.forEach(target -> run.memory().remove(NodeMemos.OFF, List.of(target.node())));
        Map<Target, String> byHand = new TreeMap<>();
        request.send(run, chosen).forEach((target, asked) -> {
            if (!asked.remark().isEmpty()) {
                run.note(target.node() + ": " + asked.remark());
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
                                "These nodes may stay off; the run continues with the rest.")
                        .withSilent(byHand.keySet().stream().map(Target::node).toList()));
    }
}

package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.steps.power.SwitchOnRequest;
import io.quiesce.steps.power.SwitchOnRequest.SwitchOnProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Switch on nodes",
        keywords = {"power on", "BMC"},
        version = 2,
        text = "Powers on, through their BMCs, the chosen nodes that are off. It skips nodes that are on. If a node"
                + " has no BMC, or the BMC refuses, the run asks an operator at once. A node stays off if libvirt would"
                + " start a second copy of a guest when it boots.",
        parts = RestartSelection.class,
        sets = {
            @Described.Sets(
                    name = "answerLimit",
                    text =
                            "how long the nodes may take to answer, as a duration; none if a person has to switch one on"),
            @Described.Sets(name = "waitingSince", text = "now"),
            @Described.Sets(name = "controlsSaid", roles = VariableRole.EVIDENCE, text = "the responses of the BMCs")
        },
        changes = NodeScope.POWERED_ON,
        plan = true,
        inOrder = "group")
@Component
record SwitchOnNodes(SwitchOnRequest request, RestartTimeouts timeouts, AutostartGuard autostart) implements Step {

    private static final int MAX_LENGTH = 3500;

    @Override
    public Outcome run(Run run) {
        RestartPlan plan = run.approvedPlan(RestartPreflightResult.class).plan();
        List<Target> nodes = new ArrayList<>(RestartSelection.select(plan, run));
        // the next step asks about these, once the others are ready
        nodes.removeAll(autostart.findHeld(run, nodes).keySet());
        Map<Target, SwitchOnProgress> answers = request.send(run, nodes);
        StringBuilder notes = new StringBuilder();
        answers.forEach((target, answer) -> {
            if (!answer.remark().isEmpty()) {
                String text = target.node() + ": " + answer.remark();
                run.note(text);
                notes.append(text).append(".\n");
            }
        });
        boolean underWay = answers.values().stream().allMatch(SwitchOnProgress::underWay);
        Duration limit = underWay ? timeouts.answerWithin() : Duration.ZERO;
        String now = run.now().toString();
        String remarks = Excerpt.truncate(notes.toString().strip(), MAX_LENGTH);
        return Outcome.done(Map.of("answerLimit", limit.toString(), "waitingSince", now, "controlsSaid", remarks));
    }
}

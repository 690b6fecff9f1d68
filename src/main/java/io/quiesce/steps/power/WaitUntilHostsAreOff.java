package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Wait until hosts are off",
        internal = true,
        text = "Waits until none of the chosen nodes answers. If a node's BMC can be read, it must also report that"
                + " the power is off. The timeout is quiesce.drain.down-within.",
        parts = ChosenNodes.class,
        needs = "shutDownHosts",
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"))
@Component
final class WaitUntilHostsAreOff implements Step {

    private final ChosenNodes nodes;
    private final RunValues records;
    private final PowerWait power;

    WaitUntilHostsAreOff(ChosenNodes nodes, RunValues records, PowerWait power) {
        this.nodes = nodes;
        this.records = records;
        this.power = power;
    }

    @Override
    public Outcome run(StepContext context) {
        List<Target> left = nodes.takingPartIn(RunPart.SHUTDOWN, context);
        Outcome done = Outcome.done(
                Map.of("hostsLeftOut", left.size() < nodes.select(context).size()));
        Set<String> off = records.off(context.runId());
        List<Target> waitedFor =
                left.stream().filter(target -> !off.contains(target.node())).toList();
        return power.untilOff(context, name(), waitedFor, target -> records.markOff(context.runId(), target.node()))
                .orElse(done);
    }
}

package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.NodeMemos;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Wait until hosts are off",
        internal = true,
        text = "Waits until none of the chosen nodes answers. If a node's BMC can be read, it must also report that"
                + " the power is off. The timeout is quiesce.drain.down-within.",
        parts = ChosenNodes.class,
        needs = "shutDownHosts",
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"),
        skipMeans = Absence.SKIPPED_AT_SHUTDOWN)
@Component
record WaitUntilHostsAreOff(PowerWait power) implements Step {

    @Override
    public Outcome run(Run run) {
        List<Target> left = ChosenNodes.takingPartIn(RunPart.SHUTDOWN, run);
        Outcome done = Outcome.done(
                Map.of("hostsLeftOut", left.size() < ChosenNodes.select(run).size()));
        List<String> off = run.memory().get(NodeMemos.OFF);
        List<Target> waitedFor =
                left.stream().filter(target -> !off.contains(target.node())).toList();
        return power.untilOff(run, name(), waitedFor, target -> run.memory().add(NodeMemos.OFF, List.of(target.node())))
                .orElse(done);
    }
}

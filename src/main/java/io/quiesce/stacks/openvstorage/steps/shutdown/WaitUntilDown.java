package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.FlushedVolumes;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.steps.power.PowerWait;
import java.util.List;
import org.springframework.stereotype.Component;

@Described(
        name = "Wait until nodes are down",
        version = 2,
        text = "Waits until none of the chosen nodes answers. If a node's BMC can be read, it must also report that"
                + " the power is off. Polling slows down over time. The timeout is quiesce.drain.down-within.",
        parts = PowerOffSelection.class,
        needs = "powerOffNodes",
        skipMeans = Absence.SKIPPED_AFTER_POWER_OFF)
@Component
record WaitUntilDown(PowerWait power, FlushedVolumes flushed) implements Step {

    @Override
    public Outcome run(Run run) {
        ShutdownPlan plan = run.approvedPlan(ShutdownPreflightResult.class).plan();
        List<Target> awaited = PowerOffSelection.stillOn(run, plan).stream()
                .map(node -> new Target(plan.cluster(), node.node()))
                .toList();
        return power.untilOff(run, name(), awaited, node -> recordOff(run, plan, node))
                .orElseGet(Outcome::done);
    }

    private void recordOff(Run run, ShutdownPlan plan, Target node) {
        flushed.remember(node, PowerOffGate.preconditions(run, plan).flushedOn(node.node()));
        ShutdownMemo.change(run, before -> before.withStopped(node.node(), run.now()));
    }
}

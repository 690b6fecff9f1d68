package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.FlushedVolumes;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.steps.power.PowerWait;
import io.quiesce.steps.support.Participants;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

@Described(
        name = "Wait until nodes are down",
        version = 2,
        text = "Waits until none of the chosen nodes answers. If a node's BMC can be read, it must also report that"
                + " the power is off. Polling slows down over time. The timeout is quiesce.drain.down-within.",
        parts = PowerOffSelection.class,
        needs = "powerOffNodes")
@Component
final class WaitUntilDown implements Step {

    private final ShutdownRecords records;
    private final PowerWait power;
    private final Participants participants;
    private final FlushedVolumes flushed;

    WaitUntilDown(ShutdownRecords records, PowerWait power, Participants participants, FlushedVolumes flushed) {
        this.records = records;
        this.power = power;
        this.participants = participants;
        this.flushed = flushed;
    }

    @Override
    public Outcome run(StepContext context) {
        ShutdownPlan plan = context.approvedPlan(ShutdownPreflightResult.class).plan();
        List<Target> waitedFor = PowerOffSelection.stillOn(
                        plan, records.findByRun(context.runId()), participants.forRun(context.runId()), context)
                .stream()
                .map(node -> new Target(plan.cluster(), node.node()))
                .toList();
        Consumer<Target> wentOff = target -> {
            flushed.remember(
                    target,
                    PowerOffPreconditions.of(
                                    plan, records.findByRun(context.runId()), participants.forRun(context.runId()))
                            .flushedOn(target.node()));
            records.change(context.runId(), before -> before.withStopped(target.node(), context.now()));
        };
        return power.untilOff(context, name(), waitedFor, wentOff).orElseGet(Outcome::done);
    }
}

package io.quiesce.openvstorage.steps.shutdown;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.steps.power.PowerWait;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

@Described(
        name = "Wait until nodes are down",
        version = 2,
        text = "The step waits until none of the chosen nodes answers any more. If the BMC of a node"
                + " can be read, its power must be off too. The step polls less and less often. It "
                + "waits as long as the setting quiesce.drain.down-within says.",
        parts = PowerOffSelection.class,
        needs = "powerOffNodes")
@Component
final class WaitUntilDown implements Step {

    private final ApprovedPlan plans;
    private final ShutdownRecords records;
    private final Clock clock;
    private final PowerWait power;

    WaitUntilDown(ApprovedPlan plans, ShutdownRecords records, Clock clock, PowerWait power) {
        this.plans = plans;
        this.records = records;
        this.clock = clock;
        this.power = power;
    }

    @Override
    public Outcome run(Assignment assignment) {
        ShutdownPlan plan = plans.of(assignment.runId(), SurveyedShutdown.class).plan();
        List<Target> waitedFor = PowerOffSelection.stillOn(plan, records.of(assignment.runId()), assignment).stream()
                .map(node -> new Target(plan.cluster(), node.node()))
                .toList();
        Consumer<Target> wentOff = target ->
                records.change(assignment.runId(), before -> before.withStopped(target.node(), Instant.now(clock)));
        return power.untilOff(assignment, name(), waitedFor, wentOff).orElseGet(Outcome::done);
    }
}

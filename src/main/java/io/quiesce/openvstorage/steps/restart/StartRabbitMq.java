package io.quiesce.openvstorage.steps.restart;

import io.quiesce.command.FanOut;
import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.openvstorage.node.Repair;
import io.quiesce.openvstorage.node.ServiceStarter;
import io.quiesce.openvstorage.restart.RestartPlan;
import io.quiesce.openvstorage.steps.health.RepairServices;
import io.quiesce.openvstorage.steps.state.RabbitRecord;
import io.quiesce.openvstorage.steps.state.SurveyedRestart;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.steps.support.RecordPerRun;
import io.quiesce.transcript.Transcript;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Component;

/** The brokers must start together. A broker started alone would wait for the others and then give up. */
@Described(
        name = "Start RabbitMQ",
        version = 2,
        text = "The step starts the brokers that the last check calls for, all at the same time. It "
                + "starts each broker twice at most. The next check shows the result.",
        destructive = true,
        plan = true)
@Component
final class StartRabbitMq implements Step {

    private final ApprovedPlan plans;
    private final RecordPerRun<RabbitRecord> rabbitRecords;
    private final Transcript transcript;
    private final FanOut fanOut;
    private final Clock clock;

    StartRabbitMq(
            ApprovedPlan plans,
            RecordPerRun<RabbitRecord> rabbitRecords,
            Transcript transcript,
            FanOut fanOut,
            Clock clock) {
        this.plans = plans;
        this.rabbitRecords = rabbitRecords;
        this.transcript = transcript;
        this.fanOut = fanOut;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String runId = assignment.runId();
        RestartPlan plan = plans.of(runId, SurveyedRestart.class).plan();
        Map<Target, Repair> due = new LinkedHashMap<>();
        rabbitRecords.of(runId).due().stream()
                .filter(repair -> repair.target().cluster().equals(plan.cluster())
                        && plan.masters().contains(repair.target().node()))
                .forEach(repair -> due.put(repair.target(), repair));
        if (due.isEmpty()) {
            return Outcome.done();
        }
        ServiceStarter starter = new ServiceStarter(assignment.runner());
        fanOut.over(due.keySet(), target -> RepairServices.repair(Objects.requireNonNull(due.get(target)), starter))
                .values()
                .forEach(text -> transcript.note(runId, text));
        rabbitRecords.change(runId, record -> record.withTried(List.copyOf(due.values()), Instant.now(clock)));
        return Outcome.done();
    }
}

package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.ServiceStarter;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.health.RepairServices;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.steps.support.RecordPerRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Component;

/** The brokers must start together. A broker started alone would wait for the others and then give up. */
@Described(
        name = "Start RabbitMQ",
        version = 2,
        text = "Starts the brokers that the last check found down, in parallel. It tries each broker at most twice."
                + " The next check shows the result.",
        changes = NodeScope.CLUSTER,
        plan = true)
@Component
final class StartRabbitMq implements Step {

    private final RecordPerRun<RabbitRecord> rabbitRecords;

    StartRabbitMq(RecordPerRun<RabbitRecord> rabbitRecords) {
        this.rabbitRecords = rabbitRecords;
    }

    @Override
    public Outcome run(StepContext context) {
        String runId = context.runId();
        RestartPlan plan = context.approvedPlan(RestartPreflightResult.class).plan();
        Map<Target, Repair> due = new LinkedHashMap<>();
        rabbitRecords.find(runId).due().stream()
                .filter(repair -> repair.target().cluster().equals(plan.cluster())
                        && plan.masters().contains(repair.target().node()))
                .forEach(repair -> due.put(repair.target(), repair));
        if (due.isEmpty()) {
            return Outcome.done();
        }
        ServiceStarter starter = new ServiceStarter(context.runner());
        context.fanOut()
                .runOnEach(
                        due.keySet(), target -> RepairServices.repair(Objects.requireNonNull(due.get(target)), starter))
                .values()
                .forEach(context::note);
        rabbitRecords.update(runId, record -> record.withTried(List.copyOf(due.values()), context.now()));
        return Outcome.done();
    }
}

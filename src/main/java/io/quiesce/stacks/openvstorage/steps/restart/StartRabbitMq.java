package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.ServiceStarter;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.health.RepairServices;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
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

    @Override
    public Outcome run(Run run) {
        RestartPlan plan = run.approvedPlan(RestartPreflightResult.class).plan();
        Map<Target, Repair> due = new LinkedHashMap<>();
        run.memory().get(RabbitRecord.MEMO).due().stream()
                .filter(repair -> repair.target().cluster().equals(plan.cluster())
                        && plan.masters().contains(repair.target().node()))
                .forEach(repair -> due.put(repair.target(), repair));
        if (due.isEmpty()) {
            return Outcome.done();
        }
        ServiceStarter starter = new ServiceStarter(run.runner());
        run.nodes(due.keySet())
                .ask(target -> RepairServices.repair(Objects.requireNonNull(due.get(target)), starter))
                .values()
                .forEach(run::note);
        run.memory().change(RabbitRecord.MEMO, record -> record.withTried(List.copyOf(due.values()), run.now()));
        return Outcome.done();
    }
}

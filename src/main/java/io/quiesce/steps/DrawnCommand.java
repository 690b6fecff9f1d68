package io.quiesce.steps;

import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.work.Assignment;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Runs a diagram's command line on nodes, for {@link RunCommand} and {@link ActByCommand}. */
@Component
final class DrawnCommand {

    private final Leases leases;
    private final Inventory inventory;
    private final RunValues values;
    private final CommandTurns turns;
    private final AnyPlan plans;
    private final List<StackSupport> stacks;

    DrawnCommand(
            Leases leases,
            Inventory inventory,
            RunValues values,
            CommandTurns turns,
            AnyPlan plans,
            List<StackSupport> stacks) {
        this.leases = leases;
        this.inventory = inventory;
        this.values = values;
        this.turns = turns;
        this.plans = plans;
        this.stacks = stacks;
    }

    /** @param bean the bean name of the step in the diagram */
    Outcome run(Assignment assignment, String bean) {
        Lease lease = leases.ofRun(assignment.rootId());
        Cluster cluster = inventory.require(lease.cluster());
        CommandOrder order = CommandOrder.of(
                        assignment,
                        cluster,
                        Optional.ofNullable(lease.settings().get("node")),
                        values.of(lease, cluster))
                .without(LeaveOut.of(lease));
        if (order.targets().isEmpty()) {
            return told(assignment, order, List.of());
        }
        if (order.acts()) {
            plans.require(assignment, bean);
        }
        CommandTurns.Round round = turns.next(assignment, order);
        if (round.again().isPresent()) {
            return Outcome.again(round.again().get());
        }
        return round.failure()
                .map(failure -> failed(assignment, order, failure))
                .orElseGet(() -> answered(assignment, order, round.answers()));
    }

    private Outcome failed(Assignment assignment, CommandOrder order, Failure failure) {
        stacks.forEach(stack -> stack.sharedStepFailed(assignment.rootId(), CommandOrder.STEP));
        return Outcome.failed(failure, told(assignment, order, List.of()));
    }

    private Outcome answered(Assignment assignment, CommandOrder order, Map<String, List<String>> answers) {
        Set<List<String>> different = new HashSet<>(answers.values());
        if (different.size() > 1) {
            Map<Target, String> why = new TreeMap<>();
            order.targets().stream()
                    .filter(target -> answers.containsKey(target.node()))
                    .forEach(target -> why.put(
                            target,
                            "it answered '%s', and the nodes do not agree"
                                    .formatted(String.join(" ", answers.getOrDefault(target.node(), List.of())))));
            return failed(
                    assignment,
                    order,
                    Failures.onNodes(CommandOrder.STEP, why, order.line(), "", CommandOrder.SKIPPING));
        }
        return told(assignment, order, different.stream().findFirst().orElse(List.of()));
    }

    /** Stores the answer for later commands and the diagram. Even an empty answer must replace the previous one. */
    private Outcome.Done told(Assignment assignment, CommandOrder order, List<String> answer) {
        if (order.keepAs().isEmpty()) {
            return new Outcome.Done(Map.of(), Map.of());
        }
        values.keep(assignment.rootId(), order.keepAs(), answer);
        return new Outcome.Done(Map.of(order.keepAs(), String.join(" ", answer)), Map.of());
    }
}

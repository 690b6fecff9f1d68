package io.quiesce.steps.disruption;

import static io.quiesce.steps.support.StepFailureReason.CANNOT_SPARE;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Failure;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.StepContext;
import io.quiesce.lease.Plans;
import io.quiesce.lease.StoredPlan;
import io.quiesce.plan.Finding;
import io.quiesce.plan.FindingSeverity;
import io.quiesce.steps.changes.OpenChangeProbe;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.StackSupport;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Puts the question to the cluster's stack, and polls a "no" for a while before a person is asked. */
@Component
final class LiveMayStop implements MayStop {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int MAX_NAMED = 5;

    private final List<StackSupport> stacks;
    private final Plans plans;
    private final OpenChangeProbe openChanges;

    LiveMayStop(List<StackSupport> stacks, Plans plans, OpenChangeProbe openChanges) {
        this.openChanges = openChanges;
        this.stacks = stacks;
        this.plans = plans;
    }

    @Override
    public Optional<Outcome> ask(StepContext context, String step, Collection<Target> going) {
        if (going.isEmpty()) {
            return Optional.empty();
        }
        List<Finding> accepted =
                plans.of(context.runId()).map(StoredPlan::findings).orElse(List.of());
        List<Finding> patches = openChanges.runningPatches(context, going);
        List<Finding> obstacles = !patches.isEmpty()
                ? patches
                : stacks.stream()
                        .filter(stack -> stack.stack().equals(context.cluster().stack()))
                        .flatMap(stack -> stack.obstacles(context, going).stream())
                        .filter(finding -> finding.severity() == FindingSeverity.BLOCKS
                                || (finding.severity() == FindingSeverity.NEEDS_CONSENT
                                        && accepted.stream().noneMatch(earlier -> earlier.covers(finding))))
                        .toList();
        if (obstacles.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                context.waited().compareTo(PATIENCE) < 0
                        ? Outcome.again(Pauses.after(context.waited(), Duration.ofSeconds(2), Duration.ofSeconds(30)))
                        : Outcome.failed(Failure.of(CANNOT_SPARE, step, Finding.sentences(obstacles, MAX_NAMED))
                                .onNodes(going.stream().map(Target::node).toList())
                                .skippedBy("These nodes stay in service.")));
    }
}

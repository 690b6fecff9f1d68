package io.quiesce.steps.preflight;

import io.quiesce.core.facts.CheckHint;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.CheckResults;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Delays the plan of a turn in an approved series while the stack reports that the cluster is still recovering.
 * Otherwise the plan would go to a person, who could only wait as well. Thread-safe.
 */
@Component
final class TurnWait {

    private static final String WAIT = "checks";
    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final ChildRuns children;
    private final Plans plans;
    private final CheckResults results;
    private final Battery battery;
    private final Waits waits;

    TurnWait(ChildRuns children, Plans plans, CheckResults results, Battery battery, Waits waits) {
        this.children = children;
        this.plans = plans;
        this.results = results;
        this.battery = battery;
        this.waits = waits;
    }

    /** Returns empty if the plan is to be made from the checks as they are; otherwise the outcome of the step. */
    Optional<Outcome> await(StepContext context) {
        List<CheckResult> obstacles = obstacles(context.runId());
        if (obstacles.isEmpty()
                || !obstacles.stream().allMatch(result -> result.has(CheckHint.TRANSIENT))
                || context.waited().compareTo(Waits.limit(context)) >= 0
                || battery.onBatterySince(context.lock().cluster()).isPresent()) {
            waits.end(context, WAIT);
            return Optional.empty();
        }
        waits.show(
                context,
                WAIT,
                obstacles.stream()
                        .map(result -> result.sentence().replaceFirst("\\.$", ""))
                        .toList());
        return Optional.of(Outcome.again(Pauses.after(context.waited(), MIN_PAUSE, MAX_PAUSE)));
    }

    /** Ignores the checks in the diagram: they are separate steps, which another round would not repeat. */
    private List<CheckResult> obstacles(String runId) {
        return children.find(runId).map(ChildRun::planned).flatMap(planned -> plans.find(planned.runId())).stream()
                .flatMap(approved -> results.findChecks(runId).stream()
                        .filter(check -> check.order().command().isEmpty())
                        .flatMap(check -> check.obstacles(approved.document().checks()).stream()))
                .toList();
    }
}

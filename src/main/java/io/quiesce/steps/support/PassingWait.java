package io.quiesce.steps.support;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.plan.AgreedPlan;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Delays a plan while only passing conditions stand in its way. Otherwise it would go to a person, who could only wait
 * as well. The turn of a series, and a run that starts later, wait until they fit their earlier approval. A first plan
 * waits only briefly, and only while it is blocked, because somebody is waiting to see it. Thread-safe.
 */
@Component
public final class PassingWait {

    private static final String WAIT = "checks";
    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final Duration FIRST_PLAN_PATIENCE = Duration.ofMinutes(3);

    private final ChildRuns children;
    private final Plans plans;
    private final RunWarnings warnings;

    PassingWait(ChildRuns children, Plans plans, RunWarnings warnings) {
        this.children = children;
        this.plans = plans;
        this.warnings = warnings;
    }

    /**
     * Returns empty if the plan is to be made from these checks; otherwise the outcome of the step.
     *
     * @param checks those that another round of the step would repeat
     */
    public Optional<Outcome> await(Run run, List<RecordedCheck> checks) {
        List<CheckResult> awaited = mayWait(run) ? passingObstacles(run, checks) : List.of();
        Waits.show(
                run,
                WAIT,
                awaited.stream()
                        .map(result -> result.sentence().replaceFirst("\\.$", ""))
                        .toList());
        return awaited.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.again(Pauses.after(run.waited(), MIN_PAUSE, MAX_PAUSE)));
    }

    /** Whether the step is within the run's timeout for waits. On battery, nothing waits for a passing condition. */
    public boolean mayWait(Run run) {
        return run.waited().compareTo(Waits.limit(run)) < 0
                && run.power().onBatterySince().isEmpty();
    }

    /**
     * Returns what the earlier approval does not cover, provided that all of it may pass; otherwise nothing. The
     * warnings of a first plan are no obstacles, since its approver can accept them.
     */
    public List<CheckResult> passingObstacles(Run run, List<RecordedCheck> checks) {
        List<RecordedCheck> approved = findApproved(run)
                .or(() -> isFirstPlanDue(run) ? Optional.empty() : Optional.of(checks))
                .orElse(null);
        if (approved == null) {
            return List.of();
        }
        List<RecordedCheck> held = checks.stream()
                .filter(check -> !check.obstacles(approved).isEmpty())
                .toList();
        return held.stream().allMatch(check -> warnings.find(run).mayPass(check, check.sameAmong(approved)))
                ? held.stream()
                        .flatMap(check -> check.obstacles(approved).stream())
                        .toList()
                : List.of();
    }

    /** The turns of a series share the time, or a long recovery would delay its plan once for each node. */
    private boolean isFirstPlanDue(Run run) {
        Instant begun = run.asChild().stream()
                .flatMap(child -> children.findByParent(child.parentId()).stream())
                .map(ChildRun::startedAt)
                .min(Comparator.naturalOrder())
                .orElse(run.lock().takenAt());
        return run.now().isAfter(begun.plus(FIRST_PLAN_PATIENCE));
    }

    private Optional<List<RecordedCheck>> findApproved(Run run) {
        return run.findPlan()
                .flatMap(StoredPlan::lastAgreed)
                .map(AgreedPlan::document)
                .or(() -> run.asChild()
                        .flatMap(this::plannedRun)
                        .flatMap(plans::find)
                        .map(StoredPlan::document))
                .map(PlanDocument::checks);
    }

    /** An approved series plans its turns again if it starts later. Each is then compared with its first plan. */
    private Optional<String> plannedRun(ChildRun child) {
        if (!child.planOnly()) {
            return Optional.ofNullable(child.planned()).map(PlannedChild::runId);
        }
        return plans.find(child.parentId()).flatMap(StoredPlan::lastAgreed).stream()
                .flatMap(any -> children.findByParent(child.parentId()).stream())
                .filter(other -> other.planOnly() && !other.id().equals(child.id()))
                .filter(other -> TurnProgress.nameOf(other).equals(TurnProgress.nameOf(child)))
                .map(ChildRun::id)
                .findFirst();
    }
}

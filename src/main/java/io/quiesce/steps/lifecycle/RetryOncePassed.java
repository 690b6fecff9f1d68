package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Json;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.plan.PlanChanges;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.series.Pace;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.PassingWait;
import io.quiesce.steps.support.RunValues;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Closes a question that only reports a passing condition, once that condition has gone. It answers <i>Resolve
 * failure</i> with "retry". It rejects the plan of a series' turn, and the series then makes a new one. So it accepts
 * nothing, and every check is repeated.
 *
 * <p>Runs while the task is open; no diagram uses it. It answers once for each node, and never a claimed task, in a
 * series that is to pause, or on battery.
 */
@Component
public final class RetryOncePassed implements Step {

    /** A key in {@link RunValues}, of the series if there is one. Its spaces keep it apart from placeholder names. */
    private static final String RETRIED = "nodes that were retried after a passing condition";

    private static final String REJECT = "reject";

    /** The time limit, unless the run or its series has a latest start. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private final FailureQuestions questions;
    private final MayStop mayStop;
    private final PassingWait passingWait;
    private final Plans plans;
    private final ChildRuns children;
    private final SeriesStore store;
    private final Battery battery;
    private final RunValues values;
    private final Transcript transcript;
    private final DrainSettings settings;
    private final StartWindow window;

    RetryOncePassed(
            FailureQuestions questions,
            MayStop mayStop,
            PassingWait passingWait,
            Plans plans,
            ChildRuns children,
            SeriesStore store,
            Battery battery,
            RunValues values,
            Transcript transcript,
            DrainSettings settings,
            StartWindow window) {
        this.questions = questions;
        this.mayStop = mayStop;
        this.passingWait = passingWait;
        this.plans = plans;
        this.children = children;
        this.store = store;
        this.battery = battery;
        this.values = values;
        this.transcript = transcript;
        this.settings = settings;
        this.window = window;
    }

    /** @param approved the plan whose accepted warnings do not count */
    private record Watched(List<String> nodes, StoredPlan approved, String answer, String comment) {}

    /** Whether these decisions of a run include such a rejection of its plan. */
    public static boolean hasRejected(List<Decision> decisions) {
        return decisions.stream()
                .anyMatch(decision -> decision.is(REJECT) && decision.person().equals(FailureQuestions.ITSELF));
    }

    @Override
    public Outcome run(StepContext context) {
        return FailureQuestions.orLeaveToPerson(context, () -> watch(context));
    }

    private Outcome watch(StepContext context) {
        String task = context.input("task");
        String owner = children.find(context.runId()).map(ChildRun::parentId).orElse(context.runId());
        Optional<Series> series = store.find(owner);
        Watched watched =
                (context.inputs().containsKey("failure") ? failure(context, series) : plan(context)).orElse(null);
        List<String> retried = values.find(owner, RETRIED);
        if (watched == null
                || series.filter(Series::coversSite).isPresent()
                || !Collections.disjoint(retried, watched.nodes())
                || isTooLate(context, series)
                || !questions.offers(task, watched.answer())) {
            return Outcome.done();
        }
        if (context.round() == 0
                || mustStay(context, task, series)
                || !mayStop.hasPassed(context, watched.nodes(), watched.approved())
                || mustStay(context, task, store.find(owner))) {
            return Outcome.again(settings.lookEvery());
        }
        transcript.write(() -> {
            values.save(
                    owner,
                    RETRIED,
                    Stream.concat(retried.stream(), watched.nodes().stream()).toList());
            questions.answer(task, watched.answer(), watched.comment());
        });
        return Outcome.done();
    }

    /** The question of a series is about its failed turn. */
    private Optional<Watched> failure(StepContext context, Optional<Series> series) {
        Failure failure = Json.read("a failure", context.input("failure"), Failure.class);
        String planned = series.filter(own -> own.runId().equals(context.runId()))
                .flatMap(own -> own.first(TurnState.FAILED))
                .map(TurnProgress::child)
                .map(ChildRun::id)
                .orElse(context.runId());
        return plans.find(planned)
                .map(plan -> new Watched(
                        failure.passing(), plan, Decision.RETRY, "The cause has passed. All checks are repeated."));
    }

    private Optional<Watched> plan(StepContext context) {
        StoredPlan own = plans.find(context.runId()).orElseThrow();
        List<String> nodes = Optional.ofNullable(context.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn)
                .orElse(List.of());
        return children.find(context.runId())
                .map(ChildRun::planned)
                .flatMap(planned -> plans.find(planned.runId()))
                .filter(approved -> !nodes.isEmpty()
                        && !passingWait
                                .passingObstacles(context, own.document().checks())
                                .isEmpty()
                        && PlanChanges.newFindings(approved.findings(), own.findings())
                                .isEmpty())
                .map(approved -> new Watched(
                        nodes, approved, REJECT, "The cause has passed. The series makes a new plan for this turn."));
    }

    private boolean isTooLate(StepContext context, Optional<Series> series) {
        return (series.isPresent() ? series.map(Series::pace).map(Pace::notAfter) : window.findEnd(context.runId()))
                .map(context.now()::isAfter)
                .orElseGet(() -> context.waited().compareTo(MAX_WAIT) > 0);
    }

    private boolean mustStay(StepContext context, String task, Optional<Series> series) {
        return questions.isClaimed(task)
                || series.map(Series::pauseRequestedBy).isPresent()
                || battery.onBatterySince(context.lock().cluster()).isPresent();
    }
}

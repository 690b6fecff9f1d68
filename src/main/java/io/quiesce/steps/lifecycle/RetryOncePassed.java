package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Json;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memos;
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
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.PassingWait;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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

    /** Kept by the series, if there is one. */
    private static final Memo<List<String>> RETRIED = Memo.ofNames("nodes that were retried after a passing condition");

    private static final String REJECT = "reject";

    /** The time limit, unless the run or its series has a latest start. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private final FailureQuestions questions;
    private final MayStop mayStop;
    private final PassingWait passingWait;
    private final Plans plans;
    private final SeriesStore store;
    private final Memos memos;
    private final Transcript transcript;
    private final DrainSettings settings;
    private final StartWindow window;

    RetryOncePassed(
            FailureQuestions questions,
            MayStop mayStop,
            PassingWait passingWait,
            Plans plans,
            SeriesStore store,
            Memos memos,
            Transcript transcript,
            DrainSettings settings,
            StartWindow window) {
        this.questions = questions;
        this.mayStop = mayStop;
        this.passingWait = passingWait;
        this.plans = plans;
        this.store = store;
        this.memos = memos;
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
    public Outcome run(Run run) {
        return FailureQuestions.orLeaveToPerson(run, () -> watch(run));
    }

    private Outcome watch(Run run) {
        String task = run.input("task");
        String owner = run.asChild().map(ChildRun::parentId).orElse(run.id());
        Optional<Series> series = store.find(owner);
        Watched watched = (run.inputs().containsKey("failure") ? failure(run, series) : plan(run)).orElse(null);
        List<String> retried = memos.forRun(owner).get(RETRIED);
        if (watched == null
                || series.filter(Series::coversSite).isPresent()
                || !Collections.disjoint(retried, watched.nodes())
                || isTooLate(run, series)
                || !questions.offers(task, watched.answer())) {
            return Outcome.done();
        }
        if (run.round() == 0
                || mustStay(run, task, series)
                || !mayStop.hasPassed(run, watched.nodes(), watched.approved())
                || mustStay(run, task, store.find(owner))) {
            return Outcome.again(settings.lookEvery());
        }
        transcript.write(() -> {
            memos.forRun(owner).add(RETRIED, watched.nodes());
            questions.answer(task, watched.answer(), watched.comment());
        });
        return Outcome.done();
    }

    /** The question of a series is about its failed turn. */
    private Optional<Watched> failure(Run run, Optional<Series> series) {
        Failure failure = Json.read("a failure", run.input("failure"), Failure.class);
        String planned = series.filter(own -> own.runId().equals(run.id()))
                .flatMap(own -> own.first(TurnState.FAILED))
                .map(TurnProgress::child)
                .map(ChildRun::id)
                .orElse(run.id());
        return plans.find(planned)
                .map(plan -> new Watched(
                        failure.passing(), plan, Decision.RETRY, "The cause has passed. All checks are repeated."));
    }

    private Optional<Watched> plan(Run run) {
        StoredPlan own = run.findPlan().orElseThrow();
        List<String> nodes = Optional.ofNullable(run.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn)
                .orElse(List.of());
        return run.asChild()
                .map(ChildRun::planned)
                .flatMap(planned -> plans.find(planned.runId()))
                .filter(approved -> !nodes.isEmpty()
                        && !passingWait
                                .passingObstacles(run, own.document().checks())
                                .isEmpty()
                        && PlanChanges.newFindings(approved.findings(), own.findings())
                                .isEmpty())
                .map(approved -> new Watched(
                        nodes, approved, REJECT, "The cause has passed. The series makes a new plan for this turn."));
    }

    private boolean isTooLate(Run run, Optional<Series> series) {
        return (series.isPresent() ? series.map(Series::pace).map(Pace::notAfter) : window.findEnd(run))
                .map(run.now()::isAfter)
                .orElseGet(() -> run.waited().compareTo(MAX_WAIT) > 0);
    }

    private boolean mustStay(Run run, String task, Optional<Series> series) {
        return questions.isClaimed(task)
                || series.map(Series::pauseRequestedBy).isPresent()
                || run.power().onBatterySince().isPresent();
    }
}

package io.quiesce.runbooks;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.Engine;
import io.quiesce.run.execution.Work;
import io.quiesce.run.gate.ReadOnlyStop;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Decides when a read-only run is over, and with which answer. Such a run asks nobody, so it is stopped at its first
 * user task, at an incident, at a change and after a timeout. Thread-safe.
 */
@Component
public final class ReadOnlyEnds implements ReadOnlyStop {

    private final ReadOnlyRuns runs;
    private final ChildRuns children;
    private final ClusterLocks locks;
    private final Plans plans;
    private final Transcript transcript;
    private final ReadOnlySettings settings;
    private final ObjectProvider<Work> work;
    private final Engine engine;
    private final List<ReadOnlyRunEndListener> listeners;
    private final TransactionTemplate transaction;
    private final Clock clock;

    ReadOnlyEnds(
            ReadOnlyRuns runs,
            ChildRuns children,
            ClusterLocks locks,
            Plans plans,
            Transcript transcript,
            ReadOnlySettings settings,
            ObjectProvider<Work> work,
            Engine engine,
            List<ReadOnlyRunEndListener> listeners,
            TransactionTemplate transaction,
            Clock clock) {
        this.runs = runs;
        this.children = children;
        this.locks = locks;
        this.plans = plans;
        this.transcript = transcript;
        this.settings = settings;
        this.work = work;
        this.engine = engine;
        this.listeners = listeners;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Stops the run if it is read-only, and returns whether it is. The caller then creates no task. */
    public boolean stopsAt(String runId, DelegateExecution task, Question question) {
        Optional<ReadOnlyRun> run = runs.find(runId);
        if (run.isEmpty()) {
            return false;
        }
        Optional<StoredPlan> plan = plans.find(runId);
        if (run.get().kind() == ReadOnlyRun.Kind.PLAN_ONLY && question == Question.APPROVE_PLAN && plan.isPresent()) {
            keepAnswer(runId, plan.get().findings());
            queueEnd(run.get());
        } else {
            stop(run.get(), whyAsked(task, question));
        }
        return true;
    }

    private static String whyAsked(DelegateExecution task, Question question) {
        Object failure = question == Question.RESOLVE_FAILURE ? task.getVariable("failure") : null;
        return failure == null
                ? "The run stopped at the question '%s', because a read-only run cannot ask."
                        .formatted(
                                Objects.requireNonNullElse(task.getCurrentActivityName(), task.getCurrentActivityId()))
                : Json.read("a failure", failure.toString(), Failure.class).summary();
    }

    /** Ends the run soon, with the answer <i>unknown</i> unless it has one already. */
    @Override
    public void stop(ReadOnlyRun run, String why) {
        keepUnknown(run.id(), why);
        queueEnd(run);
    }

    /** Stops the run if it is read-only, and returns whether it is. */
    public boolean stop(String runId, String why) {
        Optional<ReadOnlyRun> run = runs.find(runId);
        run.ifPresent(found -> stop(found, why));
        return run.isPresent();
    }

    private void queueEnd(ReadOnlyRun run) {
        work.getObject()
                .beginBeside(
                        run.id(),
                        run.lock().runbook(),
                        Step.beanOf(EndReadOnlyRun.class),
                        run.lock().person());
    }

    /**
     * Records the result of a plan-only run that has reached an end event instead of its approval. A diagram may do
     * that with a blocked plan. Does nothing for other runs.
     */
    public void reachedAnEnd(DelegateExecution process) {
        String runId = process.getProcessInstanceId();
        if (!runs.hasKind(runId, ReadOnlyRun.Kind.PLAN_ONLY)) {
            return;
        }
        List<Finding> findings = plans.find(runId).map(StoredPlan::findings).orElse(List.of());
        if (Answer.of(findings) == Answer.BLOCKED) {
            keepAnswer(runId, findings);
        } else {
            keepUnknown(runId, "The run ended at %s, before its approval.".formatted(process.getVariable("outcome")));
        }
        runs.find(runId).map(ReadOnlyRun::answer).ifPresent(answer -> process.setVariable("outcome", answer.outcome()));
    }

    private void keepAnswer(String runId, List<Finding> findings) {
        Answer answer = Answer.of(findings);
        runs.saveAnswer(
                runId,
                answer,
                answer == Answer.READY
                        ? ""
                        : Finding.sentences(findings.stream().sorted().toList(), 1));
    }

    private void keepUnknown(String runId, String why) {
        if (runs.saveAnswer(runId, Answer.UNKNOWN, why)) {
            transcript.note(runId, why);
        }
    }

    /** Records the end of a run, and tells the listeners. Does nothing unless the run is read-only. */
    public void ended(String runId, boolean reachedAnEnd) {
        if (!reachedAnEnd && runs.hasKind(runId, ReadOnlyRun.Kind.STATUS)) {
            keepUnknown(runId, "The status run was aborted or deleted.");
        }
        if (runs.saveEnd(runId)) {
            runs.find(runId).ifPresent(run -> listeners.forEach(listener -> listener.onRunEnded(run)));
        }
    }

    /** Stops the runs that are stuck or overdue, and records the end of those that have disappeared. */
    public void endStuckRuns() {
        for (ReadOnlyRun run : runs.findActive()) {
            if (locks.runExists(run.id())) {
                incident(run).or(() -> timeout(run)).ifPresent(why -> stop(run, why));
            } else {
                transaction.executeWithoutResult(status -> ended(run.id(), false));
            }
        }
    }

    /** The engine copies the incident of a phase to the run, without its message. */
    private Optional<String> incident(ReadOnlyRun run) {
        RuntimeService runtime = engine.runtime();
        return runtime.createIncidentQuery().processInstanceId(run.id()).list().stream()
                .findFirst()
                .map(copy -> runtime.createIncidentQuery()
                        .incidentId(Objects.requireNonNullElse(copy.getRootCauseIncidentId(), copy.getId()))
                        .singleResult())
                .map(cause -> "The step %s is stuck: %s".formatted(cause.getActivityId(), cause.getIncidentMessage()));
    }

    private Optional<String> timeout(ReadOnlyRun run) {
        Duration limit = run.kind() == ReadOnlyRun.Kind.STATUS ? settings.statusTimeout() : settings.planTimeout();
        // a series plans its children a few at a time, and each of them has the whole timeout
        Instant since = children.findByParent(run.id()).stream()
                .map(ChildRun::startedAt)
                .max(Comparator.naturalOrder())
                .orElse(run.lock().takenAt());
        return clock.instant().isAfter(since.plus(limit))
                ? Optional.of("The run timed out after %s.".formatted(Durations.text(limit)))
                : Optional.empty();
    }
}

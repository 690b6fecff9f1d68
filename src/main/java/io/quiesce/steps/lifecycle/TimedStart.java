package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.RecordedAbort;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.step.Messenger;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunbookMessage;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.runbooks.questions.Approvers;
import io.quiesce.steps.planning.LateStart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.camunda.bpm.engine.ProcessEngineException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Keeps an approved run waiting for its time and for the cluster lock, or ends it as missed. Thread-safe. */
@Component
record TimedStart(
        WaitingRuns waiting,
        ClusterLocker locker,
        EventsWhileWaiting events,
        Inventory inventory,
        Approvers approvers,
        Memos memos,
        Transcript transcript,
        Messenger messenger,
        ObjectProvider<Work> work,
        UndrawnAbort aborts,
        TransactionTemplate transaction,
        ClusterLocks locks,
        Downtimes downtimes)
        implements LateStart {

    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final List<String> NOTIFIED = List.of("operator", "approver");

    /** Call it in the transaction that starts the run. */
    void schedule(ClusterLock lock, TimeWindow window) {
        waiting.add(lock, window.notBefore(), window.missedAt());
        work.getObject().beginBeside(lock.runId(), lock.runbook(), WaitingRun.WATCH, lock.person());
    }

    @Override
    public Optional<WaitingRun> findWaiting(String runId) {
        return waiting.find(runId);
    }

    @Override
    public boolean asksAgainNow(Run run, WaitingRun timed) {
        return !timed.isMissed(run.now()) && downtimes.findHolding(run.id()).isPresent();
    }

    @Override
    public Optional<Outcome> awaitLock(Run run, WaitingRun timed) {
        Instant now = run.now();
        if (now.isBefore(timed.notBefore())) {
            return Optional.of(Outcome.again(Duration.between(now, timed.notBefore())));
        }
        // a run that has missed its window keeps waiting until EndMissedRun ends it
        boolean mayGoOn = !timed.isMissed(now) && (timed.hasLock() || tryToLock(timed, now));
        return mayGoOn ? Optional.empty() : Optional.of(Outcome.again(RETRY));
    }

    private boolean tryToLock(WaitingRun timed, Instant now) {
        String runId = timed.lock().runId();
        Optional<String> lapsed = approvers.whyApprovalHasLapsed(runId);
        if (lapsed.isPresent()) {
            endAsMissed(runId, any -> lapsed.get());
            return false;
        }
        try {
            return Boolean.TRUE.equals(transaction.execute(status -> lockIfStillWaiting(runId, now)));
        } catch (RequestRefused refused) {
            String why = String.valueOf(refused.getMessage());
            if (!Finding.abridged(why).equals(timed.obstacle())) {
                waiting.saveObstacle(runId, why);
                transcript.note(
                        runId,
                        "The run waits until %s at the latest. %s".formatted(TimeFormat.text(timed.missedAt()), why));
            }
            return false;
        }
    }

    private boolean lockIfStillWaiting(String runId, Instant now) {
        Optional<WaitingRun> current = waiting.findForUpdate(runId);
        current.filter(timed -> !timed.hasLock()).map(WaitingRun::lock).ifPresent(started -> {
            if (inventory.clusterOrSite(started.cluster()).isEmpty()) {
                throw RequestRefused.notNow("The inventory no longer has %s.".formatted(started.cluster()));
            }
            locker.take(
                    new ClusterLock(
                            started.cluster(),
                            runId,
                            started.runbook(),
                            started.person(),
                            started.reason(),
                            started.settings(),
                            now),
                    Optional.empty(),
                    List.of());
            waiting.markLocked(runId);
            memos.renew(runId);
        });
        return current.isPresent();
    }

    @Override
    public List<PlanChange> eventsSinceStart(WaitingRun timed) {
        return events.find(timed);
    }

    @Override
    public void begin(WaitingRun timed) {
        transcript.write(() -> {
            locks.saveLatestStart(timed.lock().runId(), timed.missedAt());
            waiting.remove(timed.lock().runId());
        });
    }

    @Override
    public void endAsMissed(String runId, Function<WaitingRun, String> why) {
        transaction.executeWithoutResult(
                status -> waiting.findForUpdate(runId).ifPresent(timed -> end(timed.lock(), why.apply(timed), true)));
    }

    /** Ends a run that holds its lock. Does nothing if the run has ended, or if it moves at this very moment. */
    void endAsMissed(String runId, String why, boolean notifies) {
        try {
            transaction.executeWithoutResult(status -> locks.findHeldByRun(runId)
                    .filter(any -> locks.runExists(runId))
                    .ifPresent(lock -> end(lock, why, notifies)));
        } catch (ProcessEngineException | DuplicateKeyException e) {
            if (locks.runExists(runId) && !TransientErrors.isRace(e)) {
                throw e;
            }
        }
    }

    private void end(ClusterLock lock, String why, boolean notifies) {
        String runId = lock.runId();
        String reason = Finding.abridged(why);
        transcript.note(runId, "The run has missed its start window, and has changed nothing. " + reason);
        if (notifies) {
            String text = "The scheduled run was missed\n%s Nothing was changed.".formatted(reason);
            messenger.enqueue(new RunbookMessage(
                    "missed-" + runId, runId, lock.cluster(), lock.person(), lock.reason(), NOTIFIED, text));
        }
        aborts.abort(runId, new RecordedAbort(Starter.SCHEDULE, reason));
    }
}

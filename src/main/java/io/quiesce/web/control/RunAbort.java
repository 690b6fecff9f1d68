package io.quiesce.web.control;

import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.RecordedAbort;
import io.quiesce.record.transcript.RunTranscript.PointOfNoReturn;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.runbooks.RunAborts;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.BadUserRequestException;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.MismatchingMessageCorrelationException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.exception.NullValueException;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.camunda.bpm.engine.runtime.ActivityInstance;
import org.camunda.bpm.engine.runtime.EventSubscription;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Aborts a run on behalf of a person by sending the message that its diagram waits for. If the diagram has no abort
 * handler, {@link UndrawnAbort} ends the run.
 *
 * <p>Users have no engine permission to send messages. This class checks the right itself and calls the engine without
 * authentication. The run's notes record who aborted it.
 */
@Component
public final class RunAbort implements RunAborts {

    /** The message that the abort handler of each runbook waits for. */
    static final String MESSAGE = "Abort";

    public static final int MAX_REASON = 2000;

    /** Recorded as the task of an abort decision, which has no user task. */
    private static final String WHERE = "the page of the run";

    private static final Logger log = LoggerFactory.getLogger(RunAbort.class);

    /** An abort is retried if it races with a step that moves the run's token. */
    private static final int ATTEMPTS = 5;

    private final RuntimeService runtime;
    private final HistoryService history;
    private final IdentityService identity;
    private final ActivityQueries activityQueries;
    private final Transcript transcript;
    private final UndrawnAbort undrawn;
    private final TransactionTemplate transaction;
    private final ReadOnlyRuns readOnly;
    private final ClusterPrivileges privileges;
    private final WaitingRuns waiting;

    RunAbort(
            RuntimeService runtime,
            HistoryService history,
            IdentityService identity,
            ActivityQueries activityQueries,
            Transcript transcript,
            UndrawnAbort undrawn,
            PlatformTransactionManager transactions,
            ReadOnlyRuns readOnly,
            ClusterPrivileges privileges,
            WaitingRuns waiting) {
        this.runtime = runtime;
        this.history = history;
        this.identity = identity;
        this.activityQueries = activityQueries;
        this.transcript = transcript;
        this.undrawn = undrawn;
        this.transaction = new TransactionTemplate(transactions);
        this.readOnly = readOnly;
        this.privileges = privileges;
        this.waiting = waiting;
    }

    /**
     * @param reason why, in the person's words
     * @throws RequestRefused if the person may not, the reason is missing or too long, there is no such run, or the run
     *     cannot be aborted any more
     */
    public void abort(String runId, Visitor visitor, @Nullable String reason) {
        privileges.requireOnRun(visitor, Privilege.ABORT, runId);
        String why = requireReason(reason, RunSentences.ABORT_NEEDS_REASON);
        Visitor.bypassingRights(identity, () -> {
            requireActive(runId);
            abortDespiteRaces(runId, visitor.person(), why);
            return runId;
        });
        log.info("run {} was aborted by {}", runId, visitor.person());
    }

    @Override
    public void tryToAbort(String runId, String person, String reason) {
        try {
            requireActive(runId);
            abortDespiteRaces(runId, person, reason);
        } catch (RequestRefused notNow) {
            log.debug("run {} is not aborted now: {}", runId, notNow.getMessage());
        }
    }

    @Override
    public boolean canBeAborted(String runId) {
        return obstacle(runId).isEmpty();
    }

    /** Returns the stripped reason. Refuses one that is missing or too long. */
    public static String requireReason(@Nullable String given, String ifMissing) {
        if (given == null || given.isBlank()) {
            throw RequestRefused.wrong(ifMissing);
        }
        String reason = given.strip();
        if (reason.length() > MAX_REASON) {
            throw RequestRefused.wrong(
                    "The reason has %d characters, at most %d are kept.".formatted(reason.length(), MAX_REASON));
        }
        return reason;
    }

    private void requireActive(String runId) {
        HistoricProcessInstance root = history.createHistoricProcessInstanceQuery()
                .processInstanceId(runId)
                .rootProcessInstances()
                .singleResult();
        if (root == null) {
            throw RequestRefused.unknown("run", runId);
        }
        if (root.getEndTime() != null) {
            throw RequestRefused.notNow(RunSentences.ENDED_ALREADY);
        }
    }

    private void abortDespiteRaces(String runId, String person, String reason) {
        for (int attempt = 1; ; attempt++) {
            // check first: the engine logs an error for a message that no execution waits for
            obstacle(runId).ifPresent(why -> {
                throw RequestRefused.notNow(why);
            });
            try {
                // one transaction: the note is stored only if the engine accepts the abort
                transaction.executeWithoutResult(status -> abortAndRecord(runId, person, reason));
                return;
            } catch (MismatchingMessageCorrelationException nobodyWaits) {
                throw RequestRefused.notNow(obstacle(runId).orElse(RunSentences.MOVES_ON));
            } catch (NullValueException | BadUserRequestException ended) {
                throw RequestRefused.notNow(RunSentences.MOVES_ON);
            } catch (ProcessEngineException moved) {
                if (!TransientErrors.isRace(moved)) {
                    throw moved;
                }
                if (attempt == ATTEMPTS) {
                    throw RequestRefused.notNow(RunSentences.MOVES_ON);
                }
            }
        }
    }

    private void abortAndRecord(String runId, String person, String reason) {
        // a run without the lock has nothing to undo, and its diagram's handler might try
        if (activityQueries.waitsFor(MESSAGE, runId) && !hasNoLock(runId)) {
            sendAbort(runId);
        } else {
            undrawn.abort(runId, new RecordedAbort(person, reason));
        }
        transcript.recordDecision(runId, "", WHERE, person, "abort", reason, "{}");
        transcript.note(runId, person, "The run was aborted by %s: %s".formatted(person, reason));
    }

    private boolean hasNoLock(String runId) {
        return readOnly.contains(runId) || waiting.isWithoutLock(runId);
    }

    /**
     * A run may wait at several handlers: on parallel branches, or nested in a diagram that is older than the rule against
     * that. The outermost gets the message first, and usually ends the others.
     */
    private void sendAbort(String runId) {
        if (waitingExecutions(runId).size() < 2) {
            runtime.createMessageCorrelation(MESSAGE).processInstanceId(runId).correlate();
            return;
        }
        Deque<ActivityInstance> scopes = new ArrayDeque<>(List.of(runtime.getActivityInstance(runId)));
        while (!scopes.isEmpty()) {
            ActivityInstance scope = scopes.remove();
            waitingExecutions(runId).stream()
                    .filter(List.of(scope.getExecutionIds())::contains)
                    .forEach(execution -> runtime.messageEventReceived(MESSAGE, execution));
            scopes.addAll(List.of(scope.getChildActivityInstances()));
        }
    }

    private List<String> waitingExecutions(String runId) {
        return runtime
                .createEventSubscriptionQuery()
                .processInstanceId(runId)
                .eventType("message")
                .eventName(MESSAGE)
                .list()
                .stream()
                .map(EventSubscription::getExecutionId)
                .toList();
    }

    /** Returns why an active run cannot be aborted at present; empty if it can. */
    public Optional<String> obstacle(String runId) {
        if (activityQueries.waitsFor(MESSAGE, runId) || hasNoLock(runId)) {
            return Optional.empty();
        }
        if (activityQueries.isAborting(runId)) {
            return Optional.of(RunSentences.ABORTED_ALREADY);
        }
        Optional<PointOfNoReturn> passed = transcript.forRun(runId).pointOfNoReturn();
        boolean drawn = Visitor.bypassingRights(identity, () -> undrawn.isDrawn(runId, MESSAGE));
        if (passed.isEmpty() && !drawn) {
            return Optional.empty();
        }
        boolean asks = !activityQueries.tasks(runId).isEmpty();
        return Optional.of(RunSentences.noWayBack(passed, asks));
    }
}

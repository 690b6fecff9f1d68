package io.quiesce.runs.control;

import io.quiesce.database.TransientErrors;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.runs.history.Whereabouts;
import io.quiesce.runs.visitor.Privilege;
import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.RunSentences;
import io.quiesce.runs.visitor.Visitor;
import io.quiesce.transcript.RecordedAbort;
import io.quiesce.transcript.Transcript;
import io.quiesce.transcript.Transcript.PointOfNoReturn;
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
public final class RunAbort {

    /** The message that the abort handler of each runbook waits for. */
    static final String MESSAGE = "Abort";

    public static final int LONGEST_REASON = 2000;

    /** Recorded as the task of an abort decision, which has no user task. */
    private static final String WHERE = "the page of the run";

    private static final Logger log = LoggerFactory.getLogger(RunAbort.class);

    /** An abort is retried if it races with a step that moves the run's token. */
    private static final int ATTEMPTS = 5;

    private final RuntimeService runtime;
    private final HistoryService history;
    private final IdentityService identity;
    private final Whereabouts whereabouts;
    private final Transcript transcript;
    private final UndrawnAbort undrawn;
    private final TransactionTemplate transaction;

    RunAbort(
            RuntimeService runtime,
            HistoryService history,
            IdentityService identity,
            Whereabouts whereabouts,
            Transcript transcript,
            UndrawnAbort undrawn,
            PlatformTransactionManager transactions) {
        this.runtime = runtime;
        this.history = history;
        this.identity = identity;
        this.whereabouts = whereabouts;
        this.transcript = transcript;
        this.undrawn = undrawn;
        this.transaction = new TransactionTemplate(transactions);
    }

    /**
     * @param reason why, in the person's words
     * @throws RunRefused if the person may not, the reason is missing or too long, there is no such run, or the run
     *     cannot be aborted any more
     */
    public void abort(String rootId, Visitor visitor, @Nullable String reason) {
        visitor.require(Privilege.ABORT);
        String why = requireReason(reason, RunSentences.ABORT_NEEDS_REASON);
        Visitor.bypassingRights(identity, () -> {
            requireActive(rootId);
            abortDespiteRaces(rootId, visitor.person(), why);
            return rootId;
        });
        log.info("run {} was aborted by {}", rootId, visitor.person());
    }

    /** Returns the stripped reason. Refuses one that is missing or too long. */
    static String requireReason(@Nullable String given, String ifMissing) {
        if (given == null || given.isBlank()) {
            throw RunRefused.wrong(ifMissing);
        }
        String reason = given.strip();
        if (reason.length() > LONGEST_REASON) {
            throw RunRefused.wrong(
                    "The reason has %d characters, at most %d are kept.".formatted(reason.length(), LONGEST_REASON));
        }
        return reason;
    }

    private void requireActive(String rootId) {
        HistoricProcessInstance root = history.createHistoricProcessInstanceQuery()
                .processInstanceId(rootId)
                .rootProcessInstances()
                .singleResult();
        if (root == null) {
            throw RunRefused.unknown("run", rootId);
        }
        if (root.getEndTime() != null) {
            throw RunRefused.notNow(RunSentences.ENDED_ALREADY);
        }
    }

    private void abortDespiteRaces(String rootId, String person, String reason) {
        for (int attempt = 1; ; attempt++) {
            // check first: the engine logs an error for a message that no execution waits for
            obstacle(rootId).ifPresent(why -> {
                throw RunRefused.notNow(why);
            });
            try {
                // one transaction: the note is stored only if the engine accepts the abort
                transaction.executeWithoutResult(status -> abortAndRecord(rootId, person, reason));
                return;
            } catch (MismatchingMessageCorrelationException nobodyWaits) {
                throw RunRefused.notNow(obstacle(rootId).orElse(RunSentences.MOVES_ON));
            } catch (NullValueException | BadUserRequestException ended) {
                throw RunRefused.notNow(RunSentences.MOVES_ON);
            } catch (ProcessEngineException moved) {
                if (!TransientErrors.isRace(moved)) {
                    throw moved;
                }
                if (attempt == ATTEMPTS) {
                    throw RunRefused.notNow(RunSentences.MOVES_ON);
                }
            }
        }
    }

    private void abortAndRecord(String rootId, String person, String reason) {
        if (whereabouts.waitsFor(MESSAGE, rootId)) {
            sendAbort(rootId);
        } else {
            undrawn.abort(rootId, new RecordedAbort(person, reason));
        }
        transcript.recordDecision(rootId, "", WHERE, person, "abort", reason, "{}");
        transcript.note(rootId, person, "The run was aborted by %s: %s".formatted(person, reason));
    }

    /**
     * A run may wait at several handlers: on parallel branches, or nested in a diagram that is older than the rule against
     * that. The outermost gets the message first, and usually ends the others.
     */
    private void sendAbort(String rootId) {
        if (waitingExecutions(rootId).size() < 2) {
            runtime.createMessageCorrelation(MESSAGE).processInstanceId(rootId).correlate();
            return;
        }
        Deque<ActivityInstance> scopes = new ArrayDeque<>(List.of(runtime.getActivityInstance(rootId)));
        while (!scopes.isEmpty()) {
            ActivityInstance scope = scopes.remove();
            waitingExecutions(rootId).stream()
                    .filter(List.of(scope.getExecutionIds())::contains)
                    .forEach(execution -> runtime.messageEventReceived(MESSAGE, execution));
            scopes.addAll(List.of(scope.getChildActivityInstances()));
        }
    }

    private List<String> waitingExecutions(String rootId) {
        return runtime
                .createEventSubscriptionQuery()
                .processInstanceId(rootId)
                .eventType("message")
                .eventName(MESSAGE)
                .list()
                .stream()
                .map(EventSubscription::getExecutionId)
                .toList();
    }

    /** Returns why an active run cannot be aborted at present; empty if it can. */
    public Optional<String> obstacle(String rootId) {
        if (whereabouts.waitsFor(MESSAGE, rootId)) {
            return Optional.empty();
        }
        if (whereabouts.isAborting(rootId)) {
            return Optional.of(RunSentences.ABORTED_ALREADY);
        }
        Optional<PointOfNoReturn> passed = transcript.pointOfNoReturn(rootId);
        boolean drawn = Visitor.bypassingRights(identity, () -> undrawn.isDrawn(rootId, MESSAGE));
        if (passed.isEmpty() && !drawn) {
            return Optional.empty();
        }
        boolean asks = !whereabouts.tasks(rootId).isEmpty();
        return Optional.of(RunSentences.noWayBack(passed, asks));
    }
}

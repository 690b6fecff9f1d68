package io.quiesce.run.series;

import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLocks;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Lets people pause an active series, and skip or requeue its turns. The caller checks their rights. A successful
 * request is recorded as a decision of the run; otherwise the method returns why it was refused. Thread-safe.
 *
 * <p>A series that has paused or failed asks a question, and continues when that is answered.
 */
@Component
public final class SeriesControl {

    /** Recorded as the task of these decisions, which have no user task. */
    static final String WHERE = "the page of the run";

    private static final int NAMED = 20;

    private final SeriesStore store;
    private final ClusterLocks locks;
    private final Transcript transcript;
    private final TransactionTemplate transaction;

    public SeriesControl(
            SeriesStore store, ClusterLocks locks, Transcript transcript, TransactionTemplate transaction) {
        this.store = store;
        this.locks = locks;
        this.transcript = transcript;
        this.transaction = transaction;
    }

    /** Has the series pause before its next turn. */
    public Optional<String> pause(String runId, String person) {
        return ifActive(runId, series -> {
            if (series.coversSite()) {
                return Optional.of("The run of a site does not pause. Skip a cluster, or abort the run.");
            }
            if (series.first(TurnState.WAITING).isEmpty()) {
                return Optional.of("No further node is waiting, so there is nothing to pause.");
            }
            return store.requestPause(runId, person)
                    ? record(runId, "", person, "pause", "", "asked for a pause before the next node.")
                    : Optional.of("The series is paused already, or is about to pause.");
        });
    }

    /** Withdraws the request for a pause that has not begun yet. */
    public Optional<String> resume(String runId, String person) {
        return ifActive(
                runId,
                series -> store.requestPause(runId, null)
                        ? record(runId, "", person, "resume", "", "withdrew the request for a pause.")
                        : Optional.of("No pause is requested. To resume a paused series, answer its question."));
    }

    /** Leaves out a turn that has not begun. */
    public Optional<String> skip(String runId, String turn, String person, String reason) {
        return change(runId, turn, TurnState.WAITING, found -> {
            boolean skipped = store.skip(runId, found, person);
            if (skipped) {
                record(runId, turn, person, "skip", turn + ": " + reason, "skipped %s: %s".formatted(turn, reason));
            }
            return skipped;
        });
    }

    /** Undoes a skip. The turn keeps its position, so it runs next if the series is already past it. */
    public Optional<String> requeue(String runId, String turn, String person) {
        return change(runId, turn, TurnState.SKIPPED, found -> {
            boolean requeued = store.requeue(runId, found);
            if (requeued) {
                record(runId, turn, person, "requeue", turn, "put %s back into the series.".formatted(turn));
            }
            return requeued;
        });
    }

    /** Applies the answer <i>retry</i> to a failed turn. Does nothing if the run has none. */
    public void retryFailed(String runId) {
        failed(runId).ifPresent(turn -> store.requeue(runId, turn));
    }

    /** Requeues the turn of a child run that has just failed, without asking a person. */
    public void repeat(ChildRun child) {
        store.find(child.parentId()).stream()
                .flatMap(series -> series.turns(TurnState.FAILED).stream())
                .filter(turn -> turn.childKey().equals(child.turn()))
                .forEach(turn -> store.requeue(child.parentId(), turn));
    }

    /** Applies the answer <i>skip</i> to a failed turn. Does nothing if the run has none. */
    public void skipFailed(String runId, String person) {
        failed(runId).ifPresent(turn -> store.skip(runId, turn, person));
    }

    private Optional<TurnProgress> failed(String runId) {
        return store.find(runId).flatMap(series -> series.first(TurnState.FAILED));
    }

    private Optional<String> change(String runId, String name, TurnState expected, Predicate<TurnProgress> change) {
        return ifActive(runId, series -> {
            Optional<TurnProgress> turn = series.turns().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst();
            if (turn.isEmpty()) {
                String names = Naming.firstFew(
                        series.turns().stream().map(TurnProgress::name).toList(), NAMED);
                return Optional.of("The series has no '%s'; it has %s.".formatted(name, names));
            }
            return turn.get().state() == expected && change.test(turn.get())
                    ? Optional.empty()
                    : Optional.of(
                            "%s is not %s.".formatted(name, expected == TurnState.WAITING ? "waiting" : "skipped"));
        });
    }

    private Optional<String> ifActive(String runId, Function<Series, Optional<String>> request) {
        Optional<Series> series = store.find(runId).filter(its -> its.begunAt() != null && locks.runExists(runId));
        if (series.isEmpty()) {
            return Optional.of("The run is not an active series.");
        }
        return transaction.execute(status -> request.apply(series.get()));
    }

    /** @param turn the node, or the cluster of a site; empty if the request is about the whole series */
    private Optional<String> record(
            String runId, String turn, String person, String choice, String comment, String note) {
        boolean ofSite = store.find(runId).filter(Series::coversSite).isPresent();
        transcript.recordSteering(
                runId,
                WHERE,
                person,
                choice,
                "",
                comment,
                event -> ofSite ? event.withCluster(turn) : event.withNode(turn));
        transcript.note(runId, person, person + " " + note);
        return Optional.empty();
    }
}

package io.quiesce.steps.command;

import io.quiesce.basics.Sha256;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.execution.HeldActs;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Failure;
import io.quiesce.plan.Naming;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.FailedTry;
import io.quiesce.steps.support.RunValues;
import io.quiesce.transcript.Decisions;
import io.quiesce.transcript.Transcript;
import io.quiesce.transcript.decisions.Decision;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Carries what a failed try of a change has done, or still does, over to the next try.
 *
 * <p>The next visit of the task with the same command is a retry, however the diagram leads there, unless a person
 * skipped the failure. Read-only commands always start afresh.
 */
@Component
final class CommandRetries {

    /** The choice with which a person waits for running copies, and has nothing sent again. */
    private static final String WAIT = "wait";

    /** How long one round waits for an earlier copy. Short, so that it does not hold up the other nodes. */
    private static final Duration POLL = Duration.ofSeconds(3);

    private final RunValues values;
    private final HeldActs held;
    private final Decisions decisions;
    private final Transcript transcript;
    private final Clock clock;

    CommandRetries(RunValues values, HeldActs held, Decisions decisions, Transcript transcript, Clock clock) {
        this.values = values;
        this.held = held;
        this.decisions = decisions;
        this.transcript = transcript;
        this.clock = clock;
    }

    /** Returns the progress of this piece of work. A retry begins where the failed try ended. */
    CommandProgress progress(Assignment assignment, CommandOrder order, CommandChecks checks) {
        return values.progress(assignment)
                .or(() -> values.failedTry(assignment.runId(), key(assignment, order))
                        .flatMap(failed -> resume(assignment, order, checks, failed)))
                .orElse(CommandProgress.from(assignment.since()));
    }

    private Optional<CommandProgress> resume(
            Assignment assignment, CommandOrder order, CommandChecks checks, FailedTry failed) {
        Optional<Decision> decision = decisions.latest(assignment.runId(), failed::isAnsweredBy);
        if (decision.filter(made -> made.is(Decision.SKIP)).isPresent()) {
            return Optional.empty();
        }
        CommandProgress progress = decision.filter(made -> made.is(WAIT)).isPresent()
                ? failed.progress().retried(assignment.since(), List.of(), failed.nodes())
                : failed.progress().retried(assignment.since(), withoutEffect(order, checks, failed), List.of());
        values.keep(assignment, progress);
        List<String> finished = Stream.concat(progress.done().stream(), progress.exited().keySet().stream())
                .sorted()
                .toList();
        if (!finished.isEmpty()) {
            transcript.note(
                    assignment.runId(),
                    "'%s' is not sent again to %s, where it has finished."
                            .formatted(order.line(), Naming.all(finished)));
        }
        return Optional.of(progress);
    }

    /** The failed nodes where the command ended as expected, and the check after it still says no. */
    private static List<String> withoutEffect(CommandOrder order, CommandChecks checks, FailedTry failed) {
        List<Target> doubtful = order.targets().stream()
                .filter(target -> failed.nodes().contains(target.node()))
                .filter(target -> failed.progress().exited().containsKey(target.node()))
                .toList();
        return checks.after(doubtful).entrySet().stream()
                .filter(check -> !check.getValue().isSilence())
                .map(check -> check.getKey().node())
                .toList();
    }

    /** Returns the result that an earlier try supplies for the node; empty if the command is to be sent there. */
    Optional<CommandResult> earlierResult(
            Assignment assignment, CommandOrder order, CommandProgress progress, Target target) {
        Optional<CommandResult> earlier = held.awaitEarlier(assignment, target, order.line(), POLL);
        if (earlier.filter(result -> !HeldActs.hasEnded(result)).isPresent()) {
            return earlier;
        }
        // a copy with other values, which somebody skipped, is waited for but has not done this command's work
        if (progress.isRetry()
                && earlier.filter(order::isExpected).isPresent()
                && held.earlierHasLine(assignment, target, order.line(), order.filled(order.line(), target))) {
            return earlier;
        }
        if (!progress.onlyAwaited().contains(target.node())) {
            return Optional.empty();
        }
        String ending = earlier.map(Reading::endingText).orElse("it failed before");
        return Optional.of(new NotStarted(
                Reason.CANCELLED,
                "there is nothing left to wait for (%s), and only a retry sends it again".formatted(ending)));
    }

    /** Starts or polls the change, so that a later try can find it. */
    CommandResult send(Assignment assignment, CommandOrder order, Target target, Duration waited) {
        return held.run(assignment, target, order.line(), order.command(target, waited));
    }

    /** Stores a failed try for the next one, or forgets the last failure once the command is over. */
    void ended(Assignment assignment, CommandOrder order, CommandProgress progress, Optional<Failure> failure) {
        Instant now = Instant.now(clock).truncatedTo(ChronoUnit.MILLIS);
        values.keepFailedTry(
                assignment.runId(),
                key(assignment, order),
                failure.map(failed -> new FailedTry(now, failed.objects(), progress)));
    }

    /** All calls of a phase share its task, so the nodes and the lines that they get belong to the key. */
    private static String key(Assignment assignment, CommandOrder order) {
        List<String> lines = order.targets().stream()
                .map(target -> target.node() + " " + order.filled(order.line(), target))
                .toList();
        return Sha256.of(assignment.step() + "\n" + String.join("\n", lines));
    }
}

package io.quiesce.steps.drawn;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.FailedTry;
import io.quiesce.steps.support.RunValues;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.stereotype.Component;

/**
 * Lets the retry of a change continue the failed attempt, so that finished or running jobs are not started again.
 *
 * <p>The next visit of the task with the same command is a retry, however the diagram leads there, unless a person
 * skipped the failure. Read-only commands always start afresh.
 */
@Component
final class CommandRetries {

    /** The choice that waits for the jobs that are still running, and sends nothing again. */
    private static final String WAIT = "wait";

    private final RunValues values;
    private final HeldJobs held;
    private final Decisions decisions;

    CommandRetries(RunValues values, HeldJobs held, Decisions decisions) {
        this.values = values;
        this.held = held;
        this.decisions = decisions;
    }

    /** Returns the progress of this try (one {@code workId}). A retry begins where the failed try ended. */
    CommandProgress progress(StepContext context, ParsedCommand order, CommandChecks checks) {
        return values.progress(context)
                .or(() -> values.failedTry(context.runId(), key(context, order))
                        .flatMap(failed -> resume(context, order, checks, failed)))
                .orElse(CommandProgress.from(context.since()));
    }

    private Optional<CommandProgress> resume(
            StepContext context, ParsedCommand order, CommandChecks checks, FailedTry failed) {
        Optional<Decision> decision = decisions.findLatest(context.runId(), failed::isAnsweredBy);
        if (decision.filter(made -> made.is(Decision.SKIP)).isPresent()) {
            return Optional.empty();
        }
        CommandProgress progress = decision.filter(made -> made.is(WAIT)).isPresent()
                ? failed.progress().retried(context.since(), List.of(), failed.nodes())
                : failed.progress().retried(context.since(), withoutEffect(order, checks, failed), List.of());
        values.save(context, progress);
        List<String> finished = Stream.concat(progress.done().stream(), progress.exited().keySet().stream())
                .sorted()
                .toList();
        if (!finished.isEmpty()) {
            context.note("'%s' is not sent again to %s, where it has finished."
                    .formatted(order.line(), Naming.all(finished)));
        }
        return Optional.of(progress);
    }

    /** Returns the failed nodes where the command ended as expected, but its {@code after} check still fails. */
    private static List<String> withoutEffect(ParsedCommand order, CommandChecks checks, FailedTry failed) {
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
            StepContext context, ParsedCommand order, CommandProgress progress, Target target) {
        Optional<CommandResult> earlier =
                held.awaitEarlier(context, target, order.line(), order.command(target, Duration.ZERO));
        if (earlier.filter(result -> !HeldJobs.hasEnded(result)).isPresent()) {
            return earlier;
        }
        // a skipped job with other placeholder values is awaited, but its result does not count for this command
        if (progress.isRetry()
                && earlier.filter(order::isExpected).isPresent()
                && held.earlierHasLine(context, target, order.line(), order.filled(order.line(), target))) {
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
    CommandResult send(StepContext context, ParsedCommand order, Target target, Duration waited) {
        return held.run(context, target, order.line(), order.command(target, waited));
    }

    /** Stores a failed try for the next one, or forgets the last failure once the command is over. */
    void ended(StepContext context, ParsedCommand order, CommandProgress progress, Optional<Failure> failure) {
        Instant now = context.now().truncatedTo(ChronoUnit.MILLIS);
        values.saveFailedTry(
                context.runId(),
                key(context, order),
                failure.map(failed -> new FailedTry(now, failed.objects(), progress)));
    }

    /**
     * Identifies a command across attempts. All calls of a phase share one task id, so the key also covers the nodes
     * and their command lines.
     */
    private static String key(StepContext context, ParsedCommand order) {
        List<String> lines = order.targets().stream()
                .map(target -> target.node() + " " + order.filled(order.line(), target))
                .toList();
        return DigestUtils.sha256Hex(context.step() + "\n" + String.join("\n", lines));
    }
}

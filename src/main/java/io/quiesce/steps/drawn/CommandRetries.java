package io.quiesce.steps.drawn;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Decision;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.CommandMemos;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.FailedTry;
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
record CommandRetries(HeldJobs held) {

    /** The choice that waits for the jobs that are still running, and sends nothing again. */
    private static final String WAIT = "wait";

    /** Returns the progress of this try (one {@code workId}). A retry begins where the failed try ended. */
    CommandProgress progress(Run run, ParsedCommand order, CommandChecks checks) {
        return CommandMemos.progress(run)
                .or(() -> CommandMemos.failedTry(run.memory(), key(run, order))
                        .flatMap(failed -> resume(run, order, checks, failed)))
                .orElse(CommandProgress.from(run.since()));
    }

    private Optional<CommandProgress> resume(Run run, ParsedCommand order, CommandChecks checks, FailedTry failed) {
        Optional<Decision> decision = run.decisions().findLatest(failed::isAnsweredBy);
        if (decision.filter(made -> made.is(Decision.SKIP)).isPresent()) {
            return Optional.empty();
        }
        CommandProgress progress = decision.filter(made -> made.is(WAIT)).isPresent()
                ? failed.progress().retried(run.since(), List.of(), failed.nodes())
                : failed.progress().retried(run.since(), withoutEffect(order, checks, failed), List.of());
        CommandMemos.save(run, progress);
        List<String> finished = Stream.concat(progress.done().stream(), progress.exited().keySet().stream())
                .sorted()
                .toList();
        if (!finished.isEmpty()) {
            run.note("'%s' is not sent again to %s, where it has finished."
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
    Optional<CommandResult> earlierResult(Run run, ParsedCommand order, CommandProgress progress, Target target) {
        Optional<CommandResult> earlier =
                held.awaitEarlier(run, target, order.line(), order.command(target, Duration.ZERO));
        if (earlier.filter(result -> !HeldJobs.hasEnded(result)).isPresent()) {
            return earlier;
        }
        // a skipped job with other placeholder values is awaited, but its result does not count for this command
        if (progress.isRetry()
                && earlier.filter(order::isExpected).isPresent()
                && held.earlierHasLine(run, target, order.line(), order.filled(order.line(), target))) {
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
    CommandResult send(Run run, ParsedCommand order, Target target, Duration waited) {
        return held.run(run, target, order.line(), order.command(target, waited));
    }

    /** Stores a failed try for the next one, or forgets the last failure once the command is over. */
    void ended(Run run, ParsedCommand order, CommandProgress progress, Optional<Failure> failure) {
        Instant now = run.now().truncatedTo(ChronoUnit.MILLIS);
        CommandMemos.saveFailedTry(
                run, key(run, order), failure.map(failed -> new FailedTry(now, failed.objects(), progress)));
    }

    /**
     * Identifies a command across attempts. All calls of a phase share one task id, so the key also covers the nodes
     * and their command lines.
     */
    private static String key(Run run, ParsedCommand order) {
        List<String> lines = order.targets().stream()
                .map(target -> target.node() + " " + order.filled(order.line(), target))
                .toList();
        return DigestUtils.sha256Hex(run.step() + "\n" + String.join("\n", lines));
    }
}

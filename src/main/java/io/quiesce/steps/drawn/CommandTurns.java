package io.quiesce.steps.drawn;

import static io.quiesce.steps.drawn.CommandChecks.reasons;
import static io.quiesce.steps.support.StepFailureReason.CHECK_AFTER_FAILED;
import static io.quiesce.steps.support.StepFailureReason.CHECK_BEFORE_FAILED;
import static io.quiesce.steps.support.StepFailureReason.UNREADABLE_ANSWER;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Run;
import io.quiesce.steps.drawn.CommandChecks.FailedCheck;
import io.quiesce.steps.support.CommandMemos;
import io.quiesce.steps.support.CommandPace;
import io.quiesce.steps.support.CommandProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Runs a command of a diagram, turn by turn: on all nodes together, on some at a time, or on one that answers. */
@Component
record CommandTurns(CommandRetries retries) {

    private static final String LEFT_ALONE = "The command was not sent to these nodes, nor to any remaining node.";
    private static final String NOT_SENT_TO_OTHERS = " It was not sent to the remaining nodes.";

    /**
     * The result of one round.
     *
     * @param again how long to wait until the next round; empty when the command is over
     * @param failure why the command ended early; empty if it did not
     * @param answers the answers of the nodes where the command ended as expected
     */
    record Round(Optional<Duration> again, Optional<Failure> failure, Map<String, List<String>> answers) {

        private static Round again(Duration pause) {
            return new Round(Optional.of(pause), Optional.empty(), Map.of());
        }

        private static Round failed(Failure failure) {
            return new Round(Optional.empty(), Optional.of(failure), Map.of());
        }

        private static Round finished(CommandProgress progress) {
            return new Round(Optional.empty(), Optional.empty(), progress.answers());
        }
    }

    Round next(Run run, ParsedCommand order, RunScripts scripts) {
        CurrentTurn turn = new CurrentTurn(run.with(scripts.runner()), order, scripts);
        Round round = turn.take();
        if (order.isChange() && round.again().isEmpty()) {
            retries.ended(run, order, turn.progress, round.failure());
        }
        return round;
    }

    /** One round of work on the nodes whose turn it is. */
    private final class CurrentTurn {

        private final Run run;
        private final ParsedCommand order;
        private final RunScripts scripts;
        private final CommandChecks checks;
        private CommandProgress progress;

        CurrentTurn(Run run, ParsedCommand order, RunScripts scripts) {
            this.scripts = scripts;
            this.run = run;
            Set<String> lost = run.participants().absentFor(Absence.LOST);
            this.order = order.withoutSkipped(lost);
            List<String> remaining = names(this.order.targets());
            this.checks = new CommandChecks(this.order, scripts, run);
            // look up the progress with the lost nodes included: they are part of its key, and without it a retry would
            // repeat the command where it has finished
            CommandProgress stored = retries.progress(run, order, checks);
            this.progress = stored.withBegun(stored.begun().stream()
                    .filter(node -> !lost.contains(node) || remaining.contains(node))
                    .toList());
        }

        Round take() {
            CommandPace pace = order.pace();
            List<Target> turn = firstAlone(pace.turn(order.targets(), progress));
            if (turn.isEmpty()) {
                return Round.finished(progress);
            }
            Map<Target, CommandResult> known = order.isChange() ? withoutSending(turn) : Map.of();
            List<Target> open = pace.isAny() && !known.isEmpty() ? List.of() : without(turn, names(known.keySet()));
            Map<Target, FailedCheck> refused = checks.before(without(open, progress.begun()));
            List<Target> allowed = without(open, names(refused.keySet()));
            Duration waited = Duration.between(progress.since(), run.now());
            boolean maySend = refused.isEmpty() || (pace.isAny() && !allowed.isEmpty());
            return maySend ? sendAndJudge(allowed, known, waited) : heldBack(refused, waited);
        }

        private List<Target> firstAlone(List<Target> turn) {
            String first = ChangeProperties.startsFirst(run) ? run.memory().get(FirstNode.CHOSEN) : "";
            return names(turn).contains(first) ? List.of(new Target(run.clusterName(), first)) : turn;
        }

        /**
         * Returns the results of the nodes that need no command now: it has finished there, or an earlier job still
         * runs.
         */
        private Map<Target, CommandResult> withoutSending(List<Target> turn) {
            Map<Target, CommandResult> known = new LinkedHashMap<>();
            List<Target> unfinished = without(turn, progress.exited().keySet());
            onEachNode(
                            without(unfinished, progress.begun()),
                            target -> retries.earlierResult(run, order, progress, target))
                    .forEach((target, earlier) -> earlier.ifPresent(result -> known.put(target, result)));
            saveExits(known);
            Exited asExpected = new Exited(Collections.min(order.expected().exitCodes()), Output.EMPTY, Output.EMPTY);
            without(turn, names(unfinished)).forEach(target -> known.put(target, asExpected));
            return known;
        }

        /** Stores where a change has ended as expected, so that neither a poll nor a retry needs these nodes again. */
        private void saveExits(Map<Target, CommandResult> results) {
            Map<Target, CommandResult> good = new LinkedHashMap<>(results);
            good.values().removeIf(result -> !order.isChange() || !order.isExpected(result));
            saveProgress(progress.withExited(answers(good, new HashMap<>())));
        }

        private void saveProgress(CommandProgress changed) {
            if (!changed.equals(progress)) {
                CommandMemos.save(run, changed);
                progress = changed;
            }
        }

        /** @param unreadable receives the nodes whose answer cannot be kept, with the reason */
        private Map<String, List<String>> answers(Map<Target, CommandResult> good, Map<Target, String> unreadable) {
            Map<String, List<String>> answers = new HashMap<>();
            good.forEach((target, result) -> {
                try {
                    List<String> kept = progress.exited().get(target.node());
                    answers.put(
                            target.node(),
                            kept != null ? kept : order.expected().valuesToKeep((Exited) result));
                } catch (IllegalArgumentException unread) {
                    unreadable.put(target, String.valueOf(unread.getMessage()));
                }
            });
            return answers;
        }

        private Round sendAndJudge(List<Target> allowed, Map<Target, CommandResult> known, Duration waited) {
            boolean isPoll = order.pace().isAny() && !progress.begun().isEmpty();
            Map<Target, CommandResult> results = new LinkedHashMap<>(known);
            results.putAll(order.pace().isAny() ? sendUntilOneAnswers(allowed, waited) : send(allowed, waited));
            saveExits(results);
            if (isPoll
                    && progress.begun().isEmpty()
                    && order.targets().size() > 1
                    && waited.compareTo(order.timeout()) < 0) {
                // the polled script has declined with exit code 69, so try the other nodes in the next round
                return Round.again(Duration.ZERO);
            }
            if (order.needsAnotherRound(results, waited)) {
                return Round.again(ParsedCommand.pause(waited));
            }
            return order.expected().raises() && !order.problems(results).isEmpty()
                    ? failed(results.keySet(), order.failure(results))
                    : checkAndEndTurn(results, waited);
        }

        /**
         * Handles a failed {@code before} check. A negative answer is final; no answer is retried until the timeout.
         */
        private Round heldBack(Map<Target, FailedCheck> refused, Duration waited) {
            if (waited.compareTo(order.timeout()) < 0
                    && refused.values().stream().anyMatch(FailedCheck::isSilence)) {
                return Round.again(ParsedCommand.pause(waited));
            }
            if (order.expected().raises()) {
                return Round.failed(
                        order.failureOn(CHECK_BEFORE_FAILED, reasons(refused)).withSkipMeaning(LEFT_ALONE));
            }
            note("was not sent", reasons(refused));
            return endTurn(refused.keySet(), Map.of());
        }

        private Round checkAndEndTurn(Map<Target, CommandResult> results, Duration waited) {
            Map<Target, String> bad = order.problems(results);
            Map<Target, CommandResult> good = new LinkedHashMap<>(results);
            good.keySet().removeAll(bad.keySet());
            Map<Target, String> unclear = reasons(checks.after(good.keySet()));
            if (!unclear.isEmpty() && waited.compareTo(order.timeout()) < 0) {
                return Round.again(ParsedCommand.pause(waited));
            }
            FailureReason reason = unclear.isEmpty() ? UNREADABLE_ANSWER : CHECK_AFTER_FAILED;
            good.keySet().removeAll(unclear.keySet());
            DrawnChanges.succeeded(run, order, good.keySet());
            Map<String, List<String>> answers = answers(good, unclear);
            if (order.expected().raises() && !unclear.isEmpty()) {
                return failed(results.keySet(), order.failureOn(reason, unclear));
            }
            unclear.putAll(bad);
            note("had an unexpected result", unclear);
            return endTurn(results.keySet(), answers);
        }

        /** Warns that skipping this failure also skips the nodes whose turn has not come. */
        private Round failed(Collection<Target> turn, Failure failure) {
            CommandProgress after = progress.ended(progress.since(), names(turn), Map.of());
            boolean isLast = order.pace().turn(order.targets(), after).isEmpty();
            return Round.failed(
                    isLast ? failure : failure.withSkipMeaning(failure.whatSkipMeans() + NOT_SENT_TO_OTHERS));
        }

        private void note(String what, Map<Target, String> why) {
            why.forEach((target, text) -> run.note(
                    "%s: '%s' %s, and the run continues: %s".formatted(target.node(), order.line(), what, text)));
        }

        /** Ends the turn of these nodes and moves on to the next turn, if there is one. */
        private Round endTurn(Collection<Target> nodes, Map<String, List<String>> answers) {
            CommandProgress after = progress.ended(run.now(), names(nodes), answers);
            if (order.pace().turn(order.targets(), after).isEmpty()) {
                return Round.finished(after);
            }
            saveProgress(after);
            return Round.again(Duration.ZERO);
        }

        /** Tries the nodes in order until one answers. */
        private Map<Target, CommandResult> sendUntilOneAnswers(List<Target> targets, Duration waited) {
            Function<Target, CommandResult> ask = target ->
                    Objects.requireNonNull(send(List.of(target), waited).get(target));
            return scripts.firstAnswer(order.line(), targets, ask, order::isFinal);
        }

        private Map<Target, CommandResult> send(List<Target> targets, Duration waited) {
            return order.isChange()
                    ? sendChange(targets, waited)
                    : onEachNode(targets, target -> run.runner().run(target, order.command(target, waited)));
        }

        /** Records a change as begun before sending it, because the engine may be killed at any moment. */
        private Map<Target, CommandResult> sendChange(List<Target> targets, Duration waited) {
            List<String> earlier = progress.begun();
            List<String> begun = new ArrayList<>(earlier);
            begun.addAll(names(without(targets, earlier)));
            DrawnChanges.beforeSending(run, order, without(targets, earlier));
            saveProgress(progress.withBegun(begun));
            Map<Target, CommandResult> results =
                    onEachNode(targets, target -> retries.send(run, order, target, waited));
            // an unsent poll counts as a lost connection, because the change itself was sent in an earlier round
            results.replaceAll(
                    (target, result) -> earlier.contains(target.node()) && result instanceof NotStarted silent
                            ? new ConnectionLost(silent.why(), Output.EMPTY, Output.EMPTY)
                            : result);
            if (order.pace().isAny()) {
                results.replaceAll((target, result) -> scripts.unlessDeclined(order.line(), result));
            }
            targets.stream()
                    .filter(target -> results.get(target) instanceof NotStarted)
                    .forEach(idle -> begun.remove(idle.node()));
            saveProgress(progress.withBegun(begun));
            return results;
        }

        private <T> Map<Target, T> onEachNode(List<Target> targets, Function<Target, T> work) {
            return run.nodes(targets).ifAny().ask(work);
        }
    }

    private static List<String> names(Collection<Target> targets) {
        return Target.names(targets);
    }

    private static List<Target> without(List<Target> targets, Collection<String> nodes) {
        return targets.stream().filter(target -> !nodes.contains(target.node())).toList();
    }
}

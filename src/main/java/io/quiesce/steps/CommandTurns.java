package io.quiesce.steps;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.ConnectionLost;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.FanOut;
import io.quiesce.command.Output;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Failure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Runs a command of a diagram, turn by turn: on all nodes together, on some at a time, or on one that answers. */
@Component
final class CommandTurns {

    private static final String LEFT_ALONE =
            "The command was not sent to these nodes, nor to any other that still waited for it.";
    private static final String NOT_SENT_TO_OTHERS = " It was not sent to the nodes whose turn had not come.";

    private final RunValues values;
    private final FanOut fanOut;
    private final Transcript transcript;
    private final Clock clock;

    CommandTurns(RunValues values, FanOut fanOut, Transcript transcript, Clock clock) {
        this.values = values;
        this.fanOut = fanOut;
        this.transcript = transcript;
        this.clock = clock;
    }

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

        private static Round over(CommandProgress progress) {
            return new Round(Optional.empty(), Optional.empty(), progress.answers());
        }
    }

    Round next(Assignment assignment, CommandOrder order) {
        return new CurrentTurn(assignment, order).take();
    }

    /** One round of work on the nodes whose turn it is. */
    private final class CurrentTurn {

        private final Assignment assignment;
        private final CommandOrder order;
        private final CommandProgress progress;

        CurrentTurn(Assignment assignment, CommandOrder order) {
            this.assignment = assignment;
            this.order = order;
            this.progress = values.progress(assignment);
        }

        Round take() {
            CommandPace pace = order.pace();
            List<Target> turn = pace.turn(order.targets(), progress);
            if (turn.isEmpty()) {
                return Round.over(progress);
            }
            List<Target> fresh = turn.stream()
                    .filter(target -> !progress.begun().contains(target.node()))
                    .toList();
            Map<Target, FailedCheck> refused = check("before", pace.before(), fresh);
            List<Target> allowed =
                    turn.stream().filter(target -> !refused.containsKey(target)).toList();
            Duration waited = Duration.between(progress.since(), Instant.now(clock));
            boolean maySend = refused.isEmpty() || (pace.isAny() && !allowed.isEmpty());
            return maySend ? sendAndJudge(allowed, waited) : heldBack(refused, waited);
        }

        private Round sendAndJudge(List<Target> allowed, Duration waited) {
            Map<Target, CommandResult> results =
                    order.pace().isAny() ? sendUntilOneAnswers(allowed, waited) : send(allowed, waited);
            if (order.isOpen(results, waited)) {
                return Round.again(CommandOrder.pause(waited));
            }
            return order.expected().raises() && !order.problems(results).isEmpty()
                    ? failed(results.keySet(), order.failure(results))
                    : checkAndEndTurn(results, waited);
        }

        /** A check that says no is final. An unanswered check is repeated within the command's time limit. */
        private Round heldBack(Map<Target, FailedCheck> refused, Duration waited) {
            if (waited.compareTo(order.within()) < 0
                    && refused.values().stream().anyMatch(FailedCheck::isSilence)) {
                return Round.again(CommandOrder.pause(waited));
            }
            if (order.expected().raises()) {
                return Round.failed(order.failureOn(reasons(refused)).skippedBy(LEFT_ALONE));
            }
            note("was not sent", reasons(refused));
            return endTurn(refused.keySet(), Map.of());
        }

        private Round checkAndEndTurn(Map<Target, CommandResult> results, Duration waited) {
            Map<Target, String> bad = order.problems(results);
            Map<Target, CommandResult> good = new LinkedHashMap<>(results);
            good.keySet().removeAll(bad.keySet());
            Map<Target, String> unclear = reasons(check("after", order.pace().after(), good.keySet()));
            if (!unclear.isEmpty() && waited.compareTo(order.within()) < 0) {
                return Round.again(CommandOrder.pause(waited));
            }
            good.keySet().removeAll(unclear.keySet());
            Map<String, List<String>> answers = new HashMap<>();
            good.forEach((target, result) -> {
                try {
                    answers.put(target.node(), order.expected().valuesToKeep((Exited) result));
                } catch (IllegalArgumentException unread) {
                    unclear.put(target, String.valueOf(unread.getMessage()));
                }
            });
            if (order.expected().raises() && !unclear.isEmpty()) {
                return failed(results.keySet(), order.failureOn(unclear));
            }
            unclear.putAll(bad);
            note("did not end as expected", unclear);
            return endTurn(results.keySet(), answers);
        }

        /** Warns that skipping this failure also skips the nodes whose turn has not come. */
        private Round failed(Collection<Target> turn, Failure failure) {
            CommandProgress after = progress.ended(progress.since(), names(turn), Map.of());
            boolean isLast = order.pace().turn(order.targets(), after).isEmpty();
            return Round.failed(isLast ? failure : failure.skippedBy(failure.whatSkipMeans() + NOT_SENT_TO_OTHERS));
        }

        private void note(String what, Map<Target, String> why) {
            why.forEach((target, text) -> transcript.note(
                    assignment.rootId(),
                    "%s: '%s' %s, and the run goes on: %s".formatted(target.node(), order.line(), what, text)));
        }

        /** Ends the turn of these nodes and moves on to the next turn, if there is one. */
        private Round endTurn(Collection<Target> nodes, Map<String, List<String>> answers) {
            CommandProgress after = progress.ended(Instant.now(clock), names(nodes), answers);
            if (order.pace().turn(order.targets(), after).isEmpty()) {
                return Round.over(after);
            }
            values.keep(assignment, after);
            return Round.again(Duration.ZERO);
        }

        /** Tries the nodes in order until one answers. */
        private Map<Target, CommandResult> sendUntilOneAnswers(List<Target> targets, Duration waited) {
            Map<Target, CommandResult> results = new LinkedHashMap<>();
            for (Target target : targets) {
                Map<Target, CommandResult> result = send(List.of(target), waited);
                if (result.values().stream().allMatch(order::isFinal)) {
                    return result;
                }
                results.putAll(result);
            }
            return results;
        }

        /** Records an act as begun before sending it, because the engine may be killed at any moment. */
        private Map<Target, CommandResult> send(List<Target> targets, Duration waited) {
            List<String> fresh = new ArrayList<>(order.acts() ? names(targets) : List.of());
            fresh.removeAll(progress.begun());
            if (!fresh.isEmpty()) {
                values.keep(assignment, progress.sentTo(fresh));
            }
            Map<Target, CommandResult> results =
                    fanOut.over(targets, target -> assignment.runner().run(target, order.command(target, waited)));
            // an unsent poll counts as a lost connection, because the act itself was sent in an earlier round
            results.replaceAll(
                    (target, result) -> progress.begun().contains(target.node()) && result instanceof NotStarted silent
                            ? new ConnectionLost(silent.why(), Output.EMPTY, Output.EMPTY)
                            : result);
            List<Target> idle = targets.stream()
                    .filter(target -> results.get(target) instanceof NotStarted)
                    .toList();
            if (fresh.removeAll(names(idle))) {
                values.keep(assignment, progress.sentTo(fresh));
            }
            return results;
        }

        /** The nodes for which a check does not hold. */
        private Map<Target, FailedCheck> check(String when, Optional<String> line, Collection<Target> about) {
            Map<Target, FailedCheck> refused = new TreeMap<>();
            if (line.isPresent() && !about.isEmpty()) {
                fanOut.over(about, target -> check(when, line.get(), target))
                        .forEach((target, answer) -> answer.ifPresent(failed -> refused.put(target, failed)));
            }
            return refused;
        }

        private Optional<FailedCheck> check(String when, String line, Target about) {
            String silence = "";
            for (Target place : order.pace().askedAbout(about)) {
                Command command = order.check(when, line, about);
                CommandResult result = assignment.runner().run(place, command);
                if (result instanceof Exited exited && exited.isAnswer()) {
                    String no = "'%s' says no (%s)".formatted(command.line(), Reading.endingText(result));
                    return exited.ok() ? Optional.empty() : Optional.of(new FailedCheck(no, false));
                }
                silence = place.node() + ": " + Reading.endingText(result);
            }
            return Optional.of(
                    new FailedCheck("nobody could say whether '%s' holds (%s)".formatted(line, silence), true));
        }
    }

    private static List<String> names(Collection<Target> targets) {
        return targets.stream().map(Target::node).toList();
    }

    /** @param isSilence whether the check failed because no node answered */
    private record FailedCheck(String why, boolean isSilence) {}

    private static Map<Target, String> reasons(Map<Target, FailedCheck> refused) {
        Map<Target, String> why = new TreeMap<>();
        refused.forEach((target, failed) -> why.put(target, failed.why()));
        return why;
    }
}

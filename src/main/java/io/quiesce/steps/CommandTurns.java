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

    /** How long a check around a command may take. */
    private static final Duration CHECK = Duration.ofMinutes(1);

    private static final String LEFT_ALONE =
            "The command was not sent to these nodes, nor to any other that still waited for it.";
    private static final String OTHERS = " It was not sent to the nodes whose turn had not come.";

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

        private static Round over(Visit visit) {
            return new Round(Optional.empty(), Optional.empty(), visit.answers());
        }
    }

    Round next(Assignment assignment, CommandOrder order) {
        CommandPace pace = order.pace();
        Visit visit = values.visit(assignment);
        List<Target> turn = pace.turn(order.targets(), visit);
        if (turn.isEmpty()) {
            return Round.over(visit);
        }
        List<Target> fresh = turn.stream()
                .filter(target -> !visit.begun().contains(target.node()))
                .toList();
        Map<Target, No> refused = check(assignment, order, "before", pace.before(), fresh);
        List<Target> allowed =
                turn.stream().filter(target -> !refused.containsKey(target)).toList();
        Duration waited = Duration.between(visit.since(), Instant.now(clock));
        boolean isEnough = refused.isEmpty() || pace.isAny() && !allowed.isEmpty();
        if (!isEnough) {
            return heldBack(assignment, order, visit, refused, waited);
        }
        Map<Target, CommandResult> results = pace.isAny()
                ? onOne(assignment, order, visit, allowed, waited)
                : send(assignment, order, visit, allowed, waited);
        if (order.isOpen(results, waited)) {
            return Round.again(CommandOrder.pause(waited));
        }
        return order.raises() && !order.bad(results).isEmpty()
                ? failed(order, visit, results.keySet(), order.failure(results))
                : ended(assignment, order, visit, results, waited);
    }

    /** A check that says no is final. An unanswered check is repeated within the command's time limit. */
    private Round heldBack(
            Assignment assignment, CommandOrder order, Visit visit, Map<Target, No> refused, Duration waited) {
        if (waited.compareTo(order.within()) < 0 && refused.values().stream().anyMatch(No::isSilence)) {
            return Round.again(CommandOrder.pause(waited));
        }
        if (order.raises()) {
            return Round.failed(Failures.onNodes(CommandOrder.STEP, why(refused), order.line(), "", LEFT_ALONE));
        }
        note(assignment, order, "was not sent", why(refused));
        return goOn(assignment, order, visit, refused.keySet(), Map.of());
    }

    private Round ended(
            Assignment assignment,
            CommandOrder order,
            Visit visit,
            Map<Target, CommandResult> results,
            Duration waited) {
        Map<Target, String> bad = order.bad(results);
        Map<Target, CommandResult> good = new LinkedHashMap<>(results);
        good.keySet().removeAll(bad.keySet());
        Map<Target, String> unclear =
                why(check(assignment, order, "after", order.pace().after(), good.keySet()));
        if (!unclear.isEmpty() && waited.compareTo(order.within()) < 0) {
            return Round.again(CommandOrder.pause(waited));
        }
        good.keySet().removeAll(unclear.keySet());
        Map<String, List<String>> answers = new HashMap<>();
        good.forEach((target, result) -> {
            try {
                answers.put(target.node(), order.kept((Exited) result));
            } catch (IllegalArgumentException unread) {
                unclear.put(target, String.valueOf(unread.getMessage()));
            }
        });
        if (order.raises() && !unclear.isEmpty()) {
            return failed(
                    order,
                    visit,
                    results.keySet(),
                    Failures.onNodes(CommandOrder.STEP, unclear, order.line(), "", CommandOrder.SKIPPING));
        }
        unclear.putAll(bad);
        note(assignment, order, "did not end as expected", unclear);
        return goOn(assignment, order, visit, results.keySet(), answers);
    }

    /** Warns that skipping this failure also skips the nodes whose turn has not come. */
    private static Round failed(CommandOrder order, Visit visit, Collection<Target> turn, Failure failure) {
        Visit after = visit.ended(visit.since(), names(turn), Map.of());
        boolean isLast = order.pace().turn(order.targets(), after).isEmpty();
        return Round.failed(isLast ? failure : failure.skippedBy(failure.whatSkipMeans() + OTHERS));
    }

    private static List<String> names(Collection<Target> targets) {
        return targets.stream().map(Target::node).toList();
    }

    private void note(Assignment assignment, CommandOrder order, String what, Map<Target, String> why) {
        why.forEach((target, text) -> transcript.note(
                assignment.rootId(),
                "%s: '%s' %s, and the run goes on: %s".formatted(target.node(), order.line(), what, text)));
    }

    /** Ends the turn of these nodes and moves on to the next turn, if there is one. */
    private Round goOn(
            Assignment assignment,
            CommandOrder order,
            Visit visit,
            Collection<Target> nodes,
            Map<String, List<String>> answers) {
        Visit after = visit.ended(Instant.now(clock), names(nodes), answers);
        if (order.pace().turn(order.targets(), after).isEmpty()) {
            return Round.over(after);
        }
        values.keep(assignment, after);
        return Round.again(Duration.ZERO);
    }

    /** Tries the nodes in order until one answers. */
    private Map<Target, CommandResult> onOne(
            Assignment assignment, CommandOrder order, Visit visit, List<Target> targets, Duration waited) {
        Map<Target, CommandResult> results = new LinkedHashMap<>();
        for (Target target : targets) {
            Map<Target, CommandResult> result = send(assignment, order, visit, List.of(target), waited);
            if (result.values().stream().allMatch(order::isFinal)) {
                return result;
            }
            results.putAll(result);
        }
        return results;
    }

    /** Records an act as begun before sending it, because the engine may be killed at any moment. */
    private Map<Target, CommandResult> send(
            Assignment assignment, CommandOrder order, Visit visit, List<Target> targets, Duration waited) {
        List<String> fresh = new ArrayList<>();
        if (order.acts()) {
            targets.forEach(target -> fresh.add(target.node()));
            fresh.removeAll(visit.begun());
        }
        if (!fresh.isEmpty()) {
            values.keep(assignment, visit.sentTo(fresh));
        }
        Map<Target, CommandResult> results =
                fanOut.over(targets, target -> assignment.runner().run(target, order.command(target, waited)));
        results.replaceAll(
                (target, result) -> visit.begun().contains(target.node()) && result instanceof NotStarted silent
                        ? unheard(silent)
                        : result);
        List<String> idle = results.entrySet().stream()
                .filter(result -> result.getValue() instanceof NotStarted)
                .map(result -> result.getKey().node())
                .toList();
        if (fresh.removeAll(idle)) {
            values.keep(assignment, visit.sentTo(fresh));
        }
        return results;
    }

    /** Treats an unsent poll as a lost connection, because the act itself was sent in an earlier round. */
    private static CommandResult unheard(NotStarted silent) {
        return new ConnectionLost(silent.why(), Output.EMPTY, Output.EMPTY);
    }

    /**
     * A failed check.
     *
     * @param isSilence whether it failed because no node answered
     */
    private record No(String why, boolean isSilence) {}

    private static Map<Target, String> why(Map<Target, No> refused) {
        Map<Target, String> why = new TreeMap<>();
        refused.forEach((target, no) -> why.put(target, no.why()));
        return why;
    }

    /** The nodes for which a check does not hold. */
    private Map<Target, No> check(
            Assignment assignment, CommandOrder order, String when, String line, Collection<Target> about) {
        Map<Target, No> refused = new TreeMap<>();
        if (!line.isEmpty() && !about.isEmpty()) {
            fanOut.over(about, target -> check(assignment, order, when, line, target))
                    .forEach((target, answer) -> answer.ifPresent(no -> refused.put(target, no)));
        }
        return refused;
    }

    private Optional<No> check(Assignment assignment, CommandOrder order, String when, String line, Target about) {
        String silence = "";
        for (Target place : order.pace().askedAbout(about)) {
            Command command = Command.read("check-" + when + "-" + about.node(), order.filled(line, about), CHECK);
            CommandResult result = assignment.runner().run(place, command);
            if (result instanceof Exited exited && exited.isAnswer()) {
                return exited.ok()
                        ? Optional.empty()
                        : Optional.of(
                                new No("'%s' says no (%s)".formatted(command.line(), Reading.why(result)), false));
            }
            silence = place.node() + ": " + Reading.why(result);
        }
        return Optional.of(new No("nobody could say whether '%s' holds (%s)".formatted(line, silence), true));
    }
}

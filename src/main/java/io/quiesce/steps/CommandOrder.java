package io.quiesce.steps;

import io.quiesce.basics.Durations;
import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.ConnectionLost;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.TimedOut;
import io.quiesce.command.FilledLine;
import io.quiesce.command.Output;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.Selection;
import io.quiesce.work.Assignment;
import io.quiesce.work.Failure;
import io.quiesce.work.StepRefused;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A parsed and validated command of a diagram, with the rules for judging its results. Pure.
 *
 * <p>A read holds a thread and a connection until it ends, so it gets ten minutes at the most. An act runs detached
 * while the step polls it, so it may take days.
 *
 * @param targets the nodes to run on; at least one, unless {@link #without} removed them all
 * @param line the command line, with placeholders
 * @param values the values of the placeholders
 * @param within the time limit, retries included
 * @param success the expected exit codes
 * @param raises whether any other result fails the step; if false, the result is only noted
 * @param acts whether the command changes something; such a command is detached and started only once
 * @param pace how many nodes run it at a time, and the checks before and after
 * @param answer the part of the result that is the answer
 * @param keepAs the name under which the answer is stored; empty to discard it
 */
record CommandOrder(
        List<Target> targets,
        String line,
        Map<String, List<String>> values,
        Duration within,
        Set<Integer> success,
        boolean raises,
        boolean acts,
        CommandPace pace,
        AnswerForm answer,
        String keepAs) {

    /** The placeholder for the name of the target node. */
    static final String EACH = "each";

    static final String STEP = "Run command on nodes";

    static final int LONGEST_LINE = 3900;
    static final Duration LONGEST_READ = Duration.ofMinutes(10);
    static final Duration LONGEST_ACT = Duration.ofDays(7);

    /** The longest that one call waits for an act before the step polls again. No thread is held for hours. */
    private static final Duration SLICE = Duration.ofMinutes(1);

    /** The minimum timeout. Lets the step fetch a result after the time limit, for example after a crash. */
    private static final Duration SHORTEST = Duration.ofSeconds(5);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final String ID = "run-command";
    static final String SKIPPING = "Whatever the command was for is not known to be so on these nodes.";

    /** The capacity of an engine variable, in characters. */
    private static final int LONGEST_ANSWER = 4000;

    private static final int MOST_OUTPUT = 2800;
    private static final int LEAST_OUTPUT = 200;

    CommandOrder {
        targets = List.copyOf(targets);
        values = Map.copyOf(values);
        success = Set.copyOf(success);
    }

    /**
     * Parses the inputs of the step.
     *
     * @param cluster the cluster that the run holds
     * @param node the name of the node that the run is about; empty if it is about the whole cluster
     * @param values the values of the placeholders, by name
     * @throws StepRefused if an input is missing or invalid; nothing is sent then
     */
    static CommandOrder of(
            Assignment assignment, Cluster cluster, Optional<String> node, Map<String, List<String>> values) {
        boolean acts = word(assignment.inputs().getOrDefault("acts", "no"), "acts", "yes", "no");
        String askedOn = assignment.inputs().getOrDefault("askOn", "");
        CommandOrder order = new CommandOrder(
                targets(assignment.inputs().getOrDefault("nodes", ""), cluster, node),
                line(assignment.inputs().getOrDefault("command", "")),
                values,
                within(assignment.inputs().getOrDefault("within", "PT1M"), longest(acts)),
                codes(assignment.inputs().getOrDefault("exitCodes", "0")),
                word(assignment.inputs().getOrDefault("onFailure", "raise"), "onFailure", "raise", "note"),
                acts,
                new CommandPace(
                        form(
                                "atOnce",
                                assignment.inputs().getOrDefault("atOnce", CommandPace.ALL),
                                CommandPace.PATTERN),
                        optional(assignment.inputs().getOrDefault("before", "")),
                        optional(assignment.inputs().getOrDefault("after", "")),
                        askedOn.isBlank() ? List.of() : targets(askedOn, cluster, node)),
                new AnswerForm(form(
                        "answer", assignment.inputs().getOrDefault("answer", AnswerForm.TEXT), AnswerForm.PATTERN)),
                assignment.inputs().getOrDefault("keepAs", "").strip());
        for (Target target : order.targets()) {
            order.filled(order.line(), target);
            order.filled(order.pace().before(), target);
            order.filled(order.pace().after(), target);
        }
        return order;
    }

    /**
     * Returns a copy without the nodes left out at the start of the run. An act may end up with no targets.
     *
     * @throws StepRefused if no node remains to answer a read or a check
     */
    CommandOrder without(LeaveOut leaveOut) {
        List<Target> left = left(targets, leaveOut);
        List<Target> asked = left(pace.askedOn(), leaveOut);
        if (left.isEmpty() && !acts || asked.isEmpty() && !pace.askedOn().isEmpty()) {
            throw refused("All nodes that could answer were left out when the run was started.");
        }
        CommandPace with = new CommandPace(pace.atOnce(), pace.before(), pace.after(), asked);
        return new CommandOrder(left, line, values, within, success, raises, acts, with, answer, keepAs);
    }

    private static List<Target> left(List<Target> targets, LeaveOut leaveOut) {
        return targets.stream().filter(target -> !leaveOut.has(target.node())).toList();
    }

    private static String form(String name, String given, String pattern) {
        String value = given.strip();
        if (!value.matches(pattern)) {
            throw refused("'%s' is '%s', expected %s.".formatted(name, value, pattern));
        }
        return value;
    }

    private static String optional(String line) {
        return line.isBlank() ? "" : line(line);
    }

    /** Fills in the placeholders of a line for one node. */
    String filled(String line, Target target) {
        Map<String, List<String>> here = new HashMap<>(values);
        here.put(EACH, List.of(target.node()));
        try {
            return FilledLine.of(line).with(here);
        } catch (IllegalArgumentException unusable) {
            throw refused("The command is '%s', and %s.".formatted(line, unusable.getMessage()));
        }
    }

    private static List<Target> targets(String nodes, Cluster cluster, Optional<String> node) {
        Selection selection = NodeSelector.select(nodes, cluster, node);
        if (selection instanceof Selection.Refused refused) {
            throw refused(refused.why());
        }
        return ((Selection.Selected) selection)
                .nodes().stream()
                        .map(selected -> new Target(cluster.name(), selected.name()))
                        .toList();
    }

    private static String line(String line) {
        if (line.isBlank()) {
            throw refused("No command is given.");
        }
        if (line.length() > LONGEST_LINE) {
            throw refused(
                    "The command has %d characters, expected %d at the most.".formatted(line.length(), LONGEST_LINE));
        }
        if (line.contains("\n") || line.contains("\r")) {
            throw refused("The command has several lines, expected one: '%s'.".formatted(line));
        }
        if (line.contains("${") || line.contains("#{")) {
            throw refused("The command holds '${' or '#{', which the engine would replace: '%s'.".formatted(line));
        }
        return line.strip();
    }

    /** How long a command may take. */
    static Duration longest(boolean acts) {
        return acts ? LONGEST_ACT : LONGEST_READ;
    }

    private static Duration within(String text, Duration longest) {
        withinFault(text, longest).ifPresent(why -> {
            throw refused(why + ".");
        });
        return Duration.parse(text);
    }

    /** Returns why a time limit is invalid, as a sentence without its full stop. */
    static Optional<String> withinFault(String text, Duration longest) {
        Duration within;
        try {
            within = Duration.parse(text);
        } catch (DateTimeParseException e) {
            return Optional.of("'within' is '%s', expected a duration such as PT1M".formatted(text));
        }
        return within.isNegative() || within.isZero() || within.compareTo(longest) > 0
                ? Optional.of("'within' is %s, expected more than nothing and %s at the most%s"
                        .formatted(
                                within, longest, longest.equals(LONGEST_READ) ? ", which is the most for a read" : ""))
                : Optional.empty();
    }

    private static Set<Integer> codes(String text) {
        if (!text.matches(RunCommand.EXIT_CODES)) {
            throw refused("'exitCodes' is '%s', expected numbers from 0 to 255 separated by commas.".formatted(text));
        }
        exitCodeFault(text).ifPresent(why -> {
            throw refused(why + ".");
        });
        return numbers(text).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns why a list of exit codes is invalid, as a sentence without its full stop. */
    static Optional<String> exitCodeFault(String text) {
        return numbers(text)
                .filter(code -> code > 255)
                .findFirst()
                .map("'exitCodes' has %d, and no exit code is above 255"::formatted);
    }

    private static Stream<Integer> numbers(String text) {
        return Arrays.stream(text.split(",")).map(String::strip).map(Integer::valueOf);
    }

    /** Returns true for {@code one} and false for {@code other}, and refuses any other word. */
    private static boolean word(String word, String input, String one, String other) {
        if (!word.equals(one) && !word.equals(other)) {
            throw refused("'%s' is '%s', expected %s or %s.".formatted(input, word, one, other));
        }
        return word.equals(one);
    }

    private static StepRefused refused(String why) {
        return new StepRefused(new Failure(STEP, "", "", "", "Nothing was sent. " + why, SKIPPING, List.of()));
    }

    /**
     * Builds the command for one node. An act has the same id in every round and after a crash, so it is started once
     * and then only polled.
     *
     * @param waited how much of the time limit is used up
     */
    Command command(Target target, Duration waited) {
        Duration left = within.minus(waited);
        Duration deadline = left.compareTo(SHORTEST) < 0 ? SHORTEST : left;
        return acts
                ? Command.act(ID, filled(line, target), deadline.compareTo(SLICE) < 0 ? deadline : SLICE)
                : Command.read(ID, filled(line, target), deadline);
    }

    /** Returns the nodes where the command did not end as expected, each with the reason. */
    Map<Target, String> bad(Map<Target, CommandResult> results) {
        Map<Target, String> bad = new TreeMap<>();
        results.forEach((target, result) -> {
            if (!(result instanceof Exited exited) || !success.contains(exited.code())) {
                bad.put(target, why(result));
            }
        });
        return bad;
    }

    private String why(CommandResult result) {
        return acts && result instanceof TimedOut
                ? "it has not ended within %s, and may go on".formatted(Durations.text(within))
                : Reading.why(result);
    }

    /** Whether mode {@code any} stops at this node: an act may have begun, or a read got an answer, even a no. */
    boolean isFinal(CommandResult result) {
        return acts
                ? !(result instanceof NotStarted)
                : result instanceof Exited exited && (success.contains(exited.code()) || exited.isAnswer());
    }

    /**
     * Extracts the values to store. Without {@code keepAs} it returns none, however long the answer is.
     *
     * @throws IllegalArgumentException if the answer is unreadable or too long; the message ends a sentence
     */
    List<String> kept(Exited exited) {
        if (keepAs.isEmpty()) {
            return List.of();
        }
        List<String> values = answer.of(exited).values();
        int length = String.join(" ", values).length();
        if (length > LONGEST_ANSWER) {
            throw new IllegalArgumentException(
                    "its answer has %d characters, expected %d at the most".formatted(length, LONGEST_ANSWER));
        }
        return values;
    }

    /** Whether another try may change the result: a node may come back, or an act may still be running. */
    boolean isOpen(Map<Target, CommandResult> results, Duration waited) {
        return waited.compareTo(within) < 0
                && results.values().stream()
                        .anyMatch(result -> result instanceof ConnectionLost
                                || acts && result instanceof TimedOut
                                || result instanceof NotStarted notStarted
                                        && notStarted.reason().mayPass());
    }

    /** Half of the time waited so far, within bounds. An hour of waiting adds about 120 transcript lines. */
    static Duration pause(Duration waited) {
        return Pauses.after(waited.multipliedBy(5), SHORTEST, LONGEST_PAUSE);
    }

    Failure failure(Map<Target, CommandResult> results) {
        Map<Target, String> bad = bad(results);
        int each = Math.max(LEAST_OUTPUT, MOST_OUTPUT / bad.size());
        String output = bad.keySet().stream()
                .map(target -> said(target, results, each))
                .filter(said -> !said.isEmpty())
                .collect(Collectors.joining("\n"));
        return Failures.onNodes(STEP, bad, line, output, SKIPPING);
    }

    private static String said(Target target, Map<Target, CommandResult> results, int longest) {
        CommandResult result = results.get(target);
        String said = result instanceof Exited exited
                ? text(exited.out(), exited.err())
                : result instanceof TimedOut timedOut
                        ? text(timedOut.out(), timedOut.err())
                        : result instanceof ConnectionLost lost ? text(lost.out(), lost.err()) : "";
        return said.isEmpty() ? "" : "%s:\n%s".formatted(target.node(), Excerpt.of(said, longest));
    }

    private static String text(Output out, Output err) {
        return (out.text().strip() + "\n" + err.text().strip()).strip();
    }
}

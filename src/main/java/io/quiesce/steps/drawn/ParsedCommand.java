package io.quiesce.steps.drawn;

import static io.quiesce.steps.support.StepFailureReason.INVALID_INPUT;
import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.CommandPace;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.SkippedHosts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A parsed and validated command of a diagram, with the rules for judging its results. Pure.
 *
 * <p>A read-only command holds a thread and a connection until it ends, so its maximum timeout is ten minutes. A change
 * runs detached while the step polls it, so it may take days.
 *
 * @param targets the nodes to run on; at least one, unless {@link #without} removed them all
 * @param line the command line, with placeholders for the {@code values}
 * @param hooks the line of each node, if {@code line} stands for a hook of the inventory
 * @param timeout the timeout, retries included
 * @param isChange whether the command changes something; such a command is detached and started only once
 * @param pace how many nodes run it at a time, and the checks before and after
 */
record ParsedCommand(
        List<Target> targets,
        String line,
        Map<String, List<String>> values,
        Map<String, String> hooks,
        Duration timeout,
        boolean isChange,
        CommandPace pace,
        ExpectedResult expected) {

    /** How long a node may take to answer the launch or a poll of a change. */
    private static final Duration SLICE = Duration.ofMinutes(1);

    /** The minimum timeout. Lets the step fetch a result after the time limit, for example after a crash. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration CHECK_DEADLINE = Duration.ofMinutes(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final String ID = "run-command";
    static final String SKIPPING = "The next steps run, although this one may not have taken effect on these nodes.";

    private static final int MAX_OUTPUT = 2800;
    private static final int MIN_OUTPUT = 200;

    public ParsedCommand {
        targets = List.copyOf(targets);
        values = Map.copyOf(values);
        hooks = Map.copyOf(hooks);
    }

    ParsedCommand withTimeoutOfAtLeast(Duration asked) {
        return asked.compareTo(timeout) > 0
                ? new ParsedCommand(targets, line, values, hooks, asked, isChange, pace, expected)
                : this;
    }

    ParsedCommand withTargets(List<Target> others) {
        return new ParsedCommand(others, line, values, hooks, timeout, isChange, pace, expected);
    }

    /** False if the command refers to an inventory hook, such as {@code reboot.before}, that this node lacks. */
    boolean hasLineFor(Target target) {
        return !RebootSettings.isHook(line) || hooks.containsKey(target.node());
    }

    /**
     * Returns a copy without the nodes left out at the start of the run. A change may end up with no targets.
     *
     * @throws StepRefusedException if no node remains to answer a read-only command or a check
     */
    ParsedCommand without(LeaveOut leaveOut) {
        List<Target> left = leaveOut.remainingTargets(targets);
        List<Target> asked = leaveOut.remainingTargets(pace.askedOn());
        if ((left.isEmpty() && !isChange) || (asked.isEmpty() && !pace.askedOn().isEmpty())) {
            throw refusal(NO_NODE_SELECTED, "All nodes that could answer were left out when the run was started.");
        }
        CommandPace remainingPace = new CommandPace(pace.atOnce(), pace.before(), pace.after(), asked);
        return new ParsedCommand(left, line, values, hooks, timeout, isChange, remainingPace, expected);
    }

    /** Returns a copy without the skipped hosts. They stay if an answer is needed and no other host could give it. */
    ParsedCommand withoutSkipped(Set<String> skipped) {
        boolean needsOne = pace.isAny() || expected.keepAs().isPresent();
        List<Target> left =
                needsOne ? SkippedHosts.candidates(skipped, targets) : SkippedHosts.without(skipped, targets);
        CommandPace remainingPace = new CommandPace(
                pace.atOnce(), pace.before(), pace.after(), SkippedHosts.candidates(skipped, pace.askedOn()));
        return new ParsedCommand(left, line, values, hooks, timeout, isChange, remainingPace, expected);
    }

    /** The command and its checks, as written. */
    List<String> lines() {
        return Stream.of(Optional.of(line), pace.before(), pace.after())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Fills in the placeholders of a line for one node. */
    String filled(String line, Target target) {
        if (RebootSettings.isHook(line)) {
            return hooks.getOrDefault(target.node(), line);
        }

        try {
            return FilledLine.of(line).forNode(target.node(), values);
        } catch (IllegalArgumentException unusable) {
            throw refusal(INVALID_INPUT, CommandInputs.lineFault(line, unusable));
        }
    }

    static StepRefusedException refusal(FailureReason reason, String why) {
        return new StepRefusedException(Failure.of(reason, Step.nameOf(RunCommand.class), "Nothing was sent. " + why)
                .withSkipMeaning(SKIPPING));
    }

    /**
     * Builds the command for one node. A change has the same id in every round and after a crash, so it is started once
     * and then only polled.
     *
     * @param waited how much of the timeout is used up
     */
    Command command(Target target, Duration waited) {
        Duration deadline = Collections.max(List.of(timeout.minus(waited), MIN_TIMEOUT));
        if (!isChange) {
            return Command.readOnly(ID, filled(line, target), deadline);
        }
        Command change = Command.change(ID, filled(line, target), Collections.min(List.of(deadline, SLICE)))
                .polled();
        boolean isParsed =
                expected.keepAs().isPresent() && !expected.answer().how().equals(AnswerFormat.CODE);
        return isParsed ? change : change.inHostLocale();
    }

    /** @param when {@code before} or {@code after} */
    Command check(String when, String checkLine, Target about) {
        return Command.readOnly("check-" + when + "-" + about.node(), filled(checkLine, about), CHECK_DEADLINE)
                .describedAs("Check " + about.node() + " " + when + " the command");
    }

    /** Returns the nodes where the command did not end as expected, each with the reason. */
    Map<Target, String> problems(Map<Target, CommandResult> results) {
        Map<Target, String> problems = new TreeMap<>();
        results.forEach((target, result) -> {
            if (!isExpected(result)) {
                problems.put(target, problem(result));
            }
        });
        return problems;
    }

    boolean isExpected(CommandResult result) {
        return result instanceof Exited exited && expected.exitCodes().contains(exited.code());
    }

    private String problem(CommandResult result) {
        return isChange && result instanceof TimedOut
                ? "it has not finished within %s, and may still be running".formatted(Durations.text(timeout))
                : Reading.endingText(result);
    }

    /**
     * Whether {@code atOnce=any} tries no further node: a change may have begun here, or a read-only command got an
     * answer, even a negative one.
     */
    boolean isFinal(CommandResult result) {
        return isChange
                ? !(result instanceof NotStarted)
                : isExpected(result) || (result instanceof Exited exited && exited.isAnswer());
    }

    /** Whether another round may give a different result: a node may come back, or a change may still be running. */
    boolean needsAnotherRound(Map<Target, CommandResult> results, Duration waited) {
        return waited.compareTo(timeout) < 0 && results.values().stream().anyMatch(this::mayChange);
    }

    private boolean mayChange(CommandResult result) {
        return result instanceof ConnectionLost
                || (isChange && result instanceof TimedOut)
                || (result instanceof NotStarted unsent && unsent.reason().isTransient());
    }

    /** Half of the time waited so far, within bounds. An hour of waiting adds about 120 transcript lines. */
    static Duration pause(Duration waited) {
        return Pauses.after(waited.multipliedBy(5), MIN_TIMEOUT, MAX_PAUSE);
    }

    /** Returns the failure for these results, with an excerpt of each failed node's output. */
    Failure failure(Map<Target, CommandResult> results) {
        Map<Target, String> problems = problems(results);
        int longest = Math.max(MIN_OUTPUT, MAX_OUTPUT / problems.size());
        Map<Target, String> excerpts = new TreeMap<>();
        results.forEach((target, result) -> {
            String output = output(result);
            if (problems.containsKey(target) && !output.isEmpty()) {
                excerpts.put(target, target.node() + ":\n" + Excerpt.truncate(output, longest));
            }
        });
        List<String> mayStillRun = results.entrySet().stream()
                .filter(result ->
                        isChange && !(result.getValue() instanceof NotStarted) && !HeldJobs.hasEnded(result.getValue()))
                .map(result -> result.getKey().node())
                .sorted()
                .toList();
        Target first = Collections.min(problems.keySet());
        return failureOn(Failures.reasonOf(Objects.requireNonNull(results.get(first))), problems)
                .withCommand(filled(line, first), String.join("\n", excerpts.values()))
                .withUnclear(mayStillRun);
    }

    Failure failureOn(FailureReason reason, Map<Target, String> problems) {
        return Failures.onNodes(reason, Step.nameOf(RunCommand.class), problems, SKIPPING)
                .withCommand(filled(line, Collections.min(problems.keySet())), "");
    }

    private static String output(CommandResult result) {
        if (result instanceof Exited exited) {
            return text(exited.out(), exited.err());
        }
        if (result instanceof TimedOut timedOut) {
            return text(timedOut.out(), timedOut.err());
        }
        return result instanceof ConnectionLost lost ? text(lost.out(), lost.err()) : "";
    }

    private static String text(Output out, Output err) {
        return (out.text().strip() + "\n" + err.text().strip()).strip();
    }
}

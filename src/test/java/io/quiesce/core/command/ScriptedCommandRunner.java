package io.quiesce.core.command;

import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Nodes that answer by rules and remember what they were asked.
 *
 * <pre>{@code
 * var nodes = new ScriptedCommandRunner()
 *         .when("virsh .*list.*").prints("12\n")
 *         .when("ovs-m1", "service nginx status").exits(3, "", "not running");
 * }</pre>
 *
 * <p>The rule added last that matches a line answers; a line that no rule matches is an error of the test. A change
 * whose id ran before is answered from memory, as a real node does. The probe that precedes each change gets an empty
 * answer and is not recorded, until a rule for {@code uname -n} exists.
 */
public final class ScriptedCommandRunner implements CommandRunner {

    private static final String JOB_DIRECTORY_TEST = "test -d .quiesce/";

    private static final String STILL_RUNS = "job=";
    private static final Pattern FIRST_WORDS = Pattern.compile("\\.\\*([\\w /=-]+)(?![?*{])");

    /** One call that reached a node. */
    public record Asked(Target target, Command command) {
        public String line() {
            return command.line();
        }
    }

    /** One call of {@link #stop} or {@link #forget}: the node and the id or its prefix. */
    public record Named(Target target, String id) {}

    private record Rule(
            Predicate<Target> node, Predicate<String> line, BiFunction<Target, Command, CommandResult> answer) {}

    private final Deque<Rule> rules = new ArrayDeque<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<Named> forgotten = new ArrayList<>();
    private final List<Named> stopped = new ArrayList<>();
    private final Map<Named, CommandResult> ended = new HashMap<>();
    private int leftAfterStop;
    private boolean hasIdentities;

    /** Starts a rule for command lines that fully match this pattern, on any node. */
    public Answer when(String line) {
        return new Answer(target -> true, line);
    }

    /** Starts a rule for command lines that fully match this pattern, on the named node. */
    public Answer when(String node, String line) {
        return new Answer(target -> target.node().equals(node), line);
    }

    /** A pattern that begins with {@code .*} backtracks through a whole script, so its first words are looked for first. */
    private static Predicate<String> matching(String pattern) {
        Predicate<String> whole = Pattern.compile(pattern, Pattern.DOTALL).asMatchPredicate();
        Matcher words = FIRST_WORDS.matcher(pattern);
        String required = words.lookingAt() && !pattern.contains("|") ? words.group(1) : "";
        return line -> line.contains(required) && whole.test(line);
    }

    /** The second half of a rule. */
    public final class Answer {
        private final Predicate<Target> node;
        private final String line;

        private Answer(Predicate<Target> node, String line) {
            this.node = node;
            this.line = line;
        }

        public ScriptedCommandRunner prints(String out) {
            return exits(0, out, "");
        }

        public ScriptedCommandRunner exits(int code, String out, String err) {
            return answers(new Exited(code, Output.of(out), Output.of(err)));
        }

        public ScriptedCommandRunner isNotStarted(Reason reason) {
            return answers(new NotStarted(reason, "scripted: " + reason));
        }

        public ScriptedCommandRunner losesTheLine() {
            return answers(new ConnectionLost("scripted: the line was cut", Output.EMPTY, Output.EMPTY));
        }

        /** Times out. A read-only command leaves no process behind; for a change that is unknown. */
        public ScriptedCommandRunner hangs() {
            return by((target, command) -> new TimedOut(
                    command.deadline(), Output.EMPTY, Output.EMPTY, command.kind() == Command.Kind.READ ? 0 : -1));
        }

        /** Returns these results in order, and then repeats the last one. */
        public ScriptedCommandRunner answers(CommandResult... results) {
            Deque<CommandResult> left = new ArrayDeque<>(Arrays.asList(results));
            return by((target, command) -> {
                synchronized (left) {
                    return left.size() > 1 ? left.removeFirst() : left.getFirst();
                }
            });
        }

        /** Answers with this function, which runs on the caller's thread and may block. */
        public ScriptedCommandRunner by(BiFunction<Target, Command, CommandResult> answer) {
            synchronized (ScriptedCommandRunner.this) {
                hasIdentities |= line.startsWith("uname -n");
                rules.addFirst(new Rule(node, matching(line), answer));
            }
            return ScriptedCommandRunner.this;
        }
    }

    /** Lets the probe that precedes each change go unanswered again, for the tests that share these nodes. */
    public synchronized void forgetIdentities() {
        hasIdentities = false;
    }

    /** How many processes {@link #stop} says are left. */
    public synchronized ScriptedCommandRunner leavesAfterStop(int processes) {
        leftAfterStop = processes;
        return this;
    }

    @Override
    public CommandResult run(Target target, Command command) {
        if (command.line().startsWith(STILL_RUNS)) {
            return stillRuns(
                    target, command.line().lines().findFirst().orElseThrow().substring(STILL_RUNS.length()));
        }
        Optional<CommandResult> refusal = refusalOfOtherMachine(target, command);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        boolean act = command.kind().isChange();
        Named name = new Named(target, command.id());
        Rule rule;
        synchronized (this) {
            CommandResult before = act ? ended.get(name) : null;
            if (before != null) {
                return before;
            }
            if (command.id().contains("which-machine") && !hasIdentities) {
                return new Exited(0, Output.EMPTY, Output.EMPTY);
            }
            if (command.line().startsWith(JOB_DIRECTORY_TEST)) {
                String id = command.line().substring(JOB_DIRECTORY_TEST.length());
                boolean arrived = asked.stream()
                        .anyMatch(one -> one.target().equals(target)
                                && one.command().id().equals(id));
                return new Exited(arrived ? 0 : 1, Output.EMPTY, Output.EMPTY);
            }
            asked.add(new Asked(target, command));
            rule = rules.stream()
                    .filter(r -> r.node().test(target) && r.line().test(command.line()))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(
                            "no rule answers %s on %s: %s".formatted(command.id(), target, command.line())));
        }
        CommandResult result = rule.answer().apply(target, command);
        if (act && result instanceof Exited) {
            synchronized (this) {
                ended.put(name, result);
            }
        }
        return result;
    }

    /** Does what the launch of a change does on a node, by the rule for {@code uname -n}. */
    public Optional<CommandResult> refusalOfOtherMachine(Target target, Command change) {
        ExpectedMachine meant = change.job().machine();
        Optional<Rule> identity;
        synchronized (this) {
            identity = rules.stream()
                    .filter(any -> hasIdentities
                            && !meant.equals(ExpectedMachine.ANY)
                            && !change.job().isLaunched())
                    .filter(rule -> rule.node().test(target) && rule.line().test("uname -n\n"))
                    .findFirst();
        }
        return identity.map(rule -> rule.answer().apply(target, change)).flatMap(answer -> {
            if (!(answer instanceof Exited exited)) {
                return Optional.of(answer);
            }
            List<String> found = exited.out().lines();
            List<String> wanted = List.of(meant.name(), meant.id(), meant.bootId());
            boolean isMeant = IntStream.range(0, wanted.size())
                    .allMatch(at -> wanted.get(at).isEmpty()
                            || (at < found.size() && wanted.get(at).equals(found.get(at))));
            return isMeant ? Optional.empty() : Optional.of(new NotStarted(Reason.WRONG_MACHINE, "another machine"));
        });
    }

    /** A change runs for as long as its rule lets it time out, unless it was stopped. */
    private CommandResult stillRuns(Target target, String quotedId) {
        String id = quotedId.replace("'", "");
        boolean isStopped =
                stopped().stream().anyMatch(stop -> stop.target().equals(target) && id.startsWith(stop.id()));
        CommandResult result = asked().stream()
                .filter(one -> !isStopped
                        && one.target().equals(target)
                        && one.command().id().equals(id))
                .findFirst()
                .map(one -> run(target, one.command()))
                .orElse(null);
        String end = result instanceof Exited exited ? "ended " + exited.code() : "ended";
        return new Exited(0, Output.of((result instanceof TimedOut ? "running" : end) + "\n"), Output.EMPTY);
    }

    @Override
    public synchronized void forget(Target target, String id) {
        forgotten.add(new Named(target, id));
        ended.remove(new Named(target, id));
    }

    @Override
    public synchronized CommandResult stop(Target target, String idPrefix) {
        if (idPrefix.isEmpty()) {
            throw new IllegalArgumentException("the prefix of what to stop is empty; that never means all");
        }
        stopped.add(new Named(target, idPrefix));
        ended.keySet()
                .removeIf(name -> name.target().equals(target) && name.id().startsWith(idPrefix));
        return new Exited(0, Output.of(leftAfterStop + "\n"), Output.EMPTY);
    }

    /** Everything that was sent, in order; a change that had ended before is not sent again. */
    public synchronized List<Asked> asked() {
        return List.copyOf(asked);
    }

    /** The lines that were sent, in order. */
    public synchronized List<String> lines() {
        return asked.stream().map(Asked::line).toList();
    }

    /** The lines that were sent to the node of this name, in order. */
    public synchronized List<String> lines(String node) {
        return asked.stream()
                .filter(a -> a.target().node().equals(node))
                .map(Asked::line)
                .toList();
    }

    public synchronized List<Named> forgotten() {
        return List.copyOf(forgotten);
    }

    public synchronized List<Named> stopped() {
        return List.copyOf(stopped);
    }
}

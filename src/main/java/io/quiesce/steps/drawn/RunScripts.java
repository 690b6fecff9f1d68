package io.quiesce.steps.drawn;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptCall;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.ScriptText;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the commands of a diagram in one round of a step, whether they name a script or not. Thread-safe. */
public final class RunScripts {

    /** The node that answered a script after others had not, and is asked first from then on. */
    private static final Memo<String> LAST_TO_ANSWER = new Memo<>("lastToAnswer", new TypeReference<>() {}, "");

    /** With this exit code a script says "not here, and I changed nothing". It is EX_UNAVAILABLE of sysexits.h. */
    static final int NOT_HERE = 69;

    private static final int MAX_TIMEOUTS = 2;

    private final Run run;
    private final ScriptFiles scripts;
    private final Supplier<Map<String, String>> environment;
    private final String stepName;

    /** Read from the database when the first script needs it. */
    private @Nullable Map<String, String> shared;

    RunScripts(Run run, ScriptFiles scripts, Supplier<Map<String, String>> environment, String stepName) {
        this.run = run;
        this.scripts = scripts;
        this.environment = environment;
        this.stepName = stepName;
    }

    /** Returns a runner that attaches the script to each command that begins with a script's name. */
    public CommandRunner runner() {
        return run.runner().sendingThrough(this::runWithScript);
    }

    /**
     * Asks one node after the other until one answers. A script goes first to the node that last answered a script of
     * this run. Its exit code 69 is no answer.
     *
     * @param line the command as it is drawn
     * @return the result of the node that answered, alone; else the results of all that were asked, in the order of asking
     */
    public Map<Target, CommandResult> firstAnswer(
            String line, List<Target> nodes, Function<Target, CommandResult> ask, Predicate<CommandResult> isAnswer) {
        boolean isScript = scripts.calledBy(line).isPresent();
        String preferred = isScript ? run.memory().get(LAST_TO_ANSWER) : "";
        List<Target> inOrder = nodes.stream()
                .sorted(Comparator.comparing(node -> !node.node().equals(preferred)))
                .toList();
        Map<Target, CommandResult> results = new LinkedHashMap<>();
        for (Target node : inOrder) {
            CommandResult result = unlessDeclined(line, ask.apply(node));
            if (!isDeclined(result) && isAnswer.test(result)) {
                if (isScript && !results.isEmpty()) {
                    run.memory().set(LAST_TO_ANSWER, node.node());
                }
                return Map.of(node, result);
            }
            results.put(node, result);
            // one host may hang, but after a second timeout it is the command that needs more time
            if (results.values().stream()
                            .filter(CommandResult.TimedOut.class::isInstance)
                            .count()
                    == MAX_TIMEOUTS) {
                break;
            }
        }
        return results;
    }

    /** Where one node answers for all, a script that exits 69 counts as never started. */
    CommandResult unlessDeclined(String line, CommandResult result) {
        return result instanceof Exited exited
                        && exited.code() == NOT_HERE
                        && scripts.calledBy(line).isPresent()
                ? new NotStarted(Reason.NOT_HERE, Reading.endingText(exited))
                : result;
    }

    static boolean isDeclined(CommandResult result) {
        return result instanceof NotStarted unsent && unsent.reason() == Reason.NOT_HERE;
    }

    private synchronized ScriptCall call(Script script, Target target) {
        if (shared == null) {
            shared = environment.get();
        }
        Map<String, String> variables = new HashMap<>(shared);
        variables.put(ScriptEnvironment.NODE, target.node());
        return new ScriptCall(script, variables);
    }

    private CommandResult runWithScript(Target target, Command command) {
        Command whole = scripts.calledBy(command.line())
                .map(script -> withTimeoutOf(script, command.withScript(call(script, target))))
                .orElse(command);
        boolean isUndescribed = whole.purpose().text().isEmpty();
        return run.runner().run(target, (isUndescribed ? whole.describedAs(stepName) : whole).fromUser());
    }

    /** Returns the timeout that the script of a line asks for; zero if there is none. */
    Duration timeoutOf(String line) {
        return scripts.calledBy(line).map(RunScripts::timeoutOf).orElse(Duration.ZERO);
    }

    private static Duration timeoutOf(Script script) {
        return new ScriptText(script.files().getOrDefault(script.name(), "")).timeout();
    }

    /** A read-only command gets as long as its script asks for, if that is longer. A change is polled, so its step keeps the time. */
    private Command withTimeoutOf(Script script, Command command) {
        Duration asked = run.runner().probeTimeouts().scale(timeoutOf(script));
        return !command.kind().isChange() && asked.compareTo(command.deadline()) > 0
                ? command.withDeadline(asked)
                : command;
    }
}

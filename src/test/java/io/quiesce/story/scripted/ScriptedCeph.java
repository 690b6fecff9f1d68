package io.quiesce.story.scripted;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Ceph hosts ce-1 to ce-4, and the application ledger on ce-c1. Each script succeeds unless the story says
 * otherwise. What the scripts do to a cluster is shown in the lab.
 */
public class ScriptedCeph extends ScriptedCluster {

    public static final List<String> SERVERS = List.of("ce-1", "ce-2", "ce-3", "ce-4");

    private static final String FOLDER = "scripts/ceph/";

    private final Map<String, CommandResult> answers = new HashMap<>();
    private final Map<String, Runnable> events = new HashMap<>();
    private final Map<String, Duration> deadlines = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    private Map<String, String> environment = Map.of();
    private Runnable duringPatch = () -> {};

    public ScriptedCeph(Clock clock) {
        this(clock, SERVERS);
    }

    protected ScriptedCeph(Clock clock, List<String> servers) {
        super("ceph", clock, Stream.concat(servers.stream(), Stream.of("ce-c1")).toArray(String[]::new));
        application("ledger", "ce-c1");
        on(FOLDER + ".*", (node, line) -> {
            lines.add(line.substring(FOLDER.length()));
            String script = line.substring(FOLDER.length(), line.indexOf(".py"));
            String arguments = line.substring(line.indexOf(".py") + ".py".length())
                    .replace("'", "")
                    .strip();
            return script(node, script, arguments.isEmpty() ? List.of() : List.of(arguments.split(" ")));
        });
    }

    /** @param script its name without folder and ending; with arguments, it stands for only that call */
    public synchronized void answer(String script, int exitCode, String output) {
        answers.put(script, new Exited(exitCode, Output.of(output + "\n"), Output.EMPTY));
    }

    public synchronized void timesOut(String script) {
        answers.put(script, new CommandResult.TimedOut(Duration.ofMinutes(1), Output.EMPTY, Output.EMPTY, 0));
    }

    /** Has something happen at each call of a script. */
    public synchronized void before(String script, Runnable event) {
        events.put(script, event);
    }

    /** The deadline of the script's latest call. */
    public synchronized Duration deadlineOf(String script) {
        return deadlines.get(FOLDER + script + ".py");
    }

    /** Each call of a script with its arguments, without the folder. */
    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    /** Like {@link #lines}, without the status checks, which each plan and each final check run too. */
    public List<String> linesWithoutStatus() {
        return lines().stream()
                .filter(line -> !line.matches("check-(quorum|data|flags|health|daemons)\\.py.*"))
                .toList();
    }

    /** The variables that the latest script got. */
    public synchronized Map<String, String> environment() {
        return environment;
    }

    public synchronized void fix(String script) {
        answers.remove(script);
    }

    public synchronized void duringPatch(Runnable event) {
        duringPatch = event;
    }

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        command.script().ifPresent(call -> environment = call.environment());
        command.script().ifPresent(call -> deadlines.put(call.script().name(), command.deadline()));
        CommandResult result = super.run(target, command);
        if (command.kind().isChange() && command.line().contains("install-updates")) {
            duringPatch.run();
        }
        return result;
    }

    /** Answers one call of a script on this node. */
    protected CommandResult script(String node, String script, List<String> arguments) {
        events.getOrDefault(script, () -> {}).run();
        CommandResult given = answers.getOrDefault(script + " " + String.join(" ", arguments), answers.get(script));
        if (given != null) {
            return given;
        }
        if (!script.matches("(check|list|may|wait)-.*")) {
            changed("run", script);
        }
        return prints(script.equals("restore") ? "{\"unrecorded\": \"\"}" : "OK");
    }
}

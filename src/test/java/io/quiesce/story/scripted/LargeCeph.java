package io.quiesce.story.scripted;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Runs Ceph's real scripts, each within its deadline, on the generated answers of {@code large_cluster.py}. */
public final class LargeCeph extends ScriptedCeph {

    public static final List<String> HOSTS =
            IntStream.rangeClosed(1, 42).mapToObj(number -> "ce-" + number).toList();

    private static final Path RESOURCES = Path.of("src/test/resources/ceph").toAbsolutePath();

    private final Path folder;
    private final List<String> timedOut = new ArrayList<>();
    private Command command;

    public LargeCeph(Clock clock, Path folder) {
        super(clock, HOSTS);
        this.folder = folder;
        List<String> install = List.of("/usr/bin/python3", "-B", RESOURCES + "/large_cluster.py");
        assertThat(execute(install, Map.of(), Duration.ofMinutes(1)))
                .isEqualTo(new CommandResult.Exited(0, Output.EMPTY, Output.EMPTY));
    }

    /** The scripts that have missed their deadline. */
    public synchronized List<String> timedOut() {
        return List.copyOf(timedOut);
    }

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        this.command = command;
        return super.run(target, command);
    }

    @Override
    protected CommandResult script(String node, String script, List<String> arguments) {
        CommandResult result = execute(
                List.of("sh", "-c", "exec python3 processes/" + command.line()), environment(), command.deadline());
        if (result instanceof CommandResult.TimedOut) {
            timedOut.add(script);
        }
        return result;
    }

    private CommandResult execute(List<String> words, Map<String, String> variables, Duration deadline) {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().putAll(variables);
        builder.environment().putAll(Map.of("PATH", folder.toString(), "ANSWERS", RESOURCES + "/answers"));
        try {
            saveBoots();
            Process process = builder.start();
            if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                return new CommandResult.TimedOut(deadline, Output.EMPTY, Output.EMPTY, 0);
            }
            return new CommandResult.Exited(
                    process.exitValue(), Output.of(Files.readString(out)), Output.of(Files.readString(err)));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(words.toString(), e);
        }
    }

    private void saveBoots() throws IOException {
        ObjectNode boots = JsonNodeFactory.instance.objectNode();
        HOSTS.forEach(host -> boots.put(host, isUp(host) ? bootId(host) : null));
        Files.writeString(folder.resolve("boots.json"), boots.toString());
    }
}

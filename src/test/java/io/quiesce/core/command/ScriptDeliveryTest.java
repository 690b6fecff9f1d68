package io.quiesce.core.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quiesce.support.Part;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a real shell does when the delivery goes wrong. {@link RealNodeContract} has the usual way. */
class ScriptDeliveryTest {

    @TempDir
    Path home;

    private static Command delivery(String node, String text) {
        Script script = new Script("scripts/go.sh", "", List.of("sh"), Map.of("scripts/go.sh", text));
        Command command = Command.readOnly("id", "scripts/go.sh", Duration.ofSeconds(30));
        return ScriptDelivery.plain(
                new Target("c", node), command.withScript(new ScriptCall(script, Map.of("A", "b"))));
    }

    private int run(Command command) throws IOException, InterruptedException {
        return run(command, home);
    }

    private int run(Command command, Path homeVariable) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command.line()).directory(home.toFile());
        builder.environment().put("HOME", homeVariable.toString());
        Process shell = builder.start();
        try (OutputStream in = shell.getOutputStream()) {
            in.write(command.input().getBytes(StandardCharsets.UTF_8));
        }
        return shell.waitFor();
    }

    private List<Path> folders() throws IOException {
        try (Stream<Path> folders = Files.list(home.resolve(Command.JOB_FOLDER))) {
            return folders.toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "printf", "export", "\n}"})
    void nothingRunsOfAnInputThatWasCut(String before) throws Exception {
        Command whole = delivery("n1", ": > ran");

        assertThat(run(whole.withInput(whole.input().substring(0, whole.input().indexOf(before)))))
                .isNotZero();
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void aScriptThatCannotBeWrittenGivesNoAnswer() throws Exception {
        Files.createFile(home.resolve(".quiesce"));

        assertThat(run(delivery("n1", "exit 0"))).isEqualTo(126);
    }

    @Tag(Part.SSH)
    @Test
    void aReadOnlyScriptOfRootNeedsNoDisk() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root") && Files.isWritable(Path.of("/run")));
        Files.createFile(home.resolve(".quiesce"));

        assertThat(run(delivery("n1", "printf %s \"$0\" > ran"), Path.of("/root")))
                .isZero();

        assertThat(Path.of(Files.readString(home.resolve("ran"))))
                .startsWithRaw(Path.of(ScriptDelivery.IN_MEMORY))
                .doesNotExist();
    }

    @Test
    void theNextScriptOfTheSameNodeRemovesWhatAKilledShellHasLeft() throws Exception {
        run(delivery("n1", "kill -KILL $PPID"));
        run(delivery("n2", "true"));
        assertThat(folders()).hasSize(1);

        run(delivery("n1", "true"));

        assertThat(folders()).isEmpty();
    }
}

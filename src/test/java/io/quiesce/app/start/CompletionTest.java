package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The Bash completion of the Debian package offers what the command line accepts. */
class CompletionTest {

    private static final Path SCRIPT = Path.of("src/deb/completion.bash").toAbsolutePath();

    @TempDir
    Path folder;

    @Test
    void offersEachCommandAndEachOption() throws Exception {
        CommandLine root = Commands.all(Console.ofProcess()).model();

        assertThat(offered("")).containsExactlyInAnyOrderElementsOf(Commands.names());
        for (CommandLine command : root.getSubcommands().values()) {
            assertOffered(command.getCommandName(), command);
        }
    }

    private void assertOffered(String path, CommandLine command) throws Exception {
        if (command.getSubcommands().isEmpty()) {
            assertThat(offered(path + " --"))
                    .as("options of %s in %s", path, SCRIPT)
                    .containsExactlyInAnyOrderElementsOf(command.getCommandSpec().optionsMap().keySet().stream()
                            .filter(name -> name.startsWith("--"))
                            .toList());
            return;
        }
        assertThat(offered(path + " "))
                .containsExactlyInAnyOrderElementsOf(command.getSubcommands().keySet());
        for (CommandLine sub : command.getSubcommands().values()) {
            assertOffered(path + " " + sub.getCommandName(), sub);
        }
    }

    @Test
    void completesAPrefixAndLeavesValuesToTheShell() throws Exception {
        assertThat(offered("fol")).containsExactly("follow");
        assertThat(offered("init pa")).containsExactly("pacemaker", "patroni");
        assertThat(offered("--inv")).containsExactly("--inventory");
        assertThat(offered("status --token-file ")).isEmpty();
    }

    /** Returns what Tab offers at the end of the line. */
    private List<String> offered(String line) throws IOException, InterruptedException {
        String script =
                ". \"$1\"; shift; COMP_WORDS=(quiesce \"$@\"); COMP_CWORD=$#; _quiesce; echo \"${COMPREPLY[*]}\"";
        Process bash = new ProcessBuilder(Stream.concat(
                                Stream.of("bash", "-c", script, "bash", SCRIPT.toString()),
                                Stream.of(line.split(" ", -1)))
                        .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String words = new String(bash.getInputStream().readAllBytes()).strip();
        assertThat(bash.waitFor()).as(words).isZero();
        return words.isEmpty() ? List.of() : List.of(words.split(" "));
    }
}

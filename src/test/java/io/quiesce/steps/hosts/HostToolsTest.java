package io.quiesce.steps.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.PretendedHost;
import io.quiesce.command.Sections;
import io.quiesce.command.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostToolsTest {

    @TempDir
    Path directory;

    private PretendedHost host() {
        PretendedHost host = new PretendedHost(directory);
        List.of("env", "setsid", "ps", "mkdir", "rm", "mv", "dd", "head", "wc", "sha256sum")
                .forEach(name -> host.program(name, ":"));
        return host;
    }

    private static List<String> lacks(PretendedHost host) {
        Command look = Command.read("look", HostTools.script(), Duration.ofSeconds(9));
        return HostTools.lacks(Sections.read("the look", (Exited) host.run(new Target("c", "n1"), look)));
    }

    @Test
    void aNodeWithAllOfItLacksNothing() {
        assertThat(lacks(host())).isEmpty();
    }

    @Test
    void namesTheProgramsThatAreNotThere() {
        assertThat(lacks(host().without("/bin/setsid").without("/bin/sha256sum")))
                .containsExactly("Programs are missing that every command needs: setsid, sha256sum. Install them.");
    }

    @Test
    void aPsThatKnowsNoSessionsIsNamedWithItsRemedy() {
        assertThat(lacks(host().program("ps", "echo 'ps: bad -o argument sid' >&2; exit 1")))
                .containsExactly(
                        "Its ps cannot list processes with their sessions and environment, as that of BusyBox cannot. Install procps, or put it first in PATH.");
    }

    @Test
    void aHomeDirectoryWithoutRoomIsNamedInTheWordsOfTheHost() {
        assertThat(lacks(host().program("dd", "echo 'No space left on device' >&2; exit 1")))
                .containsExactly(
                        "Nothing can be written into .quiesce in the home directory of the login, where commands keep their state: No space left on device. Make room there, or mount it writable.");
    }
}

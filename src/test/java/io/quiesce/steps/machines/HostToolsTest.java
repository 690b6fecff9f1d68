package io.quiesce.steps.machines;

import static io.quiesce.core.facts.Finding.blocks;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostToolsTest {

    @TempDir
    Path directory;

    private SimulatedHost host() {
        SimulatedHost host = new SimulatedHost(directory);
        List.of("env", "setsid", "ps", "mkdir", "rm", "mv", "dd", "head", "wc", "sha256sum")
                .forEach(name -> host.program(name, ":"));
        return host;
    }

    private static List<Finding> lacks(SimulatedHost host) {
        Command look = Command.readOnly("look", HostTools.script(), Duration.ofSeconds(9));
        return HostTools.lacks("n1", Sections.read("the look", (Exited) host.run(new Target("c", "n1"), look)));
    }

    @Test
    void aNodeWithAllOfItLacksNothing() {
        assertThat(lacks(host())).isEmpty();
    }

    @Test
    void namesTheProgramsThatAreNotThere() {
        assertThat(lacks(host().without("/bin/setsid").without("/bin/sha256sum")))
                .containsExactly(blocks("n1", HostCode.TOOLS_MISSING, List.of("setsid", "sha256sum")));
    }

    @Test
    void aPsThatKnowsNoSessionsIsNamedWithItsRemedy() {
        assertThat(lacks(host().program("ps", "echo 'ps: bad -o argument sid' >&2; exit 1")))
                .containsExactly(blocks("n1", HostCode.UNSUITABLE_PS));
    }

    @Test
    void aHomeDirectoryWithoutRoomIsNamedInTheWordsOfTheHost() {
        assertThat(lacks(host().program("dd", "echo 'No space left on device' >&2; exit 1")))
                .containsExactly(blocks("n1", HostCode.STATE_NOT_WRITABLE, "No space left on device"));
    }
}

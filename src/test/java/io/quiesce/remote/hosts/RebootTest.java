package io.quiesce.remote.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebootTest {

    private static final Target NODE = new Target("plain", "n1");

    private final ScriptedCommandRunner runner = new ScriptedCommandRunner();

    @ParameterizedTest
    @CsvSource({
        "running, true",
        "degraded, true",
        "N 2, true",
        "starting, false",
        "stopping, false",
        "maintenance, false",
        "unknown, false",
        "N S, false",
        "2 6, false",
        "'', false"
    })
    void aBootIsFinishedOnlyIfItsInitSystemSaysSo(String init, boolean isFinished) {
        runner.when(".*").prints("n1\n4711\nb1\n6.1.0-27\n" + init + "\nend of boot\n");

        Boot boot = Boot.read(NODE, runner).orElseThrow();

        assertThat(boot).isEqualTo(new Boot("n1", "4711", "b1", "6.1.0-27", init, List.of(), List.of(), Set.of()));
        assertThat(boot.isFinished()).isEqualTo(isFinished);
    }

    @Test
    void anAnswerThatTheShutdownCutsShortIsNotRead() {
        runner.when(".*").exits(143, "n1\n4711\nb", "");

        assertThat(Boot.read(NODE, runner).asOptional()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "77, false", "127, true", "143, false"})
    void neitherASignalNorAnotherBootIsARefusal(int code, boolean isRefusal) {
        assertThat(Reboot.isRefusal(new Exited(code, Output.EMPTY, Output.EMPTY)))
                .isEqualTo(isRefusal);
    }

    /** Otherwise a parallel branch would take the reboot for an unexpected one. */
    @Test
    void theRequestIsRecognisedAsAReboot() {
        assertThat(RebootCommands.takesNodeDown(Reboot.request("4711", "b1"))).isTrue();
    }
}

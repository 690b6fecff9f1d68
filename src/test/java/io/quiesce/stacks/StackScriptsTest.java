package io.quiesce.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the Python tests of the stacks in {@code processes/scripts}. */
class StackScriptsTest {

    @ParameterizedTest
    @ValueSource(strings = {"ceph", "pacemaker", "patroni"})
    void theScriptsDecideRightlyOnTheAnswersOfARealCluster(String stack) throws IOException, InterruptedException {
        Process python = new ProcessBuilder(
                        "python3", "-B", "-m", "unittest", "discover", "src/test/resources/" + stack)
                .redirectErrorStream(true)
                .start();

        String output = new String(python.getInputStream().readAllBytes(), UTF_8);

        assertThat(python.waitFor()).as(output).isZero();
        assertThat(output).containsPattern("Ran [1-9]\\d+ tests");
    }
}

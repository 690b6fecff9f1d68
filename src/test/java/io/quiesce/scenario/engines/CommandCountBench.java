package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the commands of the lab's Open vStorage shutdown, beside the release whose jar {@code -Drelease} names. The lab
 * runs at its normal pace, so the flush takes the same time for both.
 */
class CommandCountBench {

    private static final double MAX_RATIO = 0.7;

    @Test
    void aShutdownSendsFewerCommandsThanTheRelease(@TempDir Path release, @TempDir Path current) {
        assumeThat(System.getProperty("release")).as("-Drelease").isNotNull();

        double ratio = (double) commands("packagedJar", current) / commands("release", release);

        System.out.printf(Locale.ROOT, "ratio %.2f%n", ratio);
        assertThat(ratio).isLessThanOrEqualTo(MAX_RATIO);
    }

    private static long commands(String property, Path directory) {
        Path jar = Path.of(System.getProperty(property)).toAbsolutePath();
        List<String> settings = List.of("--server.port=0", "--spring.datasource.url=" + Forked.database(directory));
        try (Forked engine = Forked.jar(jar, directory, "engine", settings)) {
            Run run = Run.start(engine.awaitPort(), "open-vstorage-shutdown", ScenarioIT.SHUTDOWN);
            run.approve();
            await().atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(run::ended);
            assertThat(run.outcome()).isEqualTo("End_EnvironmentIsOff");
        }
        List<String> steps = Forked.jdbc(directory)
                .sql("select step from command order by no")
                .query(String.class)
                .list();
        System.out.printf(Locale.ROOT, "%n%s: %d commands%n", jar, steps.size());
        steps.stream()
                .distinct()
                .forEach(step -> System.out.printf(Locale.ROOT, "%5d %s%n", Collections.frequency(steps, step), step));
        return steps.size();
    }
}

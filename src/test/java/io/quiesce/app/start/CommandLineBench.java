package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures the commands that need no server, from the launch of the jar to its exit. The median of three counts. */
class CommandLineBench {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "2, 0, --version",
        "2, 0, --help",
        "2, 0, check --inventory inventory/sample.yml",
        "2, 1, inventory import src/test/resources/ansible/list.json --force --output OUTPUT",
        "5, 0, lint ."
    })
    void answersInTime(int seconds, int exitCode, String line) throws Exception {
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        String[] args = line.replace("OUTPUT", folder.resolve("inventory.yml").toString())
                .split(" ");
        List<Duration> times = new ArrayList<>();
        while (times.size() < 3) {
            PackagedJar.Call call = PackagedJar.call(Path.of("."), args);
            assertThat(call.exitCode()).as(call.output()).isEqualTo(exitCode);
            times.add(call.took());
        }
        Duration median = times.stream().sorted().toList().get(1);
        Duration limit = Duration.ofSeconds(seconds);
        System.out.printf("%s: %d ms at load %.1f%n", line, median.toMillis(), load);

        if (median.compareTo(limit) > 0) {
            assumeThat(load).as("the load; the limit is for two idle cores").isLessThan(2);
        }
        assertThat(median).isLessThanOrEqualTo(limit);
    }
}

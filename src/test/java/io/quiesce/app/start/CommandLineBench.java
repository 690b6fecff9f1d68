package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the commands that need no server with those of 1.2.0, whose jar {@code -Drelease} names. The two jars take
 * turns, and the medians count.
 */
class CommandLineBench {

    private static final int ROUNDS = 5;

    /** No command should get slower. The margin is for the noise of starting a JVM. */
    private static final double MAX_RATIO = 1.25;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "0, --version",
        "0, --help",
        "0, check --inventory inventory/sample.yml",
        "1, inventory import src/test/resources/ansible/list.json --force --output OUTPUT"
    })
    void answersAboutAsFastAsTheRelease(int exitCode, String line) throws Exception {
        assumeThat(System.getProperty("release")).as("-Drelease").isNotNull();
        String[] args = line.replace("OUTPUT", folder.resolve("inventory.yml").toString())
                .split(" ");
        double[] before = new double[ROUNDS];
        double[] now = new double[ROUNDS];

        for (int round = 0; round < ROUNDS; round++) {
            before[round] = seconds(Path.of(System.getProperty("release")), exitCode, args);
            now[round] = seconds(Path.of(System.getProperty("packagedJar")), exitCode, args);
        }

        double ratio = median(now) / median(before);
        System.out.printf(Locale.ROOT, "%-12s %6.2f s %6.2f s %5.2f%n", args[0], median(before), median(now), ratio);
        assertThat(ratio).isLessThanOrEqualTo(MAX_RATIO);
    }

    /** Each jar reads the files of its own clone. */
    private static double seconds(Path jar, int exitCode, String... args) throws IOException, InterruptedException {
        Path absolute = jar.toAbsolutePath();
        PackagedJar.Call call = PackagedJar.call(absolute, absolute.getParent().getParent(), args);
        assertThat(call.exitCode()).as(call.output()).isEqualTo(exitCode);
        return call.took().toMillis() / 1e3;
    }

    private static double median(double[] seconds) {
        return Arrays.stream(seconds).sorted().toArray()[ROUNDS / 2];
    }
}

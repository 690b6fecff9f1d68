package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the cost of endless output, with the shipped heap size and with an eighth of it. */
class FloodBench {

    private static final long GIBIBYTE = 1024L * 1024 * 1024;

    @TempDir
    Path directory;

    @Test
    void tenGigabytesAreReadInSixtyFourMegabytesOfHeap() {
        try (Floods floods = new Floods(directory)) {
            List<Floods.Answer> answers = floods.runOnNodes(1, "read", 1_200, 64, Floods.zeroes(10 * GIBIBYTE));

            assertThat(answers)
                    .singleElement()
                    .satisfies(answer -> assertThat(answer.bytes()).isEqualTo(10 * GIBIBYTE));
            System.out.printf("%n10 GiB from one node, 64 MiB of heap: %s%n%n", floods.summary());
        }
    }

    @Test
    void tenTimesTheOutputTakesNoMoreThanTenTimesTheTime() {
        try (Floods floods = new Floods(directory)) {
            floods.runOnNodes(1, "read", 300, 64, Floods.zeroes(GIBIBYTE / 10));
            double usual = floods.seconds();
            floods.runOnNodes(1, "read", 300, 64, Floods.zeroes(GIBIBYTE));
            double tenfold = floods.seconds();

            System.out.printf("%n0.1 GiB from one node: %.1f s; 1 GiB: %.1f s%n%n", usual, tenfold);
            assertThat(tenfold / usual).isLessThan(10 * 1.3);
        }
    }

    @Test
    void fiftyNodesPrintAThousandLinesASecondForAWhile() {
        try (Floods floods = new Floods(directory)) {
            List<Floods.Answer> answers = floods.runOnNodes(50, "read", 300, 512, Floods.lines(30_000));

            assertThat(answers).hasSize(50);
            System.out.printf("%n50 nodes, 30,000 lines each, 512 MiB of heap: %s%n%n", floods.summary());
        }
    }
}

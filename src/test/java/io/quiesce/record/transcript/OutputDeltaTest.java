package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutputDeltaTest {

    private static final String VOLUMES = volumes("left: 4096");

    private static String volumes(String ofTheThird) {
        return IntStream.rangeClosed(1, 40)
                .mapToObj(volume -> "volume %d of vp1, %s%n".formatted(volume, volume == 3 ? ofTheThird : "done"))
                .collect(Collectors.joining());
    }

    @Test
    void saysWhichLinesOfWhichCommandAreLeftOut() {
        assertThat(OutputDelta.shortened(volumes("left: 17"), VOLUMES, 4711)).contains("""
                        … lines 1 to 2 as in command no. 4711
                        volume 3 of vp1, left: 17
                        … lines 4 to 41 as in command no. 4711""");
    }

    @Test
    void keepsAnAnswerWholeThatDiffersMuch() {
        assertThat(OutputDelta.shortened("something else\n", VOLUMES, 4711)).isEmpty();
    }

    @Test
    void keepsAnAnswerWholeThatCouldNotBeRestored() {
        assertThat(OutputDelta.shortened(VOLUMES + "… lines 1 to 9 as in command no. 7\n", VOLUMES, 4711))
                .as("a host that prints a line of ours")
                .isEmpty();
    }

    @Test
    void theDifferingLinesExcludeReferencesToEarlierOutput() {
        String shortened =
                OutputDelta.shortened(volumes("left: 17"), VOLUMES, 4711).orElseThrow();

        assertThat(OutputDelta.differing(shortened)).isEqualTo("volume 3 of vp1, left: 17");
    }

    /** Lines are added, removed, reordered and duplicated. The last line may lack its newline. */
    @Test
    void everyAnswerCanBeMadeWholeAgain() {
        Random random = new Random(20261220);
        int shortened = 0;
        for (int turn = 0; turn < 500; turn++) {
            List<String> lines = new ArrayList<>(VOLUMES.lines().toList());
            for (int change = random.nextInt(6); change > 0; change--) {
                int at = random.nextInt(lines.size());
                switch (random.nextInt(4)) {
                    case 0 -> lines.remove(at);
                    case 1 -> lines.add(at, "new " + turn);
                    case 2 -> lines.add(at, lines.get(random.nextInt(lines.size())));
                    default -> Collections.swap(lines, at, random.nextInt(lines.size()));
                }
            }
            String answer = String.join("\n", lines) + (random.nextBoolean() ? "\n" : "");
            for (String kept :
                    OutputDelta.shortened(answer, VOLUMES, 7).stream().toList()) {
                shortened++;
                assertThat(OutputDelta.restore(kept, VOLUMES)).isEqualTo(answer);
            }
        }
        assertThat(shortened).isGreaterThan(100);
    }
}

package io.quiesce.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Adds lines to a program's output that carry no fact. A failure names its seed; {@code -Dnoise.seeds} tries more. */
public final class Noise {

    /** Blank lines, comments and separators, which may stand anywhere. */
    public static final List<String> FILLERS = List.of("", "   ", "#", "# a comment", "--------", "==== ====");

    /** What a wrapper script or the loader prints before the program starts. */
    public static final List<String> BANNERS = List.of(
            "*** Authorised use only ***",
            "sh: warning: setlocale: LC_ALL: cannot change locale (en_US.UTF-8)",
            "ERROR: ld.so: object 'libaudit.so' from /etc/ld.so.preload cannot be preloaded: ignored.");

    public static final int SEEDS = Integer.getInteger("noise.seeds", 100);

    private Noise() {}

    /** Returns the text with one to four of the fillers anywhere, and up to two of the banners in front. */
    public static String add(String text, Random random, List<String> fillers, List<String> banners) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            lines.add(random.nextInt(lines.size() + 1), fillers.get(random.nextInt(fillers.size())));
        }
        for (int left = banners.isEmpty() ? 0 : random.nextInt(3); left > 0; left--) {
            lines.add(0, banners.get(random.nextInt(banners.size())));
        }
        return String.join("\n", lines) + "\n";
    }

    /** Asserts that the parser reads the same with and without {@link #FILLERS} and {@link #BANNERS}. */
    public static void assertIgnored(String text, Function<String, ?> parser) {
        assertIgnored(text, FILLERS, BANNERS, parser);
    }

    public static void assertIgnored(
            String text, List<String> fillers, List<String> banners, Function<String, ?> parser) {
        Object expected = parser.apply(text);
        for (int seed = 0; seed < SEEDS; seed++) {
            String noisy = add(text, new Random(seed), fillers, banners);
            try {
                Object read = parser.apply(noisy);
                assertThat(read).isEqualTo(expected);
            } catch (RuntimeException | AssertionError wrong) {
                throw new AssertionError("seed %d, of this text:%n%s".formatted(seed, noisy), wrong);
            }
        }
    }
}

package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Output;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PreambleTest {

    private static StreamTally tallied(String... chunks) {
        List<InputStream> streams = Stream.of(chunks)
                .<InputStream>map(chunk -> new ByteArrayInputStream(chunk.getBytes(StandardCharsets.UTF_8)))
                .toList();
        StreamTally tally = new StreamTally(
                new SequenceInputStream(Collections.enumeration(streams)),
                1000,
                new OutputBudget(0),
                Scripts.START_MARKER,
                () -> {});
        tally.run();
        return tally;
    }

    @Test
    void textBeforeTheMarkerIsStrippedFromTheOutput() {
        assertThat(tallied("Welcome\nquiesce begins\nup\n").output()).isEqualTo(Output.of("up\n"));
        assertThat(tallied("Welcome", "quiesce begins\n").output()).isEqualTo(Output.EMPTY);
        assertThat(tallied("quiesce begins\nquiesce begins\n").output()).isEqualTo(Output.of("quiesce begins\n"));
    }

    @Test
    void findsAMarkerThatIsSplitAcrossReads() {
        String all = "Grüße\nquiesce begins\nup\n";
        for (int cut = 0; cut <= all.length(); cut++) {
            assertThat(tallied(all.substring(0, cut), all.substring(cut)).output())
                    .isEqualTo(Output.of("up\n"));
        }
        assertThat(tallied(all.split("")).output()).isEqualTo(Output.of("up\n"));
    }

    @Test
    void findsTheMarkerAfterALongPreamble() {
        String[] lines = new String[50_000];
        Arrays.fill(lines, "a message of the day\n");
        lines[lines.length - 1] = "quiesce begins\nup\n";

        assertThat(tallied(lines).output()).isEqualTo(Output.of("up\n"));
    }

    @Test
    void keepsThePreambleIfTheMarkerNeverComes() {
        assertThat(tallied("This account is not available.\n").textWithoutMarker())
                .contains("This account is not available.\n");
        assertThat(tallied("quiesce begins\n").textWithoutMarker()).isEmpty();
    }
}

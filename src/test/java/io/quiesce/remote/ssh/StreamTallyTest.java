package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Output;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StreamTallyTest {

    private static Output tallied(String text, int cap) {
        StreamTally tally = new StreamTally(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                cap,
                new OutputBudget(0),
                null,
                () -> {});
        tally.run();
        assertThat(tally.ended()).isTrue();
        return tally.output();
    }

    @Test
    void keepsAllThatFits() {
        assertThat(tallied("abc", 3)).isEqualTo(Output.of("abc"));
        assertThat(tallied("", 3)).isEqualTo(Output.EMPTY);
    }

    @Test
    void keepsTheBeginningAndMeasuresAll() {
        assertThat(tallied("abcdef", 3))
                .isEqualTo(new Output("abc", 6, Output.of("abcdef").sha256(), true));
    }

    @Test
    void leavesOutACharacterThatTheCapCuts() {
        assertThat(tallied("aü", 2).text()).isEqualTo("a");
        assertThat(tallied("ü✓", 4).text()).isEqualTo("ü");
        assertThat(tallied("ü✓b", 5).text()).isEqualTo("ü✓");
        assertThat(tallied("😀b", 3).text()).isEmpty();
    }

    @Test
    void keepsALongTextInItsOrder() {
        String text = IntStream.range(0, 100_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));

        assertThat(tallied(text, 1 << 20)).isEqualTo(Output.of(text));
    }

    /** Otherwise the caller would wait until the deadline. */
    @Test
    void endsWhenItsThreadRunsOutOfMemory() {
        InputStream full = new InputStream() {
            @Override
            public int read() {
                throw new OutOfMemoryError("no memory");
            }
        };
        StreamTally tally = new StreamTally(full, 3, new OutputBudget(0), null, () -> {});

        assertThatThrownBy(tally::run).isInstanceOf(OutOfMemoryError.class);

        assertThat(tally.ended()).isTrue();
        assertThat(tally.failure()).hasMessageContaining("no memory");
    }

    private static StreamTally read(int bytes, OutputBudget room) {
        StreamTally tally = new StreamTally(new ByteArrayInputStream(new byte[bytes]), 16 << 20, room, null, () -> {});
        tally.run();
        return tally;
    }

    @Test
    void keepsALongAnswerWholeWhereThereIsRoom() {
        assertThat(read(5 << 20, new OutputBudget(16 << 20)).output().truncated())
                .isFalse();
    }

    @Test
    void takesAQuarterOfTheRoomAtMost() {
        Output output = read(5 << 20, new OutputBudget(4 << 20)).output();

        assertThat(output.text().length()).isEqualTo(StreamTally.OWN_BYTES + (1 << 20));
        assertThat(output.truncated()).isTrue();
    }

    /** Hosts that print without end must not fill the heap. */
    @Test
    void keepsOnlyItsOwnBytesWhileOthersFillTheRoom() {
        OutputBudget room = new OutputBudget(4 << 20);
        fill(room);

        Output output = read(2 << 20, room).output();

        assertThat(output.text().length()).isEqualTo(StreamTally.OWN_BYTES);
        assertThat(output.truncated()).isTrue();
    }

    @Test
    void takesTheRoomThatAnotherHasReleased() {
        OutputBudget room = new OutputBudget(4 << 20);
        fill(room).get(0).release();

        assertThat(read(2 << 20, room).output().truncated()).isFalse();
    }

    private static List<StreamTally> fill(OutputBudget room) {
        return IntStream.range(0, 4).mapToObj(i -> read(3 << 20, room)).toList();
    }
}

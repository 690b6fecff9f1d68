package io.quiesce.steps.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NeighboursTest {

    private static List<String> hosts(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> "h" + number).toList();
    }

    @Test
    void aSmallClusterIsAskedWhole() {
        assertThat(new Neighbours(hosts(4), Set.of(), Set.of()).around(List.of("h2", "h3")))
                .containsExactly("h1", "h4");
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void eightAreAskedWhateverTheSize(int size) {
        Neighbours neighbours = new Neighbours(hosts(size), Set.copyOf(hosts(9)), Set.of("h10", "h18", "h20"));

        assertThat(neighbours.around(List.of("h10")))
                .containsExactly("h9", "h8", "h7", "h11", "h18", "h20", "h6", "h5");
    }

    @Test
    void aHostThatIsDoneComesBeforeThoseThatWereSkippedSince() {
        Neighbours neighbours = new Neighbours(hosts(200), Set.of("h1"), Set.of());

        assertThat(neighbours.around(List.of("h100"))).startsWith("h1", "h99");
        assertThat(neighbours.doneBefore(List.of("h100"))).containsExactly("h1");
    }

    @Test
    void aRequeuedHostLooksBackAtThoseBehindIt() {
        Neighbours neighbours = new Neighbours(hosts(200), Set.of("h1", "h50", "h51"), Set.of());

        assertThat(neighbours.doneBefore(List.of("h2"))).containsExactly("h51", "h50", "h1");
    }

    @Test
    void aHostThatGoesAgainDoesNotVouchForItself() {
        assertThat(new Neighbours(hosts(2), Set.of("h1", "h2"), Set.of()).around(List.of("h2")))
                .containsExactly("h1");
    }
}

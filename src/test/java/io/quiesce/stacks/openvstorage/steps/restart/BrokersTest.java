package io.quiesce.stacks.openvstorage.steps.restart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokersTest {

    private static final List<String> MASTERS = List.of("m3", "m2", "m1");

    @Test
    void aMasterThatStaysOffHasNoBroker() {
        assertThat(Brokers.expected(MASTERS, Set.of("m2", "e1"))).containsExactly("m3", "m1");
    }

    /** A person has skipped every master. */
    @Test
    void noBrokerAtAllIsNeverWell() {
        assertThat(Brokers.expected(MASTERS, Set.copyOf(MASTERS))).isEqualTo(MASTERS);
    }
}

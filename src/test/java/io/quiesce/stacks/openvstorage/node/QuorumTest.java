package io.quiesce.stacks.openvstorage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {

    @ParameterizedTest
    @CsvSource({
        "1, 1, true",
        "1, 0, false",
        "2, 2, true",
        "2, 1, false",
        "3, 3, true",
        "3, 2, true",
        "3, 1, false",
        "4, 3, true",
        "4, 2, false",
        "5, 3, true",
        "5, 2, false"
    })
    void holdsWithStrictlyMoreThanHalf(int members, int healthy, boolean holds) {
        assertThat(new Quorum(members, healthy).holds()).isEqualTo(holds);
    }

    @Test
    void refusesNonsense() {
        assertThatThrownBy(() -> new Quorum(0, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Quorum(3, -1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Quorum(3, 4)).hasMessageContaining("4 healthy of 3");
    }
}

package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.support.StoreFixture;
import org.junit.jupiter.api.Test;

class EngineRowsTest extends StoreFixture {

    @Test
    void aNewIncarnationLocksOutTheOldOne() {
        EngineRows rows = new EngineRows(jdbc);
        rows.register("one", "old", "here");
        rows.register("one", "new", "there");
        rows.deregister("one", "old");

        assertThat(rows.beat("one", "old")).isFalse();
        assertThat(rows.find("one").stream())
                .extracting(EngineRows.SignOfLife::incarnation, EngineRows.SignOfLife::place)
                .containsExactly(tuple("new", "there"));
    }
}

package io.quiesce.record.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

class SealRowsTest extends StoreFixture {

    @Test
    void countsTheEventsAfterANumber() {
        insert("audit_event", "text", "first");
        insert("audit_event", "text", "second");

        assertThat(new SealRows(jdbc).countAfter(1, 5)).isEqualTo(1);
    }

    @Test
    void anEmptyChainHasNoContents() {
        assertThat(new SealRows(jdbc).contents()).isEqualTo(new SealRows.Contents(0, List.of()));
    }
}

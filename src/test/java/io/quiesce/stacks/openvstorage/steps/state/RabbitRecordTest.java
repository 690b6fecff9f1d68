package io.quiesce.stacks.openvstorage.steps.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.Repair.Verb;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RabbitRecordTest {

    private static final Instant EARLY = Instant.parse("2026-03-14T03:00:00Z");
    private static final Instant LATE = Instant.parse("2026-03-14T04:00:00Z");
    private static final Repair START = new Repair(new Target("ovs", "m1"), Verb.START, "rabbitmq-server");

    @Test
    void beginsOnce() {
        assertThat(RabbitRecord.EMPTY.begunAt(EARLY).begunAt(LATE).since()).contains(EARLY);
    }

    @Test
    void itIsQuietSinceTheLastStart() {
        RabbitRecord record = RabbitRecord.EMPTY.begunAt(EARLY);
        assertThat(record.quietTime(LATE)).isEqualTo(Duration.ofHours(1));

        assertThat(record.withTried(List.of(START), LATE).quietTime(LATE)).isZero();
    }

    @Test
    void aTriedRepairIsNoLongerDue() {
        RabbitRecord record =
                RabbitRecord.EMPTY.afterCheck(List.of(START), "m3").withTried(List.of(START), EARLY);

        assertThat(record.due()).isEmpty();
        assertThat(record.tried()).containsExactly(START);
        assertThat(record.withTried(List.of(START), LATE).tried()).containsExactly(START, START);
    }

    @Test
    void forgetsWhatWasTriedWhenAPersonHadASay() {
        RabbitRecord record = RabbitRecord.EMPTY
                .begunAt(EARLY)
                .withTried(List.of(START), EARLY)
                .resetAt(LATE);

        assertThat(record.tried()).isEmpty();
        assertThat(record.quietTime(LATE)).isZero();
    }

    @Test
    void survivesJson() {

        RabbitRecord record =
                RabbitRecord.EMPTY.withTried(List.of(START), EARLY).afterCheck(List.of(START), "m3");

        assertThat(Json.read("the record", Json.write(record), RabbitRecord.class))
                .isEqualTo(record);
    }
}

package io.quiesce.automation.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Readiness;
import io.quiesce.support.StoreFixture;
import org.junit.jupiter.api.Test;

class ReadinessTableTest extends StoreFixture {

    @Test
    void aBlockedRunKeepsTheLastTimeOfReadiness() {
        Readinesses rows = new Readinesses(jdbc);
        Subject subject = new Subject("east", "reboot", "n1");
        rows.keep(subject, true, Readiness.Answer.READY, "", "first", NOW);
        rows.keep(subject, true, Readiness.Answer.BLOCKED, "down", "second", at(1));

        assertThat(rows.of("east"))
                .containsExactly(new Readiness(
                        "east", "reboot", "n1", Readiness.Answer.BLOCKED, "down", "second", at(1), NOW, null));
        assertThat(rows.subjects(true)).containsExactly(subject);
        rows.remove(subject);
        assertThat(rows.all()).isEmpty();
    }
}

package io.quiesce.automation.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Readiness;
import io.quiesce.support.StoreFixture;
import org.junit.jupiter.api.Test;

class ReadinessTableTest extends StoreFixture {

    @Test
    void aBlockedRunKeepsTheLastTimeOfReadiness() {
        Readinesses rows = new Readinesses(jdbc);
        ScheduleKey scheduleKey = new ScheduleKey("east", "reboot", "n1");
        rows.save(scheduleKey, true, Readiness.Answer.READY, "", "first", NOW);
        rows.save(scheduleKey, true, Readiness.Answer.BLOCKED, "down", "second", at(1));

        assertThat(rows.findByCluster("east"))
                .containsExactly(new Readiness(
                        "east", "reboot", "n1", Readiness.Answer.BLOCKED, "down", "second", at(1), NOW, null));
        assertThat(rows.findSubjects(true)).containsExactly(scheduleKey);
        rows.remove(scheduleKey);
        assertThat(rows.findAll()).isEmpty();
    }
}

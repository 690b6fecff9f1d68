package io.quiesce.automation.silences;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import org.junit.jupiter.api.Test;

class SilenceRowsTest extends StoreFixture {

    private final SilenceRows rows = new SilenceRows(jdbc);

    @Test
    void aSilencePassesFromRunToRun() {
        assertThat(rows.assign("east", "n1", "first", NOW)).isTrue();
        assertThat(rows.assign("east", "n1", "second", NOW)).isTrue();
        Silence read = rows.findAll().get(0);
        assertThat(rows.claim(read)).isTrue();
        rows.save(read, "third", "s1", at(9), true);

        assertThat(rows.findAll()).containsExactly(new Silence("east", "n1", "third", "s1", at(9), true, 2));
        assertThat(rows.noteFailure("third")).isTrue();

        rows.remove(rows.findAll().get(0));
        assertThat(rows.findAll()).isEmpty();
    }

    @Test
    void aRunWithAQuestionWaits() {
        createEngineTables();
        openTask();

        assertThat(rows.findWaitingRuns()).containsExactly("run");
    }
}

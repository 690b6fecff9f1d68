package io.quiesce.automation.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

class CountQueriesTest extends StoreFixture {

    @Test
    void countsRunsQuestionsAndDrains() {
        createEngineTables();
        openTask();
        insert("run", "state, kind, place", "running", "MAINTENANCE", "east/n1");
        insert("work", "state", "RUNNING");
        insert("lease", "cluster", "west");
        insert("sample", "remaining", 7);

        assertThat(new CountQueries(jdbc, transactions, clock).countNow())
                .isEqualTo(new Counts(
                        NOW,
                        List.of(new RunCount("runbook", "east", 1)),
                        1,
                        0,
                        List.of(new QuestionCount("operator", 1, at(-5))),
                        List.of(new DrainCount("west", "unit", 7))));
    }
}

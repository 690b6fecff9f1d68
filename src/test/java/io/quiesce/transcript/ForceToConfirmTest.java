package io.quiesce.transcript;

import static io.quiesce.transcript.TestRows.emptyDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class ForceToConfirmTest {

    private final DataSource database = emptyDatabase();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final ForceToConfirm force = new ForceToConfirm(jdbc);

    @Test
    void keepsTheLatestRequestForForceUntilItIsCleared() {
        TestRows.migrate(database, "latest");

        force.ask("run", new ForcefulDecision("olga", "{\"choice\":\"destroy\"}"));
        force.ask("run", new ForcefulDecision("bert", "{\"choice\":\"proceed\"}"));

        assertThat(force.of("run")).contains(new ForcefulDecision("bert", "{\"choice\":\"proceed\"}"));
        assertThat(force.of("other")).isEmpty();
        force.clear("run");
        assertThat(force.of("run")).isEmpty();
    }

    /** An upgrade must not stop a run that waits at its confirmation. */
    @Test
    void isTheLastDecisionOfARunThatAnEarlierReleaseLeftWaiting() {
        TestRows.migrate(database, "13");
        decided("waits", "Task_ApprovePlan", "arno");
        decided("waits", "Task_DecideLongDrain", "olga");
        lease("waits", "c1");
        decided("confirmed", "Task_DecideLongDrain", "olga");
        decided("confirmed", "Task_ConfirmForce", "bert");
        lease("confirmed", "c2");
        decided("over", "Task_DecideLongDrain", "olga");

        TestRows.migrate(database, "latest");

        assertThat(force.of("waits")).contains(new ForcefulDecision("olga", ""));
        assertThat(force.of("confirmed")).isEmpty();
        assertThat(force.of("over")).isEmpty();
    }

    private void decided(String run, String task, String person) {
        jdbc.sql("insert into decision (root_id, task_id, task, person, decided_at, choice, comment_text, shown)"
                        + " values (?, 't', ?, ?, current_timestamp, 'x', '', '{}')")
                .params(run, task, person)
                .update();
    }

    private void lease(String run, String cluster) {
        jdbc.sql("insert into lease (cluster, root_id, runbook, person, reason, settings, taken_at, state)"
                        + " values (?, ?, 'r', 'p', '', '', current_timestamp, 'HELD')")
                .params(cluster, run)
                .update();
    }
}

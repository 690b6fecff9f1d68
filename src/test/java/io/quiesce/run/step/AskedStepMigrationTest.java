package io.quiesce.run.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class AskedStepMigrationTest {

    DataSource database() {
        return TestRows.emptyDatabase();
    }

    @Test
    void aQuestionThatIsOpenDuringTheUpgradeStillConfirmsTheMove() {
        DataSource database = database();
        JdbcClient jdbc = JdbcClient.create(database);
        TestRows.migrate(database, "76");
        insert(jdbc, "a", "application", "asked at Task_Start of run-1");
        insert(jdbc, "b", "application", "asked at Task_Start of another run");
        insert(jdbc, "c", "application", "only copy");
        insert(jdbc, "d", "drawn", "asked at Task_Start of run-1");

        TestRows.migrate(database, "77");

        assertThat(TestRows.texts(jdbc, "select detail || '/' || asked_step from open_change order by node"))
                .containsExactly("in doubt/Task_Start", "in doubt/", "only copy/", "asked at Task_Start of run-1/");
    }

    private static void insert(JdbcClient jdbc, String node, String kind, String detail) {
        jdbc.sql("""
                        insert into open_change (root_id, cluster, node, kind, name, phrase, detail, remedy, remedy_node, opened_at)
                        values ('run-1', 'east', ?, ?, 'ledger', '', ?, '', '', current_timestamp)""").params(node, kind, detail).update();
    }
}

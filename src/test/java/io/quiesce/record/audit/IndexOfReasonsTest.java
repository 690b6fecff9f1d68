package io.quiesce.record.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import java.time.Clock;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class IndexOfReasonsTest {

    private static final String SEARCH =
            "select run_id from audit_event where kind = 'run-started' and comment_text ilike '%chg-7%' order by kind desc, no desc";

    @Test
    void h2FindsAStoredReasonInTheIndex() {
        DataSource database = TestRows.emptyDatabase();
        TestRows.migrate(database, "69");
        JdbcClient jdbc = JdbcClient.create(database);
        AuditInMemory.log(database, Clock.systemUTC())
                .record(AuditEvent.of(AuditKind.RUN_STARTED, "olga", "start")
                        .withRun("run-1")
                        .withComment("CHG-7" + " long".repeat(790)));
        assertThat(TestRows.text(jdbc, "explain " + SEARCH)).doesNotContain("AUDIT_EVENT_REASONS");

        TestRows.migrate(database, "70");

        assertThat(TestRows.text(jdbc, "explain " + SEARCH)).contains("AUDIT_EVENT_REASONS");
        assertThat(TestRows.texts(jdbc, SEARCH)).containsExactly("run-1");
    }
}

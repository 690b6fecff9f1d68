package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.transcript.TestRows;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class HoldsTest {

    private static final Instant NOW = Instant.parse("2027-01-10T08:00:00Z");
    private static final LocalDate UNTIL = LocalDate.parse("2027-01-31");

    DataSource database() throws IOException {
        return TestRows.migratedDatabase();
    }

    @Test
    void aClusterHasOneHoldAndBothEndsAreRecorded() throws IOException {
        DataSource database = database();
        JdbcClient jdbc = JdbcClient.create(database);
        PlatformTransactionManager transactions = new DataSourceTransactionManager(database);
        Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
        Holds holds = new Holds(
                jdbc, new TransactionTemplate(transactions), AuditInMemory.log(jdbc, transactions, clock), clock);

        assertThat(holds.place("ceph", UNTIL, "closing", "olga")).isTrue();
        assertThat(holds.place("ceph", UNTIL.plusDays(1), "other", "alan")).isFalse();
        assertThat(holds.findAll().values()).containsExactly(new Hold("ceph", UNTIL, "closing", "olga", NOW));
        assertThat(holds.lift("web", "done", "alan")).isFalse();
        assertThat(holds.lift("ceph", "done", "alan")).isTrue();

        assertThat(holds.findAll()).isEmpty();
        assertThat(jdbc.sql("select concat_ws(' ', kind, person, cluster, comment_text) from audit_event order by no")
                        .query(String.class)
                        .list())
                .containsExactly("hold-set olga ceph closing", "hold-lifted alan ceph done");
    }
}

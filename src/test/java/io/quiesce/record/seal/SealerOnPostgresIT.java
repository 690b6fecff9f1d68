package io.quiesce.record.seal;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
class SealerOnPostgresIT extends SealerTest {

    private static DataSource postgres;

    @BeforeAll
    static void migrate() {
        postgres = new DriverManagerDataSource(Postgres.empty().url());
        TestRows.migrate(postgres, "latest");
    }

    @Override
    DataSource emptyTables() {
        JdbcClient.create(postgres)
                .sql("truncate audit_event, seal, sealed_event, sealed_run, sealed_record")
                .update();
        return postgres;
    }
}

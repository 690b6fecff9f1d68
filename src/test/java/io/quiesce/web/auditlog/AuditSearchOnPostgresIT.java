package io.quiesce.web.auditlog;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

@Tag(Part.POSTGRESQL)
class AuditSearchOnPostgresIT extends AuditSearchTest {

    @Override
    DataSource database() {
        String url = Postgres.empty().url();
        TestRows.migrate(new DriverManagerDataSource(url), "latest");
        return new SingleConnectionDataSource(url, true);
    }

    @Override
    String series(int count) {
        return "generate_series(1, %d) x".formatted(count);
    }
}

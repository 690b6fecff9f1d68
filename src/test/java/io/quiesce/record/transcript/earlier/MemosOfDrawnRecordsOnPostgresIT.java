package io.quiesce.record.transcript.earlier;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class MemosOfDrawnRecordsOnPostgresIT extends MemosOfDrawnRecordsTest {

    @Override
    DataSource database() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}

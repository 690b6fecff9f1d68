package io.quiesce.record.transcript;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class WordsOfEarlierRunsOnPostgresIT extends WordsOfEarlierRunsTest {

    @Override
    protected DataSource database() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}

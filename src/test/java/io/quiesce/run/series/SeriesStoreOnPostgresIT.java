package io.quiesce.run.series;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class SeriesStoreOnPostgresIT extends SeriesStoreTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}

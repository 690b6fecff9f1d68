package io.quiesce.web.evidence;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class EvidenceQueriesOnPostgresIT extends EvidenceQueriesTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}

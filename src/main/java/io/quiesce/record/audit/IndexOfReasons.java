package io.quiesce.record.audit;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.stereotype.Component;

/**
 * The migration that lets H2 search the reasons of runs in an index. Their rows are scattered over the whole log.
 * PostgreSQL is fast enough without it, and would refuse a long comment as an index entry.
 */
@Component
final class IndexOfReasons extends BaseJavaMigration {

    @Override
    protected void init() {
        extractVersionAndDescription("V70__index_of_reasons", "V", false);
    }

    @Override
    public void migrate(Context context) throws SQLException {
        Connection connection = context.getConnection();
        if (connection.getMetaData().getDatabaseProductName().equals("H2")) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(
                        "create index if not exists audit_event_reasons on audit_event (kind, no, run_id, comment_text)");
            }
        }
    }
}

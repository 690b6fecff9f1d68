package io.quiesce.record.audit;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.stereotype.Component;

/**
 * The migration that indexes the reasons of runs, because their rows are scattered over the whole log. PostgreSQL refuses
 * a long index entry, so a second index there only lists the rows with long reasons.
 */
@Component
public final class IndexOfReasons extends BaseJavaMigration {

    private static final String STARTS = "kind = 'run-started'";
    private static final String SHORT = STARTS + " and octet_length(comment_text) <= 2000";
    private static final String LONG = STARTS + " and octet_length(comment_text) > 2000";

    /** Returns a condition for each index. The start of a run meets exactly one of them. */
    public static List<String> conditions(Connection connection) throws SQLException {
        return isH2(connection) ? List.of(STARTS) : List.of(SHORT, LONG);
    }

    private static boolean isH2(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("H2");
    }

    @Override
    protected void init() {
        extractVersionAndDescription("V70__index_of_reasons", "V", false);
    }

    @Override
    public void migrate(Context context) throws SQLException {
        Connection connection = context.getConnection();
        String reasons =
                "create index if not exists audit_event_reasons on audit_event (kind, no, run_id, comment_text)";
        try (Statement statement = connection.createStatement()) {
            if (isH2(connection)) {
                statement.execute(reasons);
            } else {
                statement.execute(reasons + " where " + SHORT);
                statement.execute(
                        "create index if not exists audit_event_long_reasons on audit_event (kind, no) where " + LONG);
            }
        }
    }
}

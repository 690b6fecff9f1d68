package io.quiesce.run.row;

import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/** The migration that gives each run of an earlier release its row. */
@Component
final class RowsOfEarlierRuns extends BaseJavaMigration {

    private static final String HAS_HISTORY =
            "select count(*) from information_schema.tables where lower(table_name) = 'act_hi_procinst' and table_schema = current_schema";

    @Override
    protected void init() {
        extractVersionAndDescription("V66__rows_of_earlier_runs", "V", false);
    }

    /** In a new database, the engine creates its tables only after the migrations. */
    @Override
    public void migrate(Context context) {
        JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
        if (jdbc.sql(HAS_HISTORY).query(Long.class).single() > 0) {
            new RunRows(jdbc).rebuild();
        }
    }
}

package io.quiesce.record.audit;

import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/** The migration that fills the {@link HostIndex} for the events of earlier releases. It changes no event. */
@Component
final class HostsOfEarlierEvents extends BaseJavaMigration {

    /** Before release 1.0, only the record of a run had its changes. */
    private static final String CHANGES = """
            select run_id, node from audit_event where kind in ('host-changed', 'host-polled')
            union
            select root_id, node from command
            where root_id in (select run_id from audit_event where category = 'decisions' and imported)
              and kind <> 'read' and line not in ('power state', 'power uuid')""";

    @Override
    protected void init() {
        extractVersionAndDescription("V75.1__hosts_of_earlier_events", "V", false);
    }

    @Override
    public void migrate(Context context) {
        JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
        HostIndex index = new HostIndex(jdbc);
        jdbc.sql(CHANGES).query(row -> {
            index.addChange(row.getString(1), row.getString(2));
        });
        // one by one, since PostgreSQL's driver would hold all rows in memory
        for (long no : jdbc.sql("select no from audit_event where category = 'decisions'")
                .query(Long.class)
                .list()) {
            index.add(jdbc.sql("select " + AuditEntry.COLUMNS + " from audit_event where no = ?")
                    .param(no)
                    .query(AuditEntry::read)
                    .single());
        }
    }
}

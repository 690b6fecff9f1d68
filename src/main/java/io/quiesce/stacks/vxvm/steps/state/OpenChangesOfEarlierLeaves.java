package io.quiesce.stacks.vxvm.steps.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.stacks.vxvm.Vxvm;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/**
 * The migration that enters the open changes of the leaves whose records lack the field {@code listed}: of each that is
 * in progress, and of the last one of each node that has not come back.
 */
@Component
final class OpenChangesOfEarlierLeaves extends BaseJavaMigration {

    private static final String RECORDS = """
            select r.root_id, r.cluster, r.made_at, r.body, l.root_id is not null as has_lock
            from leave_record r left join lease l on l.root_id = r.root_id order by r.made_at desc""";

    private static final String INSERT = """
            insert into open_change (root_id, cluster, node, kind, name, phrase, detail, remedy, remedy_node, opened_at)
            values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";

    private record Row(String rootId, String cluster, OffsetDateTime madeAt, String body, boolean hasLock) {}

    @Override
    protected void init() {
        extractVersionAndDescription("V84__open_changes_of_earlier_leaves", "V", false);
    }

    @Override
    public void migrate(Context context) {
        JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
        Set<List<String>> seen = new HashSet<>();
        for (Row row : jdbc.sql(RECORDS).query(Row.class).list()) {
            JsonNode body = Json.readTree("the record of a leave", row.body());
            LeaveRecord record = Json.read("the record of a leave", body, LeaveRecord.class);
            boolean isLast =
                    record.leave() != LeaveProgress.NOT_ASKED && seen.add(List.of(row.cluster(), record.node()));
            boolean isOpen = isLast ? record.isPastReturn() : row.hasLock();
            if (isOpen && !body.path("listed").asBoolean()) {
                LeaveChanges.toOpenChanges(record).forEach(change -> insert(jdbc, row, record.node(), change));
            }
        }
    }

    private static void insert(JdbcClient jdbc, Row row, String node, OpenChange change) {
        jdbc.sql("delete from open_change where root_id = ? and node = ? and kind = ? and name = ?")
                .params(row.rootId(), change.node(), change.kind(), change.name())
                .update();
        jdbc.sql(INSERT)
                .params(row.rootId(), row.cluster(), change.node(), change.kind(), change.name(), change.phrase())
                .params(change.detail(), Vxvm.REJOIN, node, row.madeAt())
                .update();
    }
}

package io.quiesce.record.transcript.earlier;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.List;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/**
 * The migration that splits each row of {@code drawn_record} into memos. Each field becomes one. So does each internal
 * list among the placeholder values, whose name has a space or belongs to <i>Check hosts</i>.
 */
@Component
final class MemosOfDrawnRecords extends BaseJavaMigration {

    private static final String HEALTH = "health without";
    private static final int BATCH_SIZE = 1000;

    private static final String NEXT_ROWS = """
            select root_id, cluster, made_at, body from drawn_record
            where root_id > ? order by root_id fetch first %d rows only""".formatted(BATCH_SIZE);

    private record Row(String rootId, String cluster, Instant madeAt, String body) {}

    @Override
    protected void init() {
        extractVersionAndDescription("V86__memos_of_drawn_records", "V", false);
    }

    @Override
    public void migrate(Context context) {
        SqlClient database =
                new SqlClient(JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true)));
        List<Row> rows = database.sql(NEXT_ROWS, "").list(Row.class);
        while (!rows.isEmpty()) {
            rows.forEach(row -> insert(database, row));
            rows = database.sql(NEXT_ROWS, rows.getLast().rootId()).list(Row.class);
        }
    }

    private static void insert(SqlClient database, Row row) {
        String sql = "insert into memo (root_id, name, cluster, made_at, body) values (?, ?, ?, ?, ?)";
        split(Json.readTree("the record of the run " + row.rootId(), row.body()))
                .forEachEntry((name, value) -> {
                    if (!value.isEmpty() || !value.asText("").isEmpty()) {
                        database.update(sql, row.rootId(), name, row.cluster(), row.madeAt(), value.toString());
                    }
                });
    }

    private static ObjectNode split(JsonNode record) {
        ObjectNode memos = record.<ObjectNode>deepCopy().retain("visits", "off", "failedTries", "lastToAnswer");
        record.path("values").forEachEntry((name, list) -> {
            if (name.startsWith(HEALTH + " ")) {
                ArrayNode results = memos.withObjectProperty(HEALTH).putArray(name.substring(HEALTH.length() + 1));
                list.forEach(text -> results.add(Json.readTree("the health of a host", text.asText())));
            } else if (name.contains(" ") || name.equals("hostsOff") || name.equals("hostsAbsent")) {
                memos.set(name, list);
            } else {
                memos.withObjectProperty("values").set(name, list);
            }
        });
        return memos;
    }
}

package io.quiesce.record.transcript.earlier;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.OpenChange;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/** A migration that enters what earlier releases have left: stopped applications, and patches that may still run. */
@Component
final class OpenChangesOfEarlierRuns extends BaseJavaMigration {

    private static final String INSERT =
            "insert into open_change (root_id, cluster, node, kind, name, phrase, detail, remedy, remedy_node, opened_at) ";

    /** Earlier releases looked no further back. */
    private static final String RECORDS = """
            select root_id, made_at, body from drawn_record
            where cluster = ? and root_id not in (select root_id from read_only_run)
            order by made_at desc fetch first 50 rows only""";

    /** A job directory that is still kept has not been stopped. */
    private static final String PATCHES = """
            select root_id, cluster, node, 'patch', command_id, 'a patch is still running', '', '', '', min(sent_at)
            from command c
            where kind = 'act' and kept = true and command_id like '%.patch'
              and (outcome is null or outcome in ('timed out', 'connection lost'))
              and not exists (select 1 from command e where e.command_id = c.command_id and e.outcome = 'exited')
            group by root_id, cluster, node, command_id""";

    private record Halt(String node, String application) {}

    private record Run(String id, OffsetDateTime madeAt, Set<Halt> halted, Set<Halt> started) {}

    @Override
    protected void init() {
        extractVersionAndDescription("V61__open_changes_of_earlier_runs", "V", false);
    }

    @Override
    public void migrate(Context context) {
        JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
        jdbc.sql(INSERT + PATCHES).update();
        jdbc.sql("select distinct cluster from drawn_record")
                .query((row, index) -> row.getString(1))
                .list()
                .forEach(cluster -> importApplications(jdbc, cluster));
    }

    /** An application whose last halt has been undone is over on all nodes. */
    private static void importApplications(JdbcClient jdbc, String cluster) {
        Set<Halt> settled = new HashSet<>();
        Set<String> haltedLater = new HashSet<>();
        Set<String> stillStopped = new HashSet<>();
        for (Run run : runs(jdbc, cluster)) {
            settled.addAll(run.started());
            for (Halt halt : run.halted()) {
                String name = halt.application();
                if (settled.add(halt) && (!haltedLater.contains(name) || stillStopped.contains(name))) {
                    stillStopped.add(name);
                    jdbc.sql(INSERT + "values (?, ?, ?, ?, ?, ?, '', '', '', ?)")
                            .params(run.id(), cluster, halt.node(), OpenChange.APPLICATION, name)
                            .params(name + " is stopped", run.madeAt())
                            .update();
                }
            }
            run.halted().forEach(halt -> haltedLater.add(halt.application()));
        }
    }

    private static List<Run> runs(JdbcClient jdbc, String cluster) {
        List<Run> runs = new ArrayList<>();
        jdbc.sql(RECORDS).param(cluster).query(row -> {
            JsonNode body = Json.readTree("the record of a run", row.getString("body"));
            runs.add(new Run(
                    row.getString("root_id"),
                    row.getObject("made_at", OffsetDateTime.class),
                    halts(body.path("halted")),
                    halts(body.path("started"))));
        });
        return runs;
    }

    private static Set<Halt> halts(JsonNode list) {
        Set<Halt> halts = new LinkedHashSet<>();
        list.forEach(one -> halts.add(
                new Halt(one.path("node").asText(), one.path("application").asText())));
        return halts;
    }
}

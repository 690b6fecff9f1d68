package io.quiesce.run.lock;

import io.quiesce.core.database.SqlClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the inventory under which each lock was taken. A row goes with its lock. Thread-safe; works in the caller's
 * transaction.
 */
@Component
public final class RunInventories {

    private final SqlClient database;

    public RunInventories(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * @param version identifies one load of the inventory file
     * @param logins the nodes' connection details as resolved at that load, as JSON
     */
    public record InventoryCopy(String version, String text, String logins) {}

    public void save(String runId, InventoryCopy copy) {
        String sql = "insert into run_inventory (root_id, version, content, logins) values (?, ?, ?, ?)";
        database.update(sql, runId, copy.version(), copy.text(), copy.logins());
    }

    /** Returns the version of each locked cluster and site, by name. Of a series and its child, the series counts. */
    public Map<String, String> findVersions() {
        Map<String, String> versions = new LinkedHashMap<>();
        String sql = """
                select l.cluster, i.version
                from lease l join run_inventory i on i.root_id = coalesce(l.site_run, l.root_id)
                order by case when l.lender is null then 0 else 1 end""";
        database.sql(sql).forEachRow(row -> {
            versions.putIfAbsent(row.getString("cluster"), row.getString("version"));
        });
        return versions;
    }

    /** Returns empty if no lock has this version any more. */
    public Optional<InventoryCopy> findCopy(String version) {
        String sql =
                "select version, content as text, logins from run_inventory where version = ? fetch first 1 rows only";
        return database.sql(sql, version).optional(InventoryCopy.class);
    }
}

package io.quiesce.lease;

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

    private final JdbcClient jdbc;

    public RunInventories(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param version the id of the text's reading */
    public void keep(String runId, String version, String text) {
        jdbc.sql("insert into run_inventory (root_id, version, content) values (?, ?, ?)")
                .params(runId, version, text)
                .update();
    }

    /** Gives this inventory to the runs that an earlier release has started. */
    public void keepWhereMissing(String version, String text) {
        jdbc.sql(
                        """
                        insert into run_inventory (root_id, version, content)
                        select root_id, cast(? as varchar(64)), cast(? as text) from lease l
                        where site_run is null and not exists (select 1 from run_inventory where root_id = l.root_id)""")
                .params(version, text)
                .update();
    }

    /** Returns the version of each locked cluster and site, by name. Of a series and its child, the series counts. */
    public Map<String, String> versions() {
        Map<String, String> versions = new LinkedHashMap<>();
        jdbc.sql(
                        """
                        select l.cluster, i.version
                        from lease l join run_inventory i on i.root_id = coalesce(l.site_run, l.root_id)
                        order by case when l.lender is null then 0 else 1 end""")
                .query(row -> {
                    versions.putIfAbsent(row.getString("cluster"), row.getString("version"));
                });
        return versions;
    }

    /** Returns empty if no lock has this version any more. */
    public Optional<String> text(String version) {
        return jdbc.sql("select content from run_inventory where version = ? fetch first 1 rows only")
                .param(version)
                .query((row, index) -> row.getString("content"))
                .optional();
    }
}

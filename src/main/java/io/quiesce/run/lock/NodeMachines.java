package io.quiesce.run.lock;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.Transcript;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores which machine answers as each node. A run records the machines it saw, and a person approves them with the
 * plan. Thread-safe; works in the caller's transaction.
 */
@Component
public final class NodeMachines {

    private static final String SELECT = "select node, machine_id as id, own_name as name from machine ";

    private final SqlClient database;
    private final Clock clock;
    private final Transcript transcript;

    NodeMachines(JdbcClient jdbc, Clock clock, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
        this.transcript = transcript;
    }

    /** Replaces the machines that a run saw. The approved machines stay in force until the next approval. */
    public void save(String runId, String cluster, Collection<NodeMachine> seen) {
        transcript.write(() -> replace(runId, cluster, seen));
    }

    /** An approved row holds the new sighting in its {@code seen_} columns; any other row is written anew. */
    private void replace(String runId, String cluster, Collection<NodeMachine> seen) {
        database.update("update machine set seen_id = null, seen_name = null where root_id = ?", runId);
        database.update("delete from machine where root_id = ? and approved_at is null", runId);
        for (NodeMachine machine : seen) {
            int updated = database.update(
                    "update machine set seen_id = ?, seen_name = ? where root_id = ? and node = ?",
                    machine.id(),
                    machine.name(),
                    runId,
                    machine.node());
            if (updated == 0) {
                database.update(
                        "insert into machine (root_id, cluster, node, machine_id, own_name) values (?, ?, ?, ?, ?)",
                        runId,
                        cluster,
                        machine.node(),
                        machine.id(),
                        machine.name());
            }
        }
    }

    /** Adds their boots to the machines that {@link #save} has just stored. */
    public void saveBoots(String runId, Collection<SeenMachine> seen) {
        String sql = "update machine set boot_id = nullif(?, '') where root_id = ? and node = ?";
        transcript.write(() -> seen.forEach(each -> database.update(sql, each.bootId(), runId, each.node())));
    }

    /** Returns the nodes that a run saw in another boot than the approved plan of this or another run has. */
    public List<String> findRebooted(String approvedId, String runId) {
        String sql = """
                select m.node from machine m join machine a on a.node = m.node
                where a.root_id = ? and m.root_id = ? and m.boot_id <> coalesce(a.approved_boot, a.boot_id)
                order by m.node""";
        return database.sql(sql, approvedId, runId).list(String.class);
    }

    /** Marks the machines that the run saw last as approved. */
    public void approve(String runId) {
        transcript.write(() -> database.update("""
                update machine set
                    machine_id = coalesce(seen_id, machine_id), own_name = coalesce(seen_name, own_name),
                    approved_boot = boot_id, approved_at = ?
                where root_id = ?""", Instant.now(clock), runId));
    }

    /** Gives an approved machine the host name that a person has accepted for it. */
    public void rename(String runId, NodeMachine machine) {
        transcript.write(() -> database.update(
                "update machine set own_name = ?, seen_name = null where root_id = ? and node = ? and machine_id = ?",
                machine.name(),
                runId,
                machine.node(),
                machine.id()));
    }

    /** Returns the machines approved in this run, by node. */
    public Map<String, NodeMachine> findApproved(String runId) {
        return byNode(SELECT + "where root_id = ? and approved_at is not null", runId);
    }

    /** Returns the machines that a run saw for its first plan, approved or not, by node. */
    public Map<String, NodeMachine> findSeen(String runId) {
        return byNode(SELECT + "where root_id = ?", runId);
    }

    /** Returns the most recently approved machine of each node, across all runs. */
    public Map<String, NodeMachine> findLastApproved(String cluster) {
        return byNode("""
                select node, machine_id as id, own_name as name from (
                    select node, machine_id, own_name, rank() over (partition by node order by approved_at desc) as age
                    from machine m where cluster = ? and approved_at is not null) ranked
                where age = 1""", cluster);
    }

    private Map<String, NodeMachine> byNode(String sql, String parameter) {
        return new TreeMap<>(database.sql(sql, parameter).toMap(String.class, NodeMachine.class));
    }
}

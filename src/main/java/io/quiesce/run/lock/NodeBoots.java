package io.quiesce.run.lock;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.Transcript;
import java.util.List;
import java.util.Optional;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the boot id of each node of a run, to detect unexpected reboots. The rows are deleted with the cluster lock.
 * Thread-safe; call it outside a transaction.
 */
@Component
public final class NodeBoots {

    private final SqlClient database;
    private final Transcript transcript;

    NodeBoots(JdbcClient jdbc, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
    }

    /** A boot, and whether the run has told the node to reboot or to shut down during it. */
    public record KnownBoot(String id, boolean rebootRequested) {}

    public Optional<KnownBoot> find(String runId, String node) {
        String sql = "select boot_id as id, reboot_requested from node_boot where root_id = ? and node = ?";
        return database.sql(sql, runId, node).optional(KnownBoot.class);
    }

    /**
     * Returns the nodes with a known boot id.
     *
     * @param withRequested whether to include those that the run has told to reboot or shut down
     */
    public List<String> findNodes(String runId, boolean withRequested) {
        String sql = "select node from node_boot where root_id = ? and reboot_requested in (false, ?) order by node";
        return database.sql(sql, runId, withRequested).list(String.class);
    }

    /** Stores the boot, unless the run knows one of this node already or the system has no boot id. */
    public void saveIfAbsent(String runId, SeenMachine seen) {
        if (seen.bootId().isEmpty()) {
            return;
        }
        String sql = """
                insert into node_boot (root_id, node, boot_id, reboot_requested)
                select root_id, ?, ?, false from lease l
                where root_id = ? and not exists (select 1 from node_boot where root_id = l.root_id and node = ?)""";
        try {
            update(sql, seen.node(), seen.bootId(), runId, seen.node());
        } catch (DuplicateKeyException raced) {
            // a parallel branch saw the node first, and its boot counts
        }
    }

    /** Stores a new boot id. This clears the request to reboot, so a further reboot counts as unexpected. */
    public void replace(String runId, SeenMachine seen) {
        String sql = """
                update node_boot set boot_id = ?, reboot_requested = false
                where root_id = ? and node = ? and boot_id <> ?""";
        update(sql, seen.bootId(), runId, seen.node(), seen.bootId());
    }

    public void setRebootRequested(String runId, String node, boolean requested) {
        update("update node_boot set reboot_requested = ? where root_id = ? and node = ?", requested, runId, node);
    }

    /** Forgets the node's boot, so that the next one that the run sees counts as the first. */
    public void forget(String runId, String node) {
        update("delete from node_boot where root_id = ? and node = ?", runId, node);
    }

    private void update(String sql, Object... values) {
        transcript.write(() -> database.update(sql, values));
    }
}

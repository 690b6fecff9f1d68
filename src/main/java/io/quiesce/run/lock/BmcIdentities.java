package io.quiesce.run.lock;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.Transcript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the evidence of which node a BMC belongs to. The evidence is needed when the node does not answer.
 * Thread-safe; works in the caller's transaction.
 */
@Component
public final class BmcIdentities {

    private static final RowMapper<StoredNodeIdentity> IDENTITY = (row, index) -> new StoredNodeIdentity(
            row.getString("cluster"),
            row.getString("node"),
            row.getString("node_address"),
            row.getString("machine_id"),
            row.getString("system_uuid"),
            new VerifiedBmc(row.getString("changed_address"), row.getString("changed_uuid")));

    private static final String SELECT = """
            select cluster, node, node_address, machine_id, system_uuid, changed_address, changed_uuid from
                controller\s""";

    private final SqlClient database;
    private final Transcript transcript;

    BmcIdentities(JdbcClient jdbc, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
    }

    /**
     * The stored facts about one node.
     *
     * @param address where the node was reached; the facts hold only for this address
     * @param machineId the machine's id when it last answered; empty if it had none
     * @param systemUuid the UUID that the node reported; empty if it reported none
     */
    public record StoredNodeIdentity(
            String cluster, String node, String address, String machineId, String systemUuid, VerifiedBmc changed) {
        public StoredNodeIdentity {
            machineId = ColumnText.cut(machineId);
        }
    }

    public List<StoredNodeIdentity> findAll() {
        return database.sql(SELECT + "order by cluster, node").list(IDENTITY);
    }

    /**
     * Records which machine answered as a node. A different machine id discards the proof of the BMC.
     *
     * @param address where the node was reached
     * @param systemUuid empty if the node reported none; an earlier UUID of the same machine is then kept
     */
    public void saveIdentity(String cluster, String node, String address, String machineId, String systemUuid) {
        Optional<StoredNodeIdentity> before =
                find(cluster, node).filter(known -> known.machineId().equals(ColumnText.cut(machineId)));
        String earlierUuid = before.map(StoredNodeIdentity::systemUuid).orElse("");
        String uuid = systemUuid.isEmpty() ? earlierUuid : systemUuid;
        VerifiedBmc proved = before.map(StoredNodeIdentity::changed).orElse(VerifiedBmc.NONE);
        StoredNodeIdentity now = new StoredNodeIdentity(cluster, node, address, machineId, uuid, proved);
        if (!before.equals(Optional.of(now))) {
            transcript.write(() -> replace(now));
        }
    }

    /**
     * Records that a BMC's power state changed together with the node's, which proves that it controls this node.
     * {@link VerifiedBmc#NONE} revokes that proof.
     */
    public void saveProof(String cluster, String node, VerifiedBmc changed) {
        find(cluster, node)
                .map(known -> new StoredNodeIdentity(
                        cluster, node, known.address(), known.machineId(), known.systemUuid(), changed))
                .ifPresent(now -> transcript.write(() -> replace(now)));
    }

    private Optional<StoredNodeIdentity> find(String cluster, String node) {
        String sql = SELECT + "where cluster = ? and node = ?";
        return database.sql(sql, cluster, node).optional(IDENTITY);
    }

    private void replace(StoredNodeIdentity known) {
        database.update("delete from controller where cluster = ? and node = ?", known.cluster(), known.node());
        database.update(
                """
                insert into controller
                    (cluster, node, node_address, machine_id, system_uuid, changed_address, changed_uuid)
                values (?, ?, ?, ?, ?, ?, ?)""",
                known.cluster(),
                known.node(),
                known.address(),
                known.machineId(),
                known.systemUuid(),
                known.changed().address(),
                known.changed().uuid());
    }

    /** Stores each node's power state just before a run switches one, replacing the run's earlier snapshot. */
    public void savePowerBefore(String runId, Map<String, String> power) {
        transcript.write(() -> {
            database.update("delete from power_before where root_id = ?", runId);
            power.forEach((node, state) -> database.update(
                    "insert into power_before (root_id, node, power) values (?, ?, ?)", runId, node, state));
        });
    }

    /** Returns the snapshot stored by {@link #savePowerBefore}; empty if there is none or it was cleared. */
    public Map<String, String> findPowerBefore(String runId) {
        String sql = "select node, power from power_before where root_id = ?";
        return new TreeMap<>(database.sql(sql, runId).toMap(String.class, String.class));
    }
}

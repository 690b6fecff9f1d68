package io.quiesce.run.lease;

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
public final class Controllers {

    private static final RowMapper<StoredNodeIdentity> IDENTITY = (row, index) -> new StoredNodeIdentity(
            row.getString("cluster"),
            row.getString("node"),
            row.getString("node_address"),
            row.getString("machine_id"),
            row.getString("system_uuid"),
            new ProvedController(row.getString("changed_address"), row.getString("changed_uuid")));

    private final JdbcClient jdbc;
    private final Transcript transcript;

    Controllers(JdbcClient jdbc, Transcript transcript) {
        this.jdbc = jdbc;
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
            String cluster,
            String node,
            String address,
            String machineId,
            String systemUuid,
            ProvedController changed) {
        public StoredNodeIdentity {
            machineId = ColumnText.cut(machineId);
        }
    }

    public List<StoredNodeIdentity> all() {
        return jdbc.sql("select * from controller order by cluster, node")
                .query(IDENTITY)
                .list();
    }

    /**
     * Records which machine answered as a node. A different machine id discards the proof of the BMC.
     *
     * @param address where the node was reached
     * @param systemUuid empty if the node reported none; an earlier UUID of the same machine is then kept
     */
    public void answered(String cluster, String node, String address, String machineId, String systemUuid) {
        Optional<StoredNodeIdentity> before =
                of(cluster, node).filter(known -> known.machineId().equals(ColumnText.cut(machineId)));
        String earlierUuid = before.map(StoredNodeIdentity::systemUuid).orElse("");
        String uuid = systemUuid.isEmpty() ? earlierUuid : systemUuid;
        ProvedController proved = before.map(StoredNodeIdentity::changed).orElse(ProvedController.NONE);
        StoredNodeIdentity now = new StoredNodeIdentity(cluster, node, address, machineId, uuid, proved);
        if (!before.equals(Optional.of(now))) {
            transcript.write(() -> replace(now));
        }
    }

    /**
     * Records that a BMC's power state changed together with the node's, which proves that it controls this node.
     * {@link ProvedController#NONE} revokes that proof.
     */
    public void changed(String cluster, String node, ProvedController changed) {
        of(cluster, node)
                .map(known -> new StoredNodeIdentity(
                        cluster, node, known.address(), known.machineId(), known.systemUuid(), changed))
                .ifPresent(now -> transcript.write(() -> replace(now)));
    }

    private Optional<StoredNodeIdentity> of(String cluster, String node) {
        String sql = "select * from controller where cluster = ? and node = ?";
        return jdbc.sql(sql).params(cluster, node).query(IDENTITY).optional();
    }

    private void replace(StoredNodeIdentity known) {
        jdbc.sql("delete from controller where cluster = ? and node = ?")
                .params(known.cluster(), known.node())
                .update();
        jdbc.sql(
                        """
                        insert into controller
                            (cluster, node, node_address, machine_id, system_uuid, changed_address, changed_uuid)
                        values (?, ?, ?, ?, ?, ?, ?)""")
                .params(known.cluster(), known.node(), known.address(), known.machineId(), known.systemUuid())
                .params(known.changed().address(), known.changed().uuid())
                .update();
    }

    /** Stores each node's power state just before a run switches one, replacing the run's earlier snapshot. */
    public void keepBefore(String runId, Map<String, String> power) {
        transcript.write(() -> {
            jdbc.sql("delete from power_before where root_id = ?").param(runId).update();
            power.forEach((node, state) -> jdbc.sql("insert into power_before (root_id, node, power) values (?, ?, ?)")
                    .params(runId, node, state)
                    .update());
        });
    }

    /** Returns the snapshot stored by {@link #keepBefore}; empty if there is none or it was cleared. */
    public Map<String, String> before(String runId) {
        Map<String, String> power = new TreeMap<>();
        jdbc.sql("select node, power from power_before where root_id = ?")
                .param(runId)
                .query(row -> {
                    power.put(row.getString("node"), row.getString("power"));
                });
        return power;
    }
}

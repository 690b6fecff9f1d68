package io.quiesce.run.lease;

import io.quiesce.record.transcript.Transcript;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores each {@link NodeReboot} for as long as its run is kept. Thread-safe. */
@Component
public final class NodeReboots {

    private final JdbcClient jdbc;
    private final Transcript transcript;

    public NodeReboots(JdbcClient jdbc, Transcript transcript) {
        this.jdbc = jdbc;
        this.transcript = transcript;
    }

    /** What the pre-flight checks saw on a node, for comparing later. Each is the name of a column. */
    public enum Baseline {
        FAILED_UNITS,
        STACK_PACKAGES
    }

    /** Stores the first sighting only. The node's reboot must be stored already. */
    public void keepBaseline(String runId, String node, Baseline kind, List<String> lines) {
        String sql = "update node_reboot set %s = ? where root_id = ? and node = ? and %<s is null".formatted(kind);
        transcript.write(() ->
                jdbc.sql(sql).params(String.join("\n", lines), runId, node).update());
    }

    /**
     * Copies the baselines of the run that this one continues. Otherwise a retry would take the damage of the first
     * attempt, such as a failed unit, for the normal state.
     */
    public void copyBaselines(String fromRunId, String runId, String node) {
        for (Baseline kind : Baseline.values()) {
            String sql = "update node_reboot set %s = ? where root_id = ? and node = ?".formatted(kind);
            baseline(fromRunId, node, kind)
                    .ifPresent(lines -> transcript.write(() -> jdbc.sql(sql)
                            .params(String.join("\n", lines), runId, node)
                            .update()));
        }
    }

    /** Returns empty if none was stored, as in a run of an earlier release. */
    public Optional<List<String>> baseline(String runId, String node, Baseline kind) {
        return jdbc.sql("select %s from node_reboot where root_id = ? and node = ? and %<s is not null".formatted(kind))
                .params(runId, node)
                .query(String.class)
                .optional()
                .map(text -> text.lines().toList());
    }

    /** Returns the reboots of these runs, by node name. A plan-only run has them as planned. */
    public List<NodeReboot> of(Collection<String> runIds) {
        return runIds.isEmpty()
                ? List.of()
                : jdbc.sql("select * from node_reboot where root_id in (:runs) order by node, root_id")
                        .param("runs", runIds)
                        .query(NodeReboots::read)
                        .list();
    }

    /** Returns the reboots that the children of a series have proved on these nodes. */
    public List<NodeReboot> provedInSeries(String seriesId, Collection<String> nodes) {
        return jdbc
                .sql(
                        "select r.* from node_reboot r join child_run k on k.child_id = r.root_id where k.parent_id = ? order by r.node")
                .param(seriesId)
                .query(NodeReboots::read)
                .list()
                .stream()
                .filter(reboot -> reboot.state() == NodeReboot.State.REBOOTED && nodes.contains(reboot.node()))
                .toList();
    }

    /**
     * Returns the node's reboot in progress. Returns a newly planned one if there is none, or if another piece of work
     * has closed the last.
     */
    public NodeReboot current(String runId, String node, String workId) {
        Optional<NodeReboot> last = jdbc.sql("select * from node_reboot where root_id = ? and node = ?")
                .params(runId, node)
                .query(NodeReboots::read)
                .optional();
        return last.map(one -> one.closedBy().isEmpty() || one.closedBy().equals(workId)
                        ? one
                        : NodeReboot.planned(runId, node, one.kernelAfter(), one.bootAfter()))
                .orElseGet(() -> NodeReboot.planned(runId, node, "", ""));
    }

    /** Stores what the pre-flight checks saw, unless the run knows the node already. */
    public void keepFirst(NodeReboot planned) {
        transcript.write(() -> {
            boolean isKnown = jdbc.sql("select node from node_reboot where root_id = ? and node = ?")
                    .params(planned.runId(), planned.node())
                    .query(String.class)
                    .optional()
                    .isPresent();
            if (!isKnown) {
                insert(planned);
            }
        });
    }

    /** Call it on the step's own thread, where an engine that has lost the step cannot write. */
    public void keep(NodeReboot reboot) {
        String sql =
                """
                update node_reboot set state = ?, patched = ?, kernel_before = ?, boot_before = ?, awaits_init = ?,
                    requested_at = ?, kernel_after = ?, boot_after = ?, closed_by = ?
                where root_id = ? and node = ?""";
        transcript.write(() -> {
            if (write(sql, reboot) == 0) {
                insert(reboot);
            }
        });
    }

    /** Ends the reboots of these nodes, so that the run can reboot them again later. */
    public void close(String runId, Collection<String> nodes, String workId) {
        if (!nodes.isEmpty()) {
            transcript.write(
                    () -> jdbc.sql("update node_reboot set closed_by = :work where root_id = :run and node in (:nodes)")
                            .param("work", workId)
                            .param("run", runId)
                            .param("nodes", nodes)
                            .update());
        }
    }

    private void insert(NodeReboot reboot) {
        String sql =
                """
                insert into node_reboot (state, patched, kernel_before, boot_before, awaits_init, requested_at,
                    kernel_after, boot_after, closed_by, root_id, node)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";
        write(sql, reboot);
    }

    private int write(String sql, NodeReboot reboot) {
        Instant requestedAt = reboot.requestedAt();
        return jdbc.sql(sql)
                .params(reboot.state().name(), reboot.patched(), reboot.kernelBefore(), reboot.bootBefore())
                .param(reboot.awaitsInit())
                .param(requestedAt == null ? null : requestedAt.atOffset(ZoneOffset.UTC))
                .params(reboot.kernelAfter(), reboot.bootAfter(), reboot.closedBy(), reboot.runId(), reboot.node())
                .update();
    }

    private static NodeReboot read(ResultSet row, int index) throws SQLException {
        OffsetDateTime requestedAt = row.getObject("requested_at", OffsetDateTime.class);
        return new NodeReboot(
                row.getString("root_id"),
                row.getString("node"),
                NodeReboot.State.valueOf(row.getString("state")),
                row.getBoolean("patched"),
                row.getString("kernel_before"),
                row.getString("boot_before"),
                row.getBoolean("awaits_init"),
                requestedAt == null ? null : requestedAt.toInstant(),
                row.getString("kernel_after"),
                row.getString("boot_after"),
                row.getString("closed_by"));
    }
}

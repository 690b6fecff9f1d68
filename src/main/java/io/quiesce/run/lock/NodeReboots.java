package io.quiesce.run.lock;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.Transcript;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores each {@link NodeReboot} for as long as its run is kept. Thread-safe. */
@Component
public final class NodeReboots {

    private static final String SELECT = """
            select root_id as run_id, node, state, patched, kernel_before, boot_before, awaits_init, requested_at,
                kernel_after, boot_after, closed_by from node_reboot\s""";

    private final SqlClient database;
    private final Transcript transcript;

    public NodeReboots(JdbcClient jdbc, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
    }

    /** What the pre-flight checks saw on a node, for comparing later. Each is the name of a column. */
    public enum Baseline {
        FAILED_UNITS,
        STACK_PACKAGES
    }

    /** Stores the first sighting only. The node's reboot must be stored already. */
    public void saveBaseline(String runId, String node, Baseline kind, List<String> lines) {
        String sql = "update node_reboot set %s = ? where root_id = ? and node = ? and %<s is null".formatted(kind);
        transcript.write(() -> database.update(sql, String.join("\n", lines), runId, node));
    }

    /**
     * Copies the baselines of the run that this one continues. Otherwise a retry would take the damage of the first
     * attempt, such as a failed unit, for the normal state.
     */
    public void copyBaselines(String fromRunId, String runId, String node) {
        for (Baseline kind : Baseline.values()) {
            String sql = "update node_reboot set %s = ? where root_id = ? and node = ?".formatted(kind);
            findBaseline(fromRunId, node, kind)
                    .ifPresent(lines ->
                            transcript.write(() -> database.update(sql, String.join("\n", lines), runId, node)));
        }
    }

    /** Returns empty if none was stored. */
    public Optional<List<String>> findBaseline(String runId, String node, Baseline kind) {
        String sql = "select %s from node_reboot where root_id = ? and node = ? and %<s is not null".formatted(kind);
        return database.sql(sql, runId, node)
                .optional(String.class)
                .map(text -> text.lines().toList());
    }

    /** Returns the reboots of these runs, by node name. A plan-only run has them as planned. */
    public List<NodeReboot> findByRuns(Collection<String> runIds) {
        return runIds.isEmpty()
                ? List.of()
                : database.sql(SELECT + "where root_id in (:runs) order by node, root_id")
                        .param("runs", runIds)
                        .list(NodeReboot.class);
    }

    /** Returns the reboots that the children of a series have proved on these nodes. */
    public List<NodeReboot> provedInSeries(String seriesId, Collection<String> nodes) {
        return database
                .sql(SELECT + "join child_run on child_id = root_id where parent_id = ? order by node", seriesId)
                .list(NodeReboot.class)
                .stream()
                .filter(reboot -> reboot.state() == NodeReboot.State.REBOOTED && nodes.contains(reboot.node()))
                .toList();
    }

    /**
     * Returns the node's reboot in progress. Returns a newly planned one if there is none, or if another work item
     * has closed the last.
     */
    public NodeReboot current(String runId, String node, String workId) {
        Optional<NodeReboot> last = database.sql(SELECT + "where root_id = ? and node = ?", runId, node)
                .optional(NodeReboot.class);
        return last.map(one -> one.closedBy().isEmpty() || one.closedBy().equals(workId)
                        ? one
                        : NodeReboot.planned(runId, node, one.kernelAfter(), one.bootAfter()))
                .orElseGet(() -> NodeReboot.planned(runId, node, "", ""));
    }

    /** Stores what the pre-flight checks saw, unless the run knows the node already. */
    public void saveIfAbsent(NodeReboot planned) {
        transcript.write(() -> {
            boolean isKnown = database.sql(
                            "select node from node_reboot where root_id = ? and node = ?",
                            planned.runId(),
                            planned.node())
                    .optional(String.class)
                    .isPresent();
            if (!isKnown) {
                insert(planned);
            }
        });
    }

    /** Call it on the step's own thread, where an engine that has lost the step cannot write. */
    public void save(NodeReboot reboot) {
        String sql = """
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
            transcript.write(() -> database.sql(
                            "update node_reboot set closed_by = :work where root_id = :run and node in (:nodes)")
                    .param("work", workId)
                    .param("run", runId)
                    .param("nodes", nodes)
                    .update());
        }
    }

    private void insert(NodeReboot reboot) {
        String sql = """
                insert into node_reboot (state, patched, kernel_before, boot_before, awaits_init, requested_at,
                    kernel_after, boot_after, closed_by, root_id, node)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";
        write(sql, reboot);
    }

    private int write(String sql, NodeReboot reboot) {
        return database.update(
                sql,
                reboot.state(),
                reboot.patched(),
                reboot.kernelBefore(),
                reboot.bootBefore(),
                reboot.awaitsInit(),
                reboot.requestedAt(),
                reboot.kernelAfter(),
                reboot.bootAfter(),
                reboot.closedBy(),
                reboot.runId(),
                reboot.node());
    }
}

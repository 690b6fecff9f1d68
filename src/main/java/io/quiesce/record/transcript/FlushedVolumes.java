package io.quiesce.record.transcript;

import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Remembers the volumes that were flushed when their node went off, until that node is seen on. Thread-safe. */
@Component
public final class FlushedVolumes {

    private final SqlClient database;
    private final Transcript transcript;

    public FlushedVolumes(JdbcClient jdbc, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
    }

    /** Call it after {@link SeenNodes#wasShutDown}, which drops what was known from an earlier shutdown. */
    public void remember(Target node, Collection<String> volumes) {
        transcript.write(() -> volumes.forEach(volume -> {
            delete(node.cluster(), volume);
            database.update(
                    "insert into flushed_volume (cluster, volume, node) values (?, ?, ?)",
                    node.cluster(),
                    volume,
                    node.node());
        }));
    }

    /** Forgets the volumes that a probe has seen running on any node. */
    public void forget(String cluster, Set<String> running) {
        Set<String> back = findOwners(cluster).keySet();
        back.retainAll(running);
        if (!back.isEmpty()) {
            transcript.write(() -> back.forEach(volume -> delete(cluster, volume)));
        }
    }

    /** Returns the node of each volume that still counts as flushed. */
    public Map<String, String> findOwners(String cluster) {
        String sql = """
                select f.volume, f.node from flushed_volume f
                join seen_node s on s.cluster = f.cluster and s.node = f.node
                where f.cluster = ? and s.shut_down""";
        return database.sql(sql, cluster).toMap(String.class, String.class);
    }

    private void delete(String cluster, String volume) {
        database.update("delete from flushed_volume where cluster = ? and volume = ?", cluster, volume);
    }
}

package io.quiesce.record.transcript;

import io.quiesce.core.command.Target;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Remembers the volumes that were flushed when their node went off, until that node is seen on. Thread-safe. */
@Component
public final class FlushedVolumes {

    private final JdbcClient jdbc;
    private final Transcript transcript;

    public FlushedVolumes(JdbcClient jdbc, Transcript transcript) {
        this.jdbc = jdbc;
        this.transcript = transcript;
    }

    /** Call it after {@link SeenNodes#wasShutDown}, which drops what was known from an earlier shutdown. */
    public void remember(Target node, Collection<String> volumes) {
        transcript.write(() -> volumes.forEach(volume -> {
            delete(node.cluster(), volume);
            jdbc.sql("insert into flushed_volume (cluster, volume, node) values (?, ?, ?)")
                    .params(node.cluster(), volume, node.node())
                    .update();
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
        String sql =
                """
                select f.volume, f.node from flushed_volume f
                join seen_node s on s.cluster = f.cluster and s.node = f.node
                where f.cluster = ? and s.shut_down""";
        Map<String, String> owners = new HashMap<>();
        jdbc.sql(sql).param(cluster).query(row -> {
            owners.put(row.getString(1), row.getString(2));
        });
        return owners;
    }

    private void delete(String cluster, String volume) {
        jdbc.sql("delete from flushed_volume where cluster = ? and volume = ?")
                .params(cluster, volume)
                .update();
    }
}

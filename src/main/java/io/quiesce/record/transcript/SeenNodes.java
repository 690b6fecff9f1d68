package io.quiesce.record.transcript;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.PresenceListener;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores each node's last known state and the time of that sighting. Thread-safe. */
@Component
public final class SeenNodes implements PresenceListener {

    private static final Logger log = LoggerFactory.getLogger(SeenNodes.class);

    /** The minimum interval between writes for a node that keeps answering. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** The last write counts, whatever its time: the clock may have been set back. */
    private static final String UPDATE = """
            update seen_node set presence = ?, seen_at = ?, shut_down = (shut_down and ?)
            where cluster = ? and node = ?""";

    private final SqlClient database;
    private final Clock clock;
    private final Map<Target, Instant> answered = new ConcurrentHashMap<>();

    public SeenNodes(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        // the column would round a finer time up, into the future
        this.clock = Clock.tick(clock, Duration.ofMillis(1));
    }

    /** A node as it was seen last. */
    public record LastSighting(Target target, NodePresence presence, Instant at) {}

    public List<LastSighting> findAll() {
        return database.sql("select cluster, node, presence, seen_at as at from seen_node order by cluster, node")
                .list(LastSighting.class);
    }

    /** Whether the node has answered the last command that this engine sent to it. */
    public boolean isAnswering(Target target) {
        return answered.containsKey(target);
    }

    /** Ignores database failures. Steps also probe before they rely on a sighting, so a lost one must not fail them. */
    private static void tryToWrite(Runnable write) {
        try {
            write.run();
        } catch (DataAccessException away) {
            log.debug("how a node was seen is not kept: {}", away.getMessage());
        }
    }

    @Override
    public void saw(Target target, NodePresence presence) {
        tryToWrite(() -> save(target, presence));
    }

    @Override
    public void wasShutDown(Target target) {
        tryToWrite(() -> Stream.of("delete from flushed_volume", "update seen_node set shut_down = true")
                .forEach(change ->
                        database.update(change + " where cluster = ? and node = ?", target.cluster(), target.node())));
    }

    /** Returns the nodes that a run has shut down, and that have not been seen up since. */
    public Set<String> findShutDown(String cluster) {
        return Set.copyOf(database.sql("select node from seen_node where cluster = ? and shut_down", cluster)
                .list(String.class));
    }

    private void save(Target target, NodePresence presence) {
        Instant now = clock.instant();
        if (presence == NodePresence.UP) {
            answered.put(target, now);
        } else {
            answered.remove(target);
        }
        if (change(UPDATE, target, presence, now) == 0) {
            try {
                database.update(
                        "insert into seen_node (cluster, node, presence, seen_at) values (?, ?, ?, ?)",
                        target.cluster(),
                        target.node(),
                        presence,
                        now);
            } catch (DuplicateKeyException newer) {
                log.debug("another engine has seen {} since", target);
            }
        }
    }

    private int change(String update, Target target, NodePresence presence, Instant now) {
        return database.update(update, presence, now, presence != NodePresence.UP, target.cluster(), target.node());
    }

    /** Wraps a runner so that each command's result updates the state of its node. */
    public CommandRunner watching(CommandRunner shells) {
        return new CommandRunner() {

            @Override
            public CommandResult run(Target target, Command command) {
                CommandResult result = shells.run(target, command);
                tryToWrite(() -> noteResult(target, result));
                return result;
            }

            @Override
            public void forget(Target target, String id) {
                shells.forget(target, id);
            }

            @Override
            public CommandResult stop(Target target, String idPrefix) {
                return shells.stop(target, idPrefix);
            }
        };
    }

    /** Marks a silent node as unknown, unless it is known to be off. Silence alone does not prove "off". */
    private void noteResult(Target target, CommandResult result) {
        Instant now = clock.instant();
        if (NodePresence.of(result) != NodePresence.UP) {
            answered.remove(target);
            change(UPDATE + " and presence <> 'DOWN'", target, NodePresence.UNKNOWN, now);
            return;
        }
        Instant before = answered.get(target);
        if (before == null || Duration.between(before, now).abs().compareTo(PAUSE) >= 0) {
            saw(target, NodePresence.UP);
        }
    }
}

package io.quiesce.run.step;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.NeededRuns;
import io.quiesce.record.transcript.Transcript;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the open changes of each cluster: what Quiesce has changed and not yet put back, such as a stopped
 * application. A step opens an entry before it sends the change. Any run closes it once its probe has seen the change
 * undone, whoever undid it. Thread-safe; a step writes on its own thread.
 */
@Component
public final class OpenChanges implements NeededRuns {

    private static final int MAX_NAME = 255;

    /**
     * Another run's entry stays open while that run may still be about to send the change, or has sent anything since
     * the probe began.
     */
    private static final String CLOSE = """
            update open_change set closed_at = :now
            where cluster = :cluster and node = :node and kind = :kind and name = :name and closed_at is null
              and (root_id = :run or (
                not exists (select 1 from lease l where l.root_id = open_change.root_id and l.state <> 'unknown')
                and not exists (select 1 from command c where c.root_id = open_change.root_id and c.sent_at > :since)))""";

    private static final String SELECT = """
            select root_id, cluster, node, kind, name, phrase, detail, remedy, remedy_node, opened_at from
                open_change\s""";

    private final SqlClient database;
    private final Transcript transcript;
    private final Clock clock;
    private final Inventory inventory;

    public OpenChanges(JdbcClient jdbc, Transcript transcript, Clock clock, Inventory inventory) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
        // the column would round a finer time up
        this.clock = Clock.tick(clock, Duration.ofMillis(1));
        this.inventory = inventory;
    }

    /** An open change, and the last run that has made it. */
    public record Entry(OpenChange change, String runId, Instant since) {}

    /** Call it before the change is sent. Safe to repeat. */
    public void open(String runId, String cluster, OpenChange change) {
        open(runId, cluster, change, "");
    }

    void open(String runId, String cluster, OpenChange change, String askedStep) {
        transcript.write(() -> insert(cluster, new Entry(change, runId, clock.instant()), askedStep));
    }

    boolean hasAsked(Run run, OpenChange change) {
        String sql = "select asked_step from open_change where root_id = ? and node = ? and kind = ? and name = ?";
        return database.sql(sql, run.id(), change.node(), change.kind(), key(change.name()))
                .optional(String.class)
                .equals(Optional.of(run.step()));
    }

    private void insert(String cluster, Entry entry, String askedStep) {
        OpenChange change = entry.change();
        Remedy remedy = change.remedy();
        String remedyNode = remedy == null ? null : remedy.node();
        database.update(
                "delete from open_change where root_id = ? and node = ? and kind = ? and name = ?",
                entry.runId(),
                change.node(),
                change.kind(),
                key(change.name()));
        database.update(
                """
                insert into open_change (root_id, cluster, node, kind, name, phrase, detail, remedy, remedy_node, opened_at, asked_step)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
                entry.runId(),
                cluster,
                change.node(),
                change.kind(),
                key(change.name()),
                storable(change.phrase()),
                storable(change.detail()),
                remedy == null ? "" : remedy.runbook(),
                remedyNode == null ? "" : remedyNode,
                entry.since(),
                askedStep);
    }

    /** @param left the entry to open in its place, if the old one is closed */
    void close(Run run, String node, String kind, String name, Optional<Entry> left) {
        transcript.write(() -> {
            if (closeRows(run, node, kind, name) > 0) {
                left.ifPresent(entry -> insert(run.clusterName(), entry, ""));
            }
        });
    }

    private int closeRows(Run run, String node, String kind, String name) {
        return database.sql(CLOSE)
                .param("now", clock.instant())
                .param("cluster", run.lock().cluster())
                .param("node", node)
                .param("kind", kind)
                .param("name", key(name))
                .param("run", run.id())
                .param("since", run.since())
                .update();
    }

    /** Returns the newest entry of this change, even if it is closed. */
    public Optional<Entry> findLatest(String cluster, String node, String kind, String name) {
        String sql =
                SELECT + "where cluster = ? and node = ? and kind = ? and name = ? order by opened_at desc limit 1";
        return database.sql(sql, cluster, node, kind, key(name)).optional(OpenChanges::read);
    }

    /** Returns the open changes of a cluster, the newest first. */
    public List<OpenChange> findByCluster(String cluster) {
        return entries(cluster).stream().map(Entry::change).toList();
    }

    /** Returns the open changes of these nodes, without those of the whole cluster. */
    public List<OpenChange> findOnNodes(String cluster, Collection<String> nodes) {
        return findByCluster(cluster).stream()
                .filter(change -> nodes.contains(change.node()))
                .toList();
    }

    /**
     * Like {@link #findByCluster}, with their runs. A change that several runs have made is listed once. One whose node or application is not in the inventory is hidden but kept, because the inventory may be wrong only for a moment.
     */
    public List<Entry> entries(String cluster) {
        return entries(cluster, true);
    }

    /** Returns the open changes that {@link #entries} hides. */
    public List<OpenChange> findHidden(String cluster) {
        return entries(cluster, false).stream().map(Entry::change).toList();
    }

    private List<Entry> entries(String cluster, boolean inInventory) {
        String sql = SELECT + "where cluster = ? and closed_at is null order by opened_at desc, node, name";
        return listed(cluster, database.sql(sql, cluster).list(OpenChanges::read), inInventory);
    }

    /** Returns the {@link #entries} of all clusters with one query. */
    public Map<String, List<Entry>> findAll() {
        Map<String, List<Entry>> byCluster = new HashMap<>();
        database.sql(SELECT + "where closed_at is null order by opened_at desc, node, name")
                .forEachRow(row -> {
                    byCluster
                            .computeIfAbsent(row.getString("cluster"), any -> new ArrayList<>())
                            .add(read(row, 0));
                });
        byCluster.replaceAll((cluster, stored) -> listed(cluster, stored, true));
        return byCluster;
    }

    private List<Entry> listed(String cluster, List<Entry> stored, boolean inInventory) {
        Set<List<String>> seen = new HashSet<>();
        Optional<Cluster> known = inventory.cluster(cluster);
        return stored.stream()
                .filter(entry -> known.map(now -> isIn(now, entry.change)).orElse(true) == inInventory)
                .filter(entry -> seen.add(List.of(entry.change.node(), entry.change.kind(), entry.change.name())))
                .toList();
    }

    private static boolean isIn(Cluster cluster, OpenChange change) {
        return change.node().isEmpty()
                || (cluster.node(change.node()).isPresent()
                        && (!change.is(OpenChange.APPLICATION)
                                || applicationOf(cluster, change).isPresent()));
    }

    public static Optional<Application> applicationOf(Cluster cluster, OpenChange change) {
        return cluster.applications().stream()
                .filter(application -> application.name().equals(change.name()) && application.mayRunOn(change.node()))
                .findFirst();
    }

    /** Returns the changes that are open, or have been at any moment since this time. */
    List<OpenChange> findOpenSince(String cluster, Instant time) {
        String sql = SELECT + "where cluster = ? and (closed_at is null or closed_at >= ?)";
        return database.sql(sql, cluster, time.truncatedTo(ChronoUnit.MILLIS))
                .list((row, index) -> read(row, index).change());
    }

    /** A run with an open change is never removed. */
    @Override
    public Set<String> neededRunIds() {
        return Set.copyOf(database.sql("select root_id from open_change where closed_at is null")
                .list(String.class));
    }

    /** A name may come from a host, and be of any length. */
    private static String key(String name) {
        return name.length() <= MAX_NAME ? storable(name) : DigestUtils.sha256Hex(name);
    }

    /** PostgreSQL keeps no zero byte in a text. */
    private static String storable(String text) {
        return text.replace('\0', '\uFFFD');
    }

    private static Entry read(ResultSet row, int index) throws SQLException {
        String runbook = row.getString("remedy");
        String node = row.getString("remedy_node");
        OpenChange change = new OpenChange(
                row.getString("node"),
                row.getString("kind"),
                row.getString("name"),
                row.getString("phrase"),
                row.getString("detail"),
                runbook.isEmpty() ? null : new Remedy(runbook, node.isEmpty() ? null : node));
        Instant since = SqlTimes.read(row, "opened_at");
        return new Entry(change, row.getString("root_id"), since);
    }
}

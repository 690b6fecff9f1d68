package io.quiesce.run.lock;

import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.plan.Plans;
import java.time.Clock;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** The stored state of BMCs in a database of its own, together with the cluster locks and the transcript. */
public final class BmcsInMemory {

    private final DataSource database;
    private final JdbcClient jdbc;
    private final Transcript transcript;

    public BmcsInMemory(DataSource database) {
        this.database = database;
        jdbc = JdbcClient.create(database);
        transcript = PlansInMemory.transcript(database, Clock.systemUTC());
    }

    public BmcsInMemory() {
        this(PlansInMemory.database());
    }

    public BmcIdentities controllers() {
        return new BmcIdentities(jdbc, transcript);
    }

    public Transcript transcript() {
        return transcript;
    }

    public ChangeEntries entries() {
        return TranscriptsInMemory.entries(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());
    }

    public JdbcClient jdbc() {
        return jdbc;
    }

    public ClusterLocks leases() {
        return new ClusterLocks(jdbc, transcript, null);
    }

    public Memos memos(Clock clock) {
        return new Memos(jdbc, new DataSourceTransactionManager(database), transcript, leases(), clock);
    }

    public NodeBoots boots() {
        return new NodeBoots(jdbc, transcript);
    }

    public NodeMachines machines() {
        return new NodeMachines(jdbc, Clock.systemUTC(), transcript);
    }

    public Plans plans() {
        return new Plans(jdbc, Clock.systemUTC(), transcript);
    }

    public MachineLocks locks() {
        return new MachineLocks(jdbc, new DataSourceTransactionManager(database), leases(), transcript);
    }

    /** Gives a run the lock on this cluster. */
    public void hold(String cluster) {
        jdbc.sql("insert into lease (lock_key, cluster, root_id, runbook, person, reason, settings, taken_at, state)"
                        + " values (?, ?, ?, 'r', 'p', '', '{}', current_timestamp, 'held')")
                .params(cluster, cluster, "run of " + cluster)
                .update();
    }
}

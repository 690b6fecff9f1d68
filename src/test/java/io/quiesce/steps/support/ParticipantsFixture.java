package io.quiesce.steps.support;

import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.RunMemosInMemory;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.stacks.openvstorage.steps.OpenVStorageSupport;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Makes {@link Participants} for tests without an engine. No host is skipped at a power-on, so no diagram is read. */
public final class ParticipantsFixture {
    private ParticipantsFixture() {}

    public static Participants of(ClusterLocks locks, Decisions decisions) {
        Clock clock = Clock.systemUTC();
        DataSource database = PlansInMemory.database();
        return new Participants(
                locks,
                decisions,
                new RunValues(RunMemosInMemory.at(clock), locks),
                PlansInMemory.plans(database, clock),
                new ReadOnlyRuns(JdbcClient.create(database), clock),
                null,
                List.of(new OpenVStorageSupport(null, null, null, null, null, null)));
    }
}

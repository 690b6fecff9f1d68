package io.quiesce.steps.support;

import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.RunMemosInMemory;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.lease.PlansInMemory;
import io.quiesce.run.lease.ReadOnlyRuns;
import io.quiesce.stacks.openvstorage.steps.OpenVStorageSupport;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Makes {@link Participants} for tests without an engine. No host is skipped at a power-on, so no diagram is read. */
public final class ParticipantsFixture {
    private ParticipantsFixture() {}

    public static Participants of(Leases leases, Decisions decisions) {
        Clock clock = Clock.systemUTC();
        DataSource database = PlansInMemory.database();
        return new Participants(
                leases,
                decisions,
                new RunValues(RunMemosInMemory.at(clock), leases),
                PlansInMemory.plans(database, clock),
                new ReadOnlyRuns(JdbcClient.create(database), clock),
                null,
                List.of(new OpenVStorageSupport(null, null, null, null, null, null)));
    }
}

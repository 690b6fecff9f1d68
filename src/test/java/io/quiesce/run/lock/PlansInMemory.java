package io.quiesce.run.lock;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.plan.Plans;
import java.time.Clock;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** The plans and machines of a test's own database. */
public final class PlansInMemory {

    private PlansInMemory() {}

    /** Returns a new database that has all tables. */
    public static DataSource database() {
        return TestRows.migratedDatabase();
    }

    public static Plans plans(DataSource database, Clock clock) {
        return new Plans(JdbcClient.create(database), clock, transcript(database, clock));
    }

    public static NodeMachines machines(DataSource database, Clock clock) {
        return new NodeMachines(JdbcClient.create(database), clock, transcript(database, clock));
    }

    static Transcript transcript(DataSource database, Clock clock) {
        return TranscriptsInMemory.transcript(
                JdbcClient.create(database), new DataSourceTransactionManager(database), clock);
    }
}

package io.quiesce.automation.metrics;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import io.quiesce.run.row.RunRows;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Counts runs, steps, questions and drains in the database. Thread-safe.
 *
 * <p>The queries read only the current state and never the history. Even 20,000 finished runs do not slow them down.
 */
@Component
final class CountQueries {

    /** A drain is sampled at least every 30 seconds. A drain without a sample for this long counts as over. */
    private static final Duration DRAIN_GOES_ON = Duration.ofMinutes(5);

    /** The cluster's name is the part of the business key before the first slash. */
    private static final String RUNS = """
            select runbook, locked as cluster, count(*) as number
            from (select runbook,
                    case when position('/' in place) > 0 then substring(place from 1 for position('/' in place) - 1)
                        else coalesce(place, '') end as locked
                from run where state = 'running' and kind = 'MAINTENANCE' and %s) r
            group by runbook, locked""".formatted(RunRows.WITHOUT_PARENT);

    private static final String WORKING = "select count(*) from work where state = 'RUNNING'";

    /** Counts incidents, without their copies in calling processes. Adds stuck clean-ups, which have no incident. */
    private static final String STUCK = """
            select (select count(*) from %s i)
                + (select count(*) from work where state = 'STUCK' and activity_instance_id is null)""".formatted(EngineViews.INCIDENTS);

    private static final String QUESTIONS = """
            select coalesce(c.group_id, '') as "group", count(distinct t.id) as number, min(t.since) as oldest
            from %s t left join %s c on c.task = t.id and c.group_id is not null
            group by coalesce(c.group_id, '')""".formatted(EngineViews.TASKS, EngineViews.CANDIDATES);

    /** Starts from the cluster locks (table {@code lease}), because only a run that holds one can drain. */
    private static final String DRAINS = """
            select latest.cluster, s.unit, sum(s.remaining) as number
            from (select l.cluster, max(s.no) as no
                from lease l
                join sample s on s.root_id = l.root_id
                group by l.cluster, s.drain) latest
            join sample s on s.no = latest.no
            where s.taken_at > ?
            group by latest.cluster, s.unit""";

    private final SqlClient database;
    private final TransactionTemplate oneConnection;
    private final Clock clock;

    CountQueries(JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.oneConnection = new TransactionTemplate(transactions);
        this.oneConnection.setReadOnly(true);
        this.clock = clock;
    }

    Counts countNow() {
        return Objects.requireNonNull(oneConnection.execute(status -> count(clock.instant())));
    }

    private Counts count(Instant now) {
        return new Counts(
                now,
                database.sql(RUNS).list(RunCount.class),
                database.sql(WORKING).single(Long.class),
                database.sql(STUCK).single(Long.class),
                questions(),
                drains(now));
    }

    private List<QuestionCount> questions() {
        return database.sql(QUESTIONS).list(QuestionCount.class);
    }

    private List<DrainCount> drains(Instant now) {
        return database.sql(DRAINS, now.minus(DRAIN_GOES_ON)).list(DrainCount.class);
    }
}

package io.quiesce.automation.metrics;

import io.quiesce.core.database.EngineViews;
import io.quiesce.run.row.RunRows;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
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
    private static final String RUNS =
            """
            select runbook, locked as cluster, count(*) as number
            from (select runbook,
                    case when position('/' in place) > 0 then substring(place from 1 for position('/' in place) - 1)
                        else coalesce(place, '') end as locked
                from run where state = 'running' and kind = 'MAINTENANCE' and %s) r
            group by runbook, locked"""
                    .formatted(RunRows.WITHOUT_PARENT);

    private static final String WORKING = "select count(*) from work where state = 'RUNNING'";

    /** Counts incidents, without their copies in calling processes. Adds stuck clean-ups, which have no incident. */
    private static final String STUCK =
            """
            select (select count(*) from %s i)
                + (select count(*) from work where state = 'STUCK' and activity_instance_id is null)"""
                    .formatted(EngineViews.INCIDENTS);

    private static final String QUESTIONS =
            """
            select coalesce(c.group_id, ''), count(distinct t.id), min(t.since)
            from %s t left join %s c on c.task = t.id and c.group_id is not null
            group by coalesce(c.group_id, '')"""
                    .formatted(EngineViews.TASKS, EngineViews.CANDIDATES);

    /** Starts from the cluster locks (table {@code lease}), because only a run that holds one can drain. */
    private static final String DRAINS =
            """
            select latest.cluster, s.unit, sum(s.remaining)
            from (select l.cluster, max(s.no) as no
                from lease l
                join sample s on s.root_id = l.root_id
                group by l.cluster, s.drain) latest
            join sample s on s.no = latest.no
            where s.taken_at > ?
            group by latest.cluster, s.unit""";

    private final JdbcClient jdbc;
    private final TransactionTemplate oneConnection;
    private final Clock clock;

    CountQueries(JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock) {
        this.jdbc = jdbc;
        this.oneConnection = new TransactionTemplate(transactions);
        this.oneConnection.setReadOnly(true);
        this.clock = clock;
    }

    Counts now() {
        return Objects.requireNonNull(oneConnection.execute(status -> count(clock.instant())));
    }

    private Counts count(Instant now) {
        return new Counts(
                now,
                jdbc.sql(RUNS).query(RunCount.class).list(),
                jdbc.sql(WORKING).query(Long.class).single(),
                jdbc.sql(STUCK).query(Long.class).single(),
                questions(),
                drains(now));
    }

    private List<QuestionCount> questions() {
        return jdbc.sql(QUESTIONS)
                .query((row, index) -> new QuestionCount(
                        row.getString(1), row.getLong(2), row.getTimestamp(3).toInstant()))
                .list();
    }

    private List<DrainCount> drains(Instant now) {
        return jdbc.sql(DRAINS)
                .param(now.minus(DRAIN_GOES_ON).atOffset(ZoneOffset.UTC))
                .query((row, index) -> new DrainCount(row.getString(1), row.getString(2), row.getLong(3)))
                .list();
    }
}

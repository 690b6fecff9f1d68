package io.quiesce.automation.metrics;

import io.quiesce.run.lease.ChildRuns;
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
            select KEY_ as runbook, CLUSTER_ as cluster, count(*) as number
            from (select D.KEY_,
                    case when position('/' in E.BUSINESS_KEY_) > 0
                        then substring(E.BUSINESS_KEY_ from 1 for position('/' in E.BUSINESS_KEY_) - 1)
                        else coalesce(E.BUSINESS_KEY_, '') end as CLUSTER_
                from ACT_RU_EXECUTION E
                join ACT_RE_PROCDEF D on D.ID_ = E.PROC_DEF_ID_
                where E.ID_ = E.ROOT_PROC_INST_ID_ and E.ID_ not in (select root_id from read_only_run)
                    and E.ID_ not in %s) R
            group by KEY_, CLUSTER_"""
                    .formatted(ChildRuns.IDS);

    private static final String WORKING = "select count(*) from work where state = 'RUNNING'";

    /** Counts incidents, without their copies in calling processes. Adds stuck clean-ups, which have no incident. */
    private static final String STUCK =
            """
            select (select count(*) from ACT_RU_INCIDENT where CAUSE_INCIDENT_ID_ is null or CAUSE_INCIDENT_ID_ = ID_)
                + (select count(*) from work where state = 'STUCK' and activity_instance_id is null)""";

    private static final String QUESTIONS =
            """
            select coalesce(L.GROUP_ID_, ''), count(distinct T.ID_), min(T.CREATE_TIME_)
            from ACT_RU_TASK T
            left join ACT_RU_IDENTITYLINK L
                on L.TASK_ID_ = T.ID_ and L.TYPE_ = 'candidate' and L.GROUP_ID_ is not null
            group by coalesce(L.GROUP_ID_, '')""";

    /** Starts from the leases, because only a run that holds a lease can drain. */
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

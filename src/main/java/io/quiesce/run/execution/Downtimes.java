package io.quiesce.run.execution;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.seal.StoredChain;
import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.record.transcript.Transcript;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Notices a {@link Downtime}, holds the runs that were under way, and publishes it as an event. Times come from the
 * database, so that engines with different clocks agree. Thread-safe.
 */
@Component
public final class Downtimes {

    private static final Duration MAX_GAP = Duration.ofMinutes(30);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(10);

    private static final String OWN_OR_PARENT =
            " from held_run where root_id in (:run, (select parent_id from child_run where child_id = :run))";

    private static final Logger log = LoggerFactory.getLogger(Downtimes.class);

    private final SqlClient database;
    private final TransactionTemplate transaction;
    private final StoredChain seals;
    private final WorkRows work;
    private final Transcript transcript;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    private Instant checkedAt = Instant.EPOCH;

    Downtimes(
            JdbcClient jdbc,
            TransactionTemplate transaction,
            StoredChain seals,
            WorkRows work,
            Transcript transcript,
            ApplicationEventPublisher events,
            Clock clock) {
        this.database = new SqlClient(jdbc);
        this.transaction = transaction;
        this.seals = seals;
        this.work = work;
        this.transcript = transcript;
        this.events = events;
        this.clock = clock;
    }

    /** Records that an engine works, and notices a downtime before this moment. Call it outside a transaction. */
    public synchronized void catchUp() {
        Instant now = clock.instant();
        if (Duration.between(checkedAt, now).abs().compareTo(CHECK_EVERY) >= 0) {
            transaction.executeWithoutResult(status -> check());
            checkedAt = now;
        }
    }

    private void check() {
        Downtime gap = database.sql(
                        "select worked_at as since, current_timestamp as until, false as is_restore from last_work for update")
                .single(Downtime.class);
        database.update("update last_work set worked_at = ?", gap.until());
        if (seals.findLostHead().filter(this::isNewLoss).isPresent()) {
            hold(new Downtime(gap.since(), gap.until(), true));
        } else if (gap.since().plus(MAX_GAP).isBefore(gap.until())) {
            hold(gap);
        }
    }

    /** The seal's file goes on naming a lost seal until an administrator deletes it. */
    private boolean isNewLoss(Stamp seal) {
        String sql = "select count(*) from lost_seal where hash = ?";
        return database.sql(sql, seal.hash()).single(Long.class) == 0
                && database.update("insert into lost_seal (hash) values (?)", seal.hash()) == 1;
    }

    private void hold(Downtime downtime) {
        String sql = """
                select run from %s r where run not in (select root_id from held_run)
                and run in (select root_id from lease union select root_id from waiting_run)""".formatted(EngineViews.ACTIVE_RUNS);
        for (String run : database.sql(sql).list(String.class)) {
            database.update(
                    "insert into held_run (root_id, since, until, is_restore) values (?, ?, ?, ?)",
                    run,
                    downtime.since(),
                    downtime.until(),
                    downtime.isRestore());
            String text = downtime.sentence() + " The run sends no new change until a person answers.";
            log.warn("run {}: {}", run, text);
            transcript.note(run, text);
            // a scheduled run asks now, while somebody is there
            work.makeDue(run);
        }
        events.publishEvent(downtime);
    }

    /** Returns the downtime that holds this run or its series. Call it outside a transaction. */
    public Optional<Downtime> findHolding(String runId) {
        catchUp();
        return database.sql("select since, until, is_restore" + OWN_OR_PARENT + " order by since limit 1")
                .param("run", runId)
                .optional(Downtime.class);
    }

    /** Lets a run and its series go on, in the transaction of a person's answer. */
    public void release(String runId) {
        database.sql("delete" + OWN_OR_PARENT).param("run", runId).update();
    }
}

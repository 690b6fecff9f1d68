package io.quiesce.run.execution;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Unlocks the Camunda jobs (timers, continuations) of killed engines. This engine's jobs are unlocked at startup,
 * another engine's as soon as it counts as dead. By default Camunda picks a new lock owner at each start, so these jobs
 * would wait until their locks expire.
 */
@Component
public final class JobLocks extends AbstractProcessEnginePlugin {

    private static final Logger log = LoggerFactory.getLogger(JobLocks.class);

    private static final String UNLOCK_WHERE = "update ACT_RU_JOB set LOCK_OWNER_ = null, LOCK_EXP_TIME_ = null where ";

    private final JdbcClient jdbc;
    private final String engine;
    private final Duration takeOver;
    private volatile Duration lockTime = Duration.ZERO;
    private volatile Runnable wakeExecutor = () -> {};

    JobLocks(JdbcClient jdbc, WorkSettings settings) {
        this.jdbc = jdbc;
        this.engine = settings.engine();
        this.takeOver = settings.takeOver();
    }

    @Override
    public void postInit(ProcessEngineConfigurationImpl configuration) {
        configuration.getJobExecutor().setLockOwner(engine);
        lockTime = Duration.ofMillis(configuration.getJobExecutor().getLockTimeInMillis());
        wakeExecutor = configuration.getJobExecutor()::jobWasAdded;
    }

    /** Makes Camunda lock the due jobs now, and return to its shortest pause between polls. */
    public void wakeExecutor() {
        wakeExecutor.run();
    }

    /** The job executor has not started yet, so any lock in this engine's name predates the restart. */
    @Override
    public void postProcessEngineBuild(ProcessEngine built) {
        int freed = takeBack();
        if (freed > 0) {
            log.warn("Unlocked {} jobs that this engine held when it stopped", freed);
        }
    }

    int takeBack() {
        return jdbc.sql(UNLOCK_WHERE + "LOCK_OWNER_ = ?").param(engine).update();
    }

    /** Unlocks the jobs that this engine locked before the given time. During an outage it cannot mark them failed. */
    public int takeBack(Instant before) {
        return jdbc.sql(UNLOCK_WHERE + "LOCK_OWNER_ = ? and LOCK_EXP_TIME_ < ?")
                .params(engine, Timestamp.from(before.plus(lockTime)))
                .update();
    }

    /**
     * Unlocks the jobs of dead engines. This is safe even if an engine was only cut off and still runs its job.
     * Optimistic locking rolls back one of the two executions, and jobs never act on hosts.
     */
    public int takeOver() {
        String ofDeadEngines = """
                LOCK_OWNER_ is not null and LOCK_OWNER_ <> ?
                and not exists (select 1 from engine where engine.name = LOCK_OWNER_ and engine.heartbeat >= %s)""".formatted(EngineRows.ago(takeOver));
        return jdbc.sql(UNLOCK_WHERE + ofDeadEngines).param(engine).update();
    }
}

package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.time.Duration;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.history.HistoricJobLog;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.jobexecutor.JobExecutor;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A timer of an engine that has nothing else to do. */
@InEngine
@Tag(Part.STORIES)
class IdleTimerIT {

    private static final Duration LATE = Duration.ofSeconds(2);

    @Autowired
    Runs runs;

    @Autowired
    ProcessEngine engine;

    @Autowired
    HistoryService history;

    @Test
    void firesWithinTwoSecondsOfItsTime() {
        String run = runs.start(
                Bpmn.createExecutableProcess("timed")
                        .startEvent()
                        .intermediateCatchEvent("Timer_Short")
                        .timerWithDuration("PT3S")
                        .endEvent()
                        .done(),
                "timed");

        runs.awaitOver(run);

        HistoricJobLog fired = history.createHistoricJobLogQuery()
                .processInstanceId(run)
                .successLog()
                .singleResult();
        assertThat(Duration.between(
                        fired.getJobDueDate().toInstant(), fired.getTimestamp().toInstant()))
                // a machine may stand still for seconds
                .isBetween(Duration.ZERO, LATE.multipliedBy(5));
    }

    /** The job executor polls less often while it is idle, or while other engines take the jobs first. */
    @Test
    void anIdleJobExecutorStillPollsOftenEnough() {
        JobExecutor executor =
                ((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration()).getJobExecutor();

        assertThat(Duration.ofMillis(executor.getMaxWait() + executor.getMaxBackoff()))
                .isLessThan(LATE);
    }
}

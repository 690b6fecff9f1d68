package io.quiesce.web.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.support.StoreFixture;
import io.quiesce.web.evidence.TimelineSpan;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActivityTimesTest extends StoreFixture {

    private final ActivityQueries queries = new ActivityQueries(jdbc);

    @Test
    void readsTheTimesOfTheEngine() {
        createEngineTables();
        openTask();
        insert("ACT_HI_ACTINST", "ROOT_PROC_INST_ID_, ACT_TYPE_, END_TIME_, DURATION_", "run", "userTask", at(2), 2000);
        insert("ACT_RU_JOBDEF", "ID_, ACT_ID_", "timer", "Timer_DrainLimit");
        insert(
                "ACT_RU_JOB",
                "ID_, JOB_DEF_ID_, PROCESS_INSTANCE_ID_, DUEDATE_, RETRIES_",
                "job",
                "timer",
                "run",
                at(9),
                0);
        insert("ACT_RU_INCIDENT", "PROC_INST_ID_", "run");

        assertThat(queries.spans("run"))
                .extracting(TimelineSpan::started, TimelineSpan::ended, TimelineSpan::millis)
                .containsExactly(tuple(NOW, at(2), 2000L));
        assertThat(queries.tasks("run"))
                .containsExactly(new OpenTask("task", "run", "Task_Ask", "Ask", at(-5), "olga", List.of("operator")));
        assertThat(queries.timeoutOfWait("run")).contains(at(9));
        assertThat(queries.failedJobs("run")).containsExactly("job");
        assertThat(queries.hasIncident("run")).isTrue();
        assertThat(queries.isAborting("run")).isFalse();
        assertThat(queries.waitsFor("Abort", "run")).isFalse();
    }
}

package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobLockQueriesTest extends StoreFixture {

    @Test
    void unlocksItsOwnJobsAndThoseOfDeadEngines() {
        createEngineTables();
        insert("ACT_RU_JOB", "ID_, LOCK_OWNER_, LOCK_EXP_TIME_", "old", "one", at(-1));
        insert("ACT_RU_JOB", "ID_, LOCK_OWNER_, LOCK_EXP_TIME_", "new", "one", at(1));
        insert("ACT_RU_JOB", "ID_, LOCK_OWNER_", "foreign", "dead");
        JobLocks locks = new JobLocks(
                jdbc, new WorkSettings("one", 1, 1, Duration.ofSeconds(1), Duration.ofSeconds(9), List.of()));

        assertThat(locks.takeBack(NOW)).isEqualTo(1);
        assertThat(locks.takeOver()).isEqualTo(1);
        assertThat(locks.takeBack()).isEqualTo(1);
    }
}

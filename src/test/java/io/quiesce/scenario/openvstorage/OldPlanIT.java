package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A person approves a plan that has grown old. */
@Tag(Part.LAB)
class OldPlanIT extends ScenarioIT {

    @Autowired
    MovableClock clock;

    @AfterEach
    void putTheClockRight() {
        clock.putRight();
    }

    /** Ages the run's plan, and replaces {@code now} with {@code other} in it. */
    private void ageAndAlterPlan(Run run, String other, String now) {
        clock.putForward(Duration.ofMinutes(16));
        jdbc.sql("update plan set body = replace(body, ?, ?) where root_id = ?")
                .params(now, other, run.id())
                .update();
    }

    /** A restart is planned from a record and the inventory. The inventory changes only while the engine is down. */
    @Test
    void isShownAgainBeforeARestart() {
        Run run = start("open-vstorage-restart", SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        ageAndAlterPlan(run, "ovs-e9", "ovs-e2");
        run.approve();

        assertThat(run.shown("Task_ApprovePlan", "planView").asText())
                .contains("\"where\":\"ovs-e9\"", "power on after the masters");
        run.decide("approver", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
    }
}

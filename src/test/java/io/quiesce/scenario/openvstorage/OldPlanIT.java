package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.openvstorage.shutdown.ShutdownCode;
import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A person approves a plan that has grown old. */
@Tag("matrix")
class OldPlanIT extends ScenarioIT {

    @Autowired
    MovableClock clock;

    @AfterEach
    void putTheClockRight() {
        clock.putRight();
    }

    @Test
    void isShownAgainIfANodeWentOffMeanwhileAndGoesOnIfNothingChanged() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        // a plan counts as old after 15 minutes
        clock.putForward(Duration.ofMinutes(16));
        hosts.power("ovs-e2", "off");
        run.approve();

        assertThat(run.shown("Task_ApprovePlan", "planView").asText())
                .contains("\"agreedBy\":\"operator\"", "will not be done any more");
        ShownFindings.of(run).assertHas(ShutdownCode.OFF_ALREADY);
        assertThat(hosts.effects("vm stopped")).isEmpty();

        clock.putForward(Duration.ofMinutes(16));
        run.decide("approver", "Task_ApprovePlan", "approve");
        // the volumes of the node that is off cannot be flushed
        run.decide("operator", "Task_ResolveFailure", "abandon");
        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");

        assertThat(notes(run))
                .anyMatch(note -> note.startsWith("The plan that operator approved was older than 15 min")
                        && note.endsWith("so a person decides again."))
                .anyMatch(note ->
                        note.startsWith("The plan that approver approved") && note.endsWith("The plan still holds."));
        assertThat(jdbc.sql("select person from decision where root_id = ? and task = 'Task_ApprovePlan' order by no")
                        .param(run.id())
                        .query(String.class)
                        .list())
                .containsExactly("operator", "approver");
    }

    /** Ages the run's plan, and replaces {@code now} with {@code other} in it. */
    private void ageAndAlterPlan(Run run, String other, String now) {
        clock.putForward(Duration.ofMinutes(16));
        jdbc.sql("update plan set body = replace(body, ?, ?) where root_id = ?")
                .params(now, other, run.id())
                .update();
    }

    @Test
    void isShownAgainBeforeAServerIsStopped() {
        Run run = start("open-vstorage-stop-server", Run.with(SHUTDOWN, "node", "ovs-e1"));
        run.awaitTask("Task_ApprovePlan");
        ageAndAlterPlan(run, "web99", "web01");
        run.approve();

        assertThat(run.shown("Task_ApprovePlan", "planView").asText())
                .contains("will be done too", "stop the virtual machine web01", "stop the virtual machine web99");
        run.decide("approver", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
    }

    /** A restart is planned from a record and the inventory. The inventory changes only while the engine is down. */
    @Test
    void isShownAgainBeforeARestart() {
        Run run = start("open-vstorage-restart", SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        ageAndAlterPlan(run, "ovs-e9", "ovs-e2");
        run.approve();

        assertThat(run.shown("Task_ApprovePlan", "planView").asText())
                .contains("\"where\":\"ovs-e9\"", "switch on after the masters");
        run.decide("approver", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_RestartWasAbandoned");
    }
}

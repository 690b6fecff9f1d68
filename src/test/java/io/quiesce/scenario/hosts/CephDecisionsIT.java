package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The command lines of the shutdown fail where Ceph has no majority of monitors, and never report that nothing is left. */
@Tag("matrix")
class CephDecisionsIT extends CephScenarioIT {

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @Autowired
    MovableClock clock;

    @AfterEach
    void putTheClockRight() {
        clock.putRight();
    }

    /** Advances the clock past the time limit of a step that keeps retrying. */
    private void exceedTimeLimit(Run run, String step, int commands) {
        await().atMost(PATIENCE)
                .until(() ->
                        jdbc.sql("select count(*) from command where root_id = ? and step = ? and ended_at is not null")
                                        .params(run.id(), step)
                                        .query(Integer.class)
                                        .single()
                                >= commands);
        clock.putForward(Duration.ofMinutes(3));
    }

    private void goOnWithoutKnowing(Run run, int commands) {
        exceedTimeLimit(run, "Task_SampleCommand", commands);
        run.resolveFailure("timed out", "skip");
        assertThat(run.shown("approver", "Task_ConfirmGoingOn", "force").toString())
                .contains("Go on although nobody can say what is left?");
        run.decide("approver", "Task_ConfirmGoingOn", "confirm");
    }

    @Test
    void noHostGoesOffIfAFailedCommandIsAbandoned() {
        List.of("ce-1", "ce-2").forEach(node -> byHand(node, "systemctl stop 'ceph-mon@*'"));
        Run run = approved("ceph-shutdown", WHOLE);
        goOnWithoutKnowing(run, 3);
        goOnWithoutKnowing(run, 6);

        run.resolveFailure("timed out", "abandon");

        assertEnd(run, "End_ShutdownAbandoned");
        assertThat(hosts.off()).isEmpty();
    }
}

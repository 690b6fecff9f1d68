package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.vxvm.plan.LeaveCode;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Two nodes without a cluster monitor, so the runbooks control applications, mounts and membership directly. */
@Tag("matrix")
class BareIT extends VxScenarioIT {

    @Override
    public String cluster() {
        return "vx-lab-bare";
    }

    @BeforeEach
    void nobodyLeftBefore() {
        jdbc.sql("delete from leave_record").update();
    }

    @Tag("slice")
    @Test
    void aNodeLeavesAndComesBackWithItsMountAndItsApplication() {
        Run leave = start(LEAVE, of("vb-2"));
        assertThat(leave.shown("Task_ApprovePlan", "planView").asText())
                .contains("needs consent", "unmount /data", "halt batch");
        ShownFindings.of(leave).assertHas(LeaveCode.ONE_SURVIVOR);
        leave.approve();

        assertEnd(leave, "End_NodeHasLeftCleanly");
        assertThat(happened("application stopped")).containsExactly("batch");
        assertThat(happened("unmounted")).containsExactly("/data");
        assertThat(happened("left cluster")).containsExactly("vb-2");

        Run rejoin = rejoining("vb-2");

        assertEnd(rejoin, "End_NodeIsBack");
        assertThat(happened("joined cluster")).containsExactly("vb-2");
        assertThat(happened("mounted")).containsExactly("/data");
        assertThat(happened("application started")).containsExactly("batch");
        assertThat(sent("vxclustadm -m vcs -t gab startnode")).isEqualTo(1);
        assertThat(sent("rw,cluster,delaylog,largefiles,ioerror=mdisable"))
                .as("mounted with the options that it had")
                .isEqualTo(1);
        assertThat(hosts.effects("resync begun")).isEmpty();
    }

    @Test
    void theMasterComesBackAsTheCfsPrimaryThatItWas() {
        assertEnd(leaving("vb-1"), "End_NodeHasLeftCleanly");
        assertThat(happened("master moved")).containsExactly("vb-2");

        assertEnd(rejoining("vb-1"), "End_NodeIsBack");

        assertThat(hosts.effects("primary moved"))
                .extracting(LabHosts.Effect::node)
                .containsExactly("vb-2", "vb-1");
        assertThat(happened("mounted")).containsExactly("/data");
        assertThat(happened("master moved")).containsExactly("vb-2");
    }

    // A leave that waits

    @Autowired
    MovableClock clock;

    @AfterEach
    void putTheClockRight() {
        clock.putRight();
    }

    private void passAndLookAgain(Run run, Duration time) {
        int looks = samples(run, "leave").size();
        clock.putForward(time);
        awaitUntil(() -> samples(run, "leave").size() > looks && pause(run) != null);
    }

    /** Returns the pause between the run's last probe and its next, or null during a probe. */
    private Duration pause(Run run) {
        return jdbc
                .sql("select due_at, (select max(ended_at) from command where root_id = work.root_id) as looked"
                        + " from work where root_id = ? and state = 'QUEUED'")
                .param(run.id())
                .query((row, index) -> Duration.between(moment(row.getObject(2)), moment(row.getObject(1))))
                .list()
                .stream()
                .findFirst()
                .orElse(null);
    }

    private static Instant moment(Object timestamp) {
        return ((OffsetDateTime) timestamp).toInstant();
    }

    private long flowNodes(Run run) {
        return jdbc.sql("select count(*) from act_hi_actinst where root_proc_inst_id_ = ?")
                .param(run.id())
                .query(Long.class)
                .single();
    }

    private List<String> unansweredLines(Run run) {
        return jdbc.sql("select line from command where root_id = ? and ended_at is null")
                .param(run.id())
                .query(String.class)
                .list();
    }

    @Test
    void aLeaveWaitsForHoursWithoutASessionAThreadOrARowOfHistory() {
        hosts.fault("vb-2", "volume-reopened", Map.of("volume", "datadg/journal", "when", "leave"));
        Run leave = leaving("vb-2");
        awaitEffect("volume opened");
        awaitUntil(() -> samples(leave, "leave").toString().contains("datadg/journal is open") && pause(leave) != null);
        long nodesReached = flowNodes(leave);

        for (int tenMinutes = 0; tenMinutes < 24; tenMinutes++) {
            passAndLookAgain(leave, Duration.ofMinutes(10));
        }

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(pause(leave)).isBetween(Duration.ofSeconds(25), Duration.ofSeconds(31));
            assertThat(hosts.atWork("vb-2")).as("sessions that somebody holds").isEmpty();
            assertThat(hosts.atWork("vb-1")).isEmpty();
            assertThat(unansweredLines(leave)).isEmpty();
        });
        assertThat(leave.tasks()).isEmpty();
        assertThat(flowNodes(leave)).isEqualTo(nodesReached).isLessThan(600);
        hosts.mend("vb-2", "volume-reopened");
        clock.putForward(Duration.ofSeconds(30));
        assertEnd(leave, "End_NodeHasLeftCleanly");
        assertThat(happened("leave begun")).containsExactly("vb-2");
        assertThat(hosts.effects("leave asked again")).isEmpty();
        assertThat(flowNodes(leave)).isLessThan(600);
    }
}

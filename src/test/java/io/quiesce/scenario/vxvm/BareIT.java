package io.quiesce.scenario.vxvm;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.REQUEST_REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.support.Part;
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
@Tag(Part.LAB)
class BareIT extends VxScenarioIT {

    private static final String LONG_DRAIN = "Task_DecideLongDrain";

    @Autowired
    MovableClock clock;

    @Override
    public String cluster() {
        return "vx-lab-bare";
    }

    @BeforeEach
    void nobodyLeftBefore() {
        jdbc.sql("delete from memo where name = 'leave'").update();
    }

    @Test
    void aNodeLeavesAndComesBackWithItsMountAndItsApplication() {
        Run leave = start(LEAVE, variablesFor("vb-2"));
        assertThat(leave.shown("Task_ApprovePlan", "planView").asText())
                .contains("needs consent", "unmount /data", "stop batch");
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
    void aLeaveOutlastsItsHoldersALateRefusalALostAnswerAndHoursOfWaiting() {
        hosts.fault("vb-2", "nfs-export", Map.of("mount", "/data"));
        hosts.fault("vb-2", "checkpoint-mounted", Map.of("mount", "/data", "name", "nightly"));
        hosts.fault("vb-2", "mntlock", Map.of("mount", "/data", "key", "backup"));
        hosts.fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd"));
        // VxVM 3.1 refuses a leave while a volume is open, here after 40 seconds of lab time
        hosts.fault("vb-2", "stopnode-refuses", Map.of("seconds", 40));
        Run leave = start(LEAVE, Run.with(variablesFor("vb-2"), "drainLimit", "PT2S"));
        ShownFindings.of(leave).assertHas(OpenVolumeCode.HELD_BY_EXPORT);
        assertThat(leave.shown("Task_ApprovePlan", "planView").toString()).contains("/data_nightly");
        leave.approve();

        awaitSample(leave, "volumes", "NFS");
        assertThat(hosts.effects("unmounted")).isEmpty();
        hosts.fix("vb-2", "nfs-export");
        awaitUntil(() -> !leave.shown(LONG_DRAIN, "drain").toString().contains("NFS"));
        assertThat(leave.shown(LONG_DRAIN, "drain").toString()).contains("dd");
        leave.decide("operator", LONG_DRAIN, "offline-anyway");
        leave.decide("approver", "Task_ConfirmForce", "confirm");

        leave.assertThatFailure().hasReason(REQUEST_REFUSED).mentions("shared volumes are open");
        assertThat(hosts.effects("leave begun")).isEmpty();
        hosts.fix("vb-2", "process-holder");
        hosts.fix("vb-2", "stopnode-refuses");
        hosts.fault("vb-2", "drops-line", Map.of("match", "stopnode", "when", "during"));
        hosts.fault("vb-2", "volume-reopened", Map.of("volume", "datadg/journal", "when", "leave"));
        leave.decide("operator", "Task_ResolveFailure", "retry");

        awaitSample(leave, "leave", "dsmc");
        assertCannotBeAborted(leave);
        assertWaitsForHoursWithoutASessionOrARowOfHistory(leave);
        hosts.fix("vb-2", "volume-reopened");
        clock.putForward(Duration.ofSeconds(30));

        assertEnd(leave, "End_NodeHasLeftCleanly");
        assertThat(notes(leave)).contains("vb-2 has left cleanly: confirmed by the node and by vb-1");
        assertAskedOnce("vb-2");
        assertThat(unansweredLines(leave)).isEmpty();
        assertThat(happened("unmounted")).containsExactly("/data_nightly", "/data");
        assertThat(hosts.effects("forced unmount")).isEmpty();
    }

    private void assertCannotBeAborted(Run leave) {
        Desk.Answer answer = leave.abort("operator", "the module has not arrived");

        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.message()).contains("past the point of no return", "vb-2 was asked to leave at");
        assertThat(leave.ended()).isFalse();
        assertThat(sent("kill -TERM")).isZero();
    }

    private void assertWaitsForHoursWithoutASessionOrARowOfHistory(Run leave) {
        awaitUntil(() -> pause(leave) != null);
        long nodesReached = flowNodes(leave);

        for (int hour = 0; hour < 4; hour++) {
            passAndLookAgain(leave, Duration.ofHours(1));
        }

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(pause(leave)).isBetween(Duration.ofSeconds(25), Duration.ofSeconds(31));
            assertThat(hosts.atWork("vb-2")).as("sessions that somebody holds").isEmpty();
            assertThat(hosts.atWork("vb-1")).isEmpty();
            // the request is one entry, which runs until the node has left
            assertThat(unansweredLines(leave)).singleElement().asString().endsWith("vxclustadm stopnode");
        });
        assertThat(leave.tasks()).isEmpty();
        assertThat(flowNodes(leave)).isEqualTo(nodesReached).isLessThan(600);
    }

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
}

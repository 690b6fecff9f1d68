package io.quiesce.scenario.vxvm;

import static io.quiesce.vxvm.steps.state.VxvmFailureReason.REQUEST_REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.vxvm.plan.OpenVolumeCode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A leave does no harm where no monitor controls CVM: {@code vxclustadm stopnode} waits in the kernel, without limit and with
 * no way back, until the last shared volume is closed.
 */
@Tag("matrix")
class BareLeaveSafetyIT extends VxScenarioIT {

    private static final Map<String, Object> OPENED_AGAIN = Map.of("volume", "datadg/journal", "when", "leave");

    @Override
    public String cluster() {
        return "vx-lab-bare";
    }

    /** A leave that has begun and waits, since a backup opened a volume in that moment. */
    private Run waitingLeave() {
        hosts.fault("vb-2", "volume-reopened", OPENED_AGAIN);
        Run run = leaving("vb-2");
        awaitEffect("volume opened");
        return run;
    }

    private void backupEnds() {
        hosts.mend("vb-2", "volume-reopened");
    }

    // Past the point of no return

    @Tag("ci")
    @Test
    void aLeaveWhoseAnswerIsLostIsNotRepeatedAndCannotBeAborted() {
        hosts.fault("vb-2", "drops-line", Map.of("match", "stopnode", "when", "during"));
        Run run = waitingLeave();
        awaitSample(run, "leave", "dsmc");

        Desk.Answer answer = run.abort("operator", "the module has not arrived");

        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.message()).contains("past the point of no return", "vb-2 was asked to leave at");
        assertThat(run.ended()).isFalse();
        assertThat(sent("kill -TERM")).isZero();
        assertThat(hosts.effects("process ended")).isEmpty();
        backupEnds();
        assertEnd(run, "End_NodeHasLeftCleanly");
        assertThat(notes(run)).contains("vb-2 has left cleanly: it says so itself, and so does vb-1");
        assertAskedOnce("vb-2");
    }

    // Left, but not cleanly

    @Test
    void aNodeThatCrashesWhileItLeavesHasNotLeftCleanly() {
        hosts.fault("vb-2", "crash-while-leaving", Map.of());

        Run run = waitingLeave();

        assertEnd(run, "End_NodeHasLeftNotCleanly");
        assertThat(happened("left cluster uncleanly")).containsExactly("vb-2");
        // the lab records an effect a moment after a probe can see the new state
        awaitEffect("resync done");
        assertThat(happened("resync done")).containsExactly("datadg/journal");
        assertThat(lastSample(run, "recovery")).isEqualTo("[]");
    }

    // Refused by the node

    /** Two people agree to a leave with an open volume, but the node refuses. */
    private Run refusedLeave() {
        // VxVM 3.1 refuses a leave while a volume is open, instead of waiting
        hosts.fault("vb-2", "stopnode-refuses", Map.of("seconds", 40));
        hosts.fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd"));
        Run run = leaving("vb-2", Map.of("drainLimit", "PT2S"));
        goOnAnyway(run, "dd");
        run.decide("approver", "Task_ConfirmForce", "confirm");
        return run;
    }

    @Test
    void aNodeThatRefusesToLeaveIsAskedAgainWhenItsVolumeIsClosed() {
        // the refusal comes late, after 40 seconds of lab time
        Run run = refusedLeave();

        run.assertThatFailure().hasReason(REQUEST_REFUSED).mentions("shared volumes are open");
        assertThat(hosts.effects("leave begun")).isEmpty();
        hosts.mend("vb-2", "process-holder");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vb-2");
    }

    // Mounts

    @Tag("ci")
    @Test
    void aFileSystemIsNotUnmountedWhileItIsExported() {
        hosts.fault("vb-2", "nfs-export", Map.of("mount", "/data"));
        Run run = start(LEAVE, of("vb-2"));
        ShownFindings.of(run).assertHas(OpenVolumeCode.HELD_BY_EXPORT);
        run.approve();

        awaitSample(run, "volumes", "NFS");
        assertThat(hosts.effects("unmounted")).isEmpty();
        hosts.mend("vb-2", "nfs-export");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertThat(happened("unmounted")).containsExactly("/data");
        assertThat(hosts.effects("forced unmount")).isEmpty();
    }

    @Test
    void aMountThatIsLockedIsUnlockedWithItsKey() {
        hosts.fault("vb-2", "mntlock", Map.of("mount", "/data", "key", "backup"));

        assertEnd(leaving("vb-2"), "End_NodeHasLeftCleanly");

        assertThat(happened("unmounted")).containsExactly("/data");
        assertThat(hosts.effects("forced unmount")).isEmpty();
    }
}

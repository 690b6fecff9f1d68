package io.quiesce.scenario.vxvm;

import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.vxvm.plan.OpenVolumeCode;
import io.quiesce.vxvm.vcs.VcsCode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leave does no harm under VCS, which unmounts busy file systems by force and alone may take the node out. */
@Tag("matrix")
class LeaveSafetyIT extends VxScenarioIT {

    private static final Map<String, Object> RAW_HOLDER =
            Map.of("target", "rawdg/rawvol", "command", "dd", "user", "backup");

    // Not while a volume is open

    @Tag("ci")
    @Test
    void aLeaveWithAnOpenVolumeNeedsASecondPerson() {
        hosts.fault("vx-4", "process-holder", RAW_HOLDER);
        Run run = leaving("vx-4", Map.of("drainLimit", "PT2S"));
        goOnAnyway(run, "dd");
        Desk.Answer alone = run.answer("operator", "Task_ConfirmForce", Map.of("decision", "confirm"));
        assertThat(alone.status()).isGreaterThanOrEqualTo(400);
        assertNobodyWasAskedToLeave();

        run.decide("approver", "Task_ConfirmForce", "confirm");

        awaitSample(run, "leave", "rawdg/rawvol is open");
        assertThat(lastSample(run, "leave")).contains("dd");
        assertThat(hosts.effects("left cluster")).isEmpty();
        hosts.mend("vx-4", "process-holder");
        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vx-4");
    }

    @Test
    void aLeaveWaitsForEachObstacleThatCameAfterThePlan() {
        Run run = leaving("vx-4");
        // 0 seconds means until the fault is mended
        hosts.fault("vx-2", "other-reconfiguration", Map.of("seconds", 0));
        awaitSample(run, "leave", "another reconfiguration is running");
        assertNobodyWasAskedToLeave();

        hosts.fault("vx-4", "frozen-group", Map.of("group", "cvm"));
        hosts.mend("vx-2", "other-reconfiguration");
        awaitSample(run, "leave", "the service group cvm is frozen");
        hosts.fault("vx-4", "process-holder", RAW_HOLDER);
        hosts.mend("vx-4", "frozen-group");
        awaitSample(run, "leave", "was opened again");
        awaitSampleWithout(run, "another reconfiguration");
        assertThat(lastSample(run, "leave")).contains("rawdg/rawvol", "dd");
        assertNobodyWasAskedToLeave();

        hosts.mend("vx-4", "process-holder");
        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vx-4");
    }

    private void awaitSampleWithout(Run run, String words) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !lastSample(run, "leave").contains(words));
    }

    // Asked once

    @Test
    void aLeaveWhoseAnswerIsLostIsNotAskedForAgain() {
        hosts.fault("vx-4", "drops-line", Map.of("match", "-offline cvm", "when", "during"));
        // keeps the group stopping long enough for a second request to be possible
        hosts.fault("vx-4", "volume-reopened", Map.of("volume", "rawdg/rawvol", "when", "leave"));
        Run run = leaving("vx-4");
        awaitSample(run, "leave", "rawdg/rawvol is open");

        hosts.mend("vx-4", "volume-reopened");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vx-4");
    }

    @Test
    void aLeaveThatNeverReachedTheNodeIsAskedForOnce() {
        hosts.fault("vx-4", "drops-line", Map.of("match", "-offline cvm", "when", "before"));

        assertEnd(leaving("vx-4"), "End_NodeHasLeftCleanly");

        assertAskedOnce("vx-4");
    }

    // Blocked plans

    @Tag("ci")
    @Test
    void aPlanIsNotApprovedWhileAGroupIsFrozen() {
        hosts.fault("vx-4", "frozen-group", Map.of("group", "ora_mnt"));
        Run run = start(LEAVE, of("vx-4"));

        Desk.Answer answer = run.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve"));

        assertThat(answer.status()).as(answer.body().toString()).isGreaterThanOrEqualTo(400);
        assertThat(answer.message()).contains("cannot be approved while something blocks it");
        ShownFindings.of(run).assertRefusedFor(VcsCode.FROZEN, answer);
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertEnd(run, "End_PlanWasRejected");
        assertNobodyWasAskedToLeave();
        assertThat(hosts.effects()).isEmpty();
    }

    @Test
    void aCheckpointIsUnmountedBeforeItsFileSystem() {
        hosts.fault("vx-4", "checkpoint-mounted", Map.of("mount", "/oradata", "name", "nightly"));
        hosts.fault("vx-1", "engine-shutdown", Map.of("value", "PromptLocal"));
        Run run = start(LEAVE, of("vx-4"));
        assertThat(run.shown("Task_ApprovePlan", "planView").toString()).contains("/oradata_nightly");
        ShownFindings.of(run).assertHas(VcsCode.ENGINE_SHUTDOWN_PROMPTS, "PromptLocal");

        run.approve();

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertThat(happened("unmounted")).startsWith("/oradata_nightly").contains("/oradata");
        assertThat(hosts.effects("forced unmount")).isEmpty();
        assertThat(sent("hastop")).isZero();
        assertThat(hosts.effects("engine stopped")).isEmpty();
    }

    @Test
    void aMountOfVcsThatIsLockedWithAKeyOfSomebodyElseIsNotForced() {
        hosts.fault("vx-4", "mntlock", Map.of("mount", "/oradata", "key", "backup"));
        Run run = start(LEAVE, of("vx-4"));
        ShownFindings.of(run).assertHas(OpenVolumeCode.FOREIGN_KEY, "/oradata", "");
        run.approve();

        run.assertThatFailure().hasReason(TIMED_OUT).mentions("ora_mnt");
        assertNobodyWasAskedToLeave();
        assertThat(hosts.effects("forced unmount")).isEmpty();
        hosts.mend("vx-4", "mntlock");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vx-4");
    }

    // Aborted before the leave

    @Tag("ci")
    @Test
    void aLeaveIsAbortedWhileAGroupDoesNotStop() {
        hosts.fault("vx-3", "group-will-not-stop", Map.of("group", "oradb"));
        Run run = leaving("vx-3");
        await().atMost(Duration.ofSeconds(60)).until(() -> sent("hagrp -switch oradb") > 0);

        assertAborts(run);

        assertThat(hosts.effects("unmounted")).isEmpty();
    }

    private void assertAborts(Run run) {
        Desk.Answer answer = run.abort("operator", "the module has not arrived");
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(202);
        assertEnd(run, "End_LeaveWasAborted");
        assertNobodyWasAskedToLeave();
        assertThat(notes(run)).noneMatch(note -> note.startsWith("Left behind"));
    }
}

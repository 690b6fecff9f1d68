package io.quiesce.story.patching;

import static io.quiesce.steps.support.StepFailureReason.STACK_PACKAGES_CHANGED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.remote.hosts.PackageManager;
import io.quiesce.steps.machines.PatchCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A patch leaves the packages of the stack alone. The node ce-3 has {@code patch: auto}, and ce-4 a line of its own. */
@Tag(Part.STORIES)
class PatchStoriesIT extends Story<ScriptedCeph> {

    PatchStoriesIT() {
        super(ScriptedCeph::new);
    }

    private StoryRun patch(String node) {
        return start("ceph-reboot-host", Map.of("node", node, "patch", true));
    }

    @Test
    void autoShowsItsCommandAndIsBlockedBeforeAnythingStopsIfItWouldUpgradeTheStack() {
        hosts.fault("ce-3", Fault.PATCH_UPGRADES_STACK);
        StoryRun blocked = patch("ce-3");

        blocked.findings().assertHas(PatchCode.TOUCHES_STACK, List.of("ceph-base"));
        blocked.findings().assertHas(PatchCode.AUTO_COMMAND, PackageManager.APT.patchLine());
        blocked.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        blocked.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();

        hosts.fix("ce-3", Fault.PATCH_UPGRADES_STACK);
        patch("ce-3").approve().endsAt("End_HostIsBack");
        assertThat(hosts.changes("patch")).containsExactly("ce-3");
    }

    @Test
    void aRemovalThatAppearsAfterThePlanStopsTheDownloadUntilANewPlanHasNamedIt() {
        StoryRun run = patch("ce-3");
        run.asks("Task_ApprovePlan");
        hosts.fault("ce-3", Fault.PATCH_REMOVES_PACKAGE);

        run.approve().failsAt("Task_DownloadPatches", "ce-3").answer("abandon");
        run.endsAt("End_RebootAbandoned");
        assertThat(hosts.changes()).isEmpty();

        StoryRun again = patch("ce-3");
        again.findings().assertHas(PatchCode.REMOVES, "backup-client");
        again.approve().endsAt("End_HostIsBack");
    }

    @Test
    void theApprovalOfASeriesCoversTheRemovalsOfItsTurns() {
        hosts.fault("ce-3", Fault.PATCH_REMOVES_PACKAGE);
        StoryRun series = start("ceph-rolling-reboot", Map.of("onlyNodes", "ce-3", "patch", true));
        series.findings().assertHas(PatchCode.REMOVES, "backup-client");

        series.approve().endsAt("End_NodesAreRebooted");
    }

    @Test
    void aHostWithNothingToInstallAndNoNeedOfARebootIsNotDrained() {
        Map<String, Object> ifNeeded = Map.of("node", "ce-3", "patch", true, "onlyIfNeeded", true);
        start("ceph-reboot-host", ifNeeded).approve().endsAt("End_HostIsBack");
        int before = hosts.changes().size();

        start("ceph-reboot-host", ifNeeded).approve().endsAt("End_NoRebootNeeded");

        assertThat(hosts.changes()).hasSize(before + 1).endsWith("download ce-3");
    }

    @Test
    void oldPackageListsDoNotShowThatThereIsNothingToInstall() {
        hosts.patchByHand("ce-3");
        hosts.on("needs-reboot", (node, line) -> ScriptedCeph.exits(1, ""));
        hosts.fault("ce-3", Fault.MIRROR_DOWN);
        StoryRun run = start("ceph-reboot-host", Map.of("node", "ce-3", "patch", true, "onlyIfNeeded", true));

        run.approve().failsAt("Task_DownloadPatches").answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes("patch")).containsExactly("ce-3");
    }

    @Test
    void aRunThatHasPatchedWithoutARebootSaysSo() {
        hosts.on("needs-reboot", (node, line) -> ScriptedCeph.exits(1, ""));

        start("ceph-reboot-host", Map.of("node", "ce-3", "patch", true, "onlyIfNeeded", true))
                .approve()
                .endsAt("End_PatchedWithoutReboot");

        assertThat(hosts.changes("patch")).containsExactly("ce-3");
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void anOwnLineThatHasUpgradedTheStackIsAskedAboutUntilSomebodyAcceptsIt() {
        hosts.fault("ce-4", Fault.PATCH_UPGRADES_STACK);
        StoryRun run = patch("ce-4").approve();

        run.failsAt("Task_PatchHosts").because(STACK_PACKAGES_CHANGED).answer("retry");
        StoryRun.Question again = run.failsAt("Task_PatchHosts").because(STACK_PACKAGES_CHANGED);
        assertThat(again.shows("failure").path("text").asText()).contains("ceph-base (2, was 1)");
        assertThat(hosts.changes("reboot")).isEmpty();
        again.answer("skip");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes("patch")).containsExactly("ce-4");
        assertThat(hosts.changes("reboot")).containsExactly("ce-4");
    }
}

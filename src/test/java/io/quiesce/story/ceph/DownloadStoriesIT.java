package io.quiesce.story.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The host ce-3 has {@code patch: auto}. The others have a command of their own. */
@Tag(Part.STORIES)
class DownloadStoriesIT extends Story<ScriptedCeph> {

    private static final String DOWNLOAD = "Task_DownloadPatches";
    private static final String BACK = "End_HostIsBack";
    private static final String REFRESH = "refresh || exit";

    DownloadStoriesIT() {
        super(ScriptedCeph::new);
    }

    private StoryRun patch(String node) {
        return start("ceph-reboot-host", Map.of("node", node, "patch", true));
    }

    private static List<String> patchLines(StoryRun run) {
        return run.column("select line from command where root_id = ? and name = 'Patch the host' order by no");
    }

    @Test
    void thePlanHasTheDownloadBeforeTheDrainAndThePatchSkipsTheRefresh() {
        StoryRun run = patch("ce-3");
        assertThat(run.asks("Task_ApprovePlan").shows("planView").path("steps").toString())
                .containsSubsequence("Download patches", "Set noout", "Patch and reboot host");

        run.approve().endsAt(BACK);

        assertThat(hosts.changes()).startsWith("download ce-3").contains("patch ce-3");
        assertThat(patchLines(run)).singleElement().asString().doesNotContain(REFRESH);
    }

    @Test
    void aUsersOwnCommandGetsNoDownload() {
        StoryRun run = patch("ce-2");
        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString()).doesNotContain("Download");

        run.approve().endsAt(BACK);

        assertThat(hosts.changes("download")).isEmpty();
    }

    @Test
    void aMirrorThatIsDownStopsTheRunBeforeAnythingIsDrained() {
        hosts.fault("ce-3", Fault.MIRROR_DOWN);
        StoryRun run = patch("ce-3").approve();

        StoryRun.Question failure = run.failsAt(DOWNLOAD, "ce-3");
        assertThat(failure.shows("failure").toString()).contains("Failed to fetch");
        assertThat(hosts.changes()).isEmpty();

        hosts.fix("ce-3", Fault.MIRROR_DOWN);
        failure.answer("retry");
        run.endsAt(BACK);
    }

    @Test
    void newPackageListsThatWouldUpgradeCephStopTheRunAndNothingIsLeftToPutBack() {
        StoryRun run = patch("ce-3");
        run.asks("Task_ApprovePlan");
        hosts.fault("ce-3", Fault.PATCH_UPGRADES_STACK);

        run.approve().failsAt(DOWNLOAD, "ce-3").answer("abandon");

        run.endsAt("End_RebootAbandoned");
        assertThat(hosts.changes()).isEmpty();
        assertThat(run.openChanges()).isEmpty();
        assertThat(run.notes()).noneMatch(note -> note.contains("not rolled back"));
    }

    @Test
    void afterASkipThePatchFetchesItsOwnLists() {
        hosts.fault("ce-3", Fault.MIRROR_DOWN);
        StoryRun run = patch("ce-3").approve();

        run.failsAt(DOWNLOAD, "ce-3").answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(patchLines(run)).singleElement().asString().contains(REFRESH);
    }

    @Test
    void aSecondPatchFetchesNewLists() {
        hosts.fault("ce-3", Fault.PATCH_FAILS);
        StoryRun run = patch("ce-3").approve();
        StoryRun.Question failure = run.failsAt("Task_PatchHosts", "ce-3");
        hosts.fix("ce-3", Fault.PATCH_FAILS);

        failure.answer("retry");

        run.endsAt(BACK);
        assertThat(patchLines(run)).map(line -> line.contains(REFRESH)).containsExactly(false, true);
    }

    @Test
    void theDownloadWaitsForAnotherPackageManager() {
        StoryRun run = patch("ce-3");
        run.asks("Task_ApprovePlan");
        hosts.fault("ce-3", Fault.FOREIGN_UPGRADE);
        run.approve();

        time.pass(Duration.ofMinutes(1));
        assertThat(hosts.changes()).isEmpty();

        hosts.fix("ce-3", Fault.FOREIGN_UPGRADE);
        run.endsAt(BACK);
    }

    @Test
    void aRefusalAfterTheDownloadHasNoDrainToUndo() {
        StoryRun run = patch("ce-3");
        run.asks("Task_ApprovePlan");
        hosts.answer("may-stop", 2, "Only 1 of 3 monitors is left.\nobject: mon.ce-3");

        run.approve().asks("Task_ResolveFailure").because(StepFailureReason.CANNOT_SPARE);

        assertThat(hosts.changes()).containsExactly("download ce-3");
    }
}

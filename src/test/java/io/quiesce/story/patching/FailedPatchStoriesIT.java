package io.quiesce.story.patching;

import static io.quiesce.steps.applications.OpenChangeCode.PATCH_FAILED;
import static io.quiesce.steps.support.StepFailureReason.PATCH_NOT_REPAIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.steps.StepTries;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A patch of db-1 fails. Plans warn of that until a patch succeeds, or a person has accepted it. */
@Tag(Part.STORIES)
class FailedPatchStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-reboot-host";
    private static final String PATCH = "Task_PatchHosts";
    private static final String BACK = "End_HostIsBack";
    private static final Map<String, Object> NODE = Map.of("node", "db-1");
    private static final CommandResult DISK_FULL = ScriptedCluster.exits(100, "No space left on device");

    FailedPatchStoriesIT() {
        super(ScriptedHosts::new);
    }

    private void patchAnswers(CommandResult result) {
        hosts.on("install-updates", (node, line) -> result);
    }

    private StoryRun patching(CommandResult result) {
        patchAnswers(result);
        return start(RUNBOOK, Map.of("node", "db-1", "patch", true)).approve();
    }

    private void failAndRestart() {
        StoryRun run = patching(DISK_FULL);
        run.failsAt(PATCH).answer("abandon");
        run.endsAt("End_RebootAbandoned");
        assertThat(run.page("live").at("/cluster/button/runbook").asText()).isEqualTo("hosts-restart");
        StoryRun restart = start("hosts-restart").approve();
        restart.endsAt("End_HostsAreBack");
        assertThat(restart.openChanges()).containsExactly("db-1 failed-patch");
        assertThat(restart.page("live").at("/cluster/button/runbook").asText()).isEqualTo(RUNBOOK);
    }

    @ParameterizedTest
    @CsvSource({"hosts-rolling-reboot, End_NodesAreRebooted", "hosts-shutdown, End_HostsAreOff"})
    void theWarningOutlastsARestartAndEndsOnceItIsAccepted(String runbook, String end) {
        failAndRestart();

        StoryRun next = start(runbook);
        next.findings().assertHas(PATCH_FAILED);
        next.approve().endsAt(end);

        assertThat(next.openChanges()).doesNotContain("db-1 failed-patch");
    }

    @Test
    void aPatchThatFailsAfterAnAbortWarnsToo() {
        StoryRun run = patching(StepTries.STILL_RUNS);
        run.until(
                "the patch",
                () -> run.column("select kind from open_change where root_id = ?")
                        .contains("patch"));
        run.abort();
        run.endsAt("End_RebootAborted");

        patchAnswers(DISK_FULL);

        start(RUNBOOK, NODE).findings().assertHas(PATCH_FAILED);
    }

    @Test
    void aPatchThatSucceedsClosesTheFailure() {
        StoryRun run = patching(DISK_FULL);
        StoryRun.Question question = run.failsAt(PATCH);
        assertThat(run.openChanges()).contains("db-1 failed-patch");

        patchAnswers(StepTries.SUCCEEDED);
        question.answer("retry");

        run.endsAt(BACK);
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aRetryWithNothingLeftToInstallDoesNotRepairAFailedPackageScript() {
        StoryRun run = patching(ScriptedCluster.exits(107, ""));
        StoryRun.Question question = run.failsAt(PATCH);
        patchAnswers(StepTries.SUCCEEDED);
        question.answer("retry");

        question = run.failsAt(PATCH).because(PATCH_NOT_REPAIRED);
        assertThat(hosts.changes("reboot")).isEmpty();
        question.answer("skip");

        run.endsAt(BACK);
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
        assertThat(run.openChanges()).isEmpty();
    }
}

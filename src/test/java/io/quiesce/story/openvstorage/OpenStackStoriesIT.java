package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** OpenStack manages web01, and would stop it again if anybody else started it. */
@Tag(Part.STORIES)
class OpenStackStoriesIT extends Story<ScriptedOpenVStorage> {
    OpenStackStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private static StoryRun approveWithNote(StoryRun run) {
        String plan = run.asks("Task_ApprovePlan").shows("planView").toString();
        assertThat(plan).contains("OpenStack manages web01").doesNotContain("virsh start web01", "needs consent");
        return run.approve();
    }

    @Test
    void theRestartLeavesItsStartToOpenStack() {
        hosts.handToOpenStack("web01");
        approveWithNote(start("open-vstorage-shutdown")).endsAt("End_EnvironmentIsOff");

        StoryRun run = approveWithNote(start("open-vstorage-restart")).endsWithoutLossAt("End_EnvironmentIsBack");

        assertThat(hosts.changes("vm-start")).containsExactly("db01");
        assertThat(run.compared(FinalCheck.Verdict.intended)).containsExactly("virtual machine web01 ovs-e1");
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aRollingRebootGoesOnWithoutIt() {
        hosts.handToOpenStack("web01");

        StoryRun run = approveWithNote(start("open-vstorage-rolling-reboot", Map.of("onlyNodes", "ovs-e1, ovs-e2")));

        run.endsWithoutLossAt("End_NodesAreRebooted");
        assertThat(hosts.changes("reboot")).hasSize(2);
        assertThat(hosts.changes("vm-start")).isEmpty();
    }
}

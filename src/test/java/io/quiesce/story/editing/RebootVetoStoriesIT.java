package io.quiesce.story.editing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An editor draws the shared reboot into a runbook of a stack that must release its node first. */
@Tag(Part.STORIES)
class RebootVetoStoriesIT extends Story<ScriptedVxvm> {

    RebootVetoStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @ParameterizedTest
    @CsvSource({"true, Task_PatchHosts", "false, Task_RebootHosts"})
    void aMemberThatHasNotLeftIsNeitherPatchedNorRebooted(boolean patch, String step) throws IOException {
        String runbook = new EditedRunbook("vxvm-clean-leave")
                .call("Call_WaitUntilNodeMayLeave", "Other", "reboot-nodes", "nodes", "vb-1")
                .deploy(engine());

        StoryRun run = start(runbook, Map.of("node", "vb-2", "patch", patch)).approve();

        run.failsAt(step, "vb-1").because(VxvmFailureReason.STILL_MEMBER);
        assertThat(hosts.changes()).doesNotContain("patch vb-1", "reboot vb-1");
    }
}

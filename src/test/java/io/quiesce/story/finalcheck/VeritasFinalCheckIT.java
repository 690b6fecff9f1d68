package io.quiesce.story.finalcheck;

import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Part.STORIES)
class VeritasFinalCheckIT extends Story<ScriptedVcs> {

    private static final String LEAVE = "vxvm-clean-leave";
    private static final String LEFT = "End_NodeHasLeftCleanly";
    private static final String BACK = "End_NodeIsBack";
    private static final Map<String, Object> VB_2 = Map.of("node", "vb-2");

    VeritasFinalCheckIT() {
        super(ScriptedVcs::new);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaveARejoinAndARebootDoNotWarn(boolean isDegraded) {
        if (isDegraded) {
            hosts.offlineByHand(DATABASE, "vb-2");
        }

        start(LEAVE, VB_2).approve().endsWithoutLossAt(LEFT);
        start("vxvm-rejoin", VB_2).approve().endsWithoutLossAt(BACK);
        start("vxvm-reboot-node", VB_2).approve().endsWithoutLossAt(BACK);
    }

    @Test
    void aSwitchedGroupThatRunsNowhereAtTheEndIsNamed() {
        StoryRun run = start(LEAVE, VB_2).approve();
        run.until("the leave", () -> !hosts.isMember("vb-2"));
        hosts.offlineByHand(DATABASE, hosts.nodesOf(DATABASE).get(0));

        run.endsWithWarningAt(LEFT, DATABASE);

        assertThat(run.compared(Verdict.lost)).containsExactly("service group " + DATABASE);
        assertThat(run.page("live").at("/answer/next/key").asText()).isEqualTo("vxvm-rejoin");
    }

    @Test
    void aParallelGroupThatIsMissingOnThePeerIsNamed() {
        hosts.parallelGroup("cache").program("memcached").onlineOn("vb-1", "vb-2");
        StoryRun run = start("vxvm-reboot-node", VB_2).approve();
        run.until("the leave", () -> !hosts.isMember("vb-2"));
        hosts.offlineByHand("cache", "vb-1");

        run.endsWithWarningAt(BACK, "cache on vb-1");
    }

    @Test
    void aGroupThatThePlanTakesOfflineIsIntended() {
        StoryRun run =
                start(LEAVE, Map.of("node", "vb-2", "serviceGroups", "offline")).approve();

        run.endsWithoutLossAt(LEFT);

        assertThat(run.compared(Verdict.intended)).contains("service group " + DATABASE);
    }
}

package io.quiesce.story.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.run.series.TurnState;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A series compares the cluster with its own plan. The application batch runs on vb-2, which goes first. */
@Tag(Part.STORIES)
class SeriesFinalCheckIT extends SeriesStory<ScriptedVxvm> {

    SeriesFinalCheckIT() {
        super(ScriptedVxvm::new);
    }

    private StoryRun roll() {
        return start("vxvm-rolling-reboot", Map.of("pauseBetween", "1 minute"));
    }

    @Test
    void aLossBetweenTwoNodesIsAskedAboutAndNamedAtTheEnd() {
        StoryRun run = roll().approve();
        run.until("the first node", () -> states(run).get(0) == TurnState.DONE);
        hosts.stopWorkload("batch");

        StoryRun second = child(run, "vb-1");

        assertThat(second.checkWarnings()).singleElement().asString().contains("batch on vb-2");
        assertThat(hosts.changes("reboot")).containsExactly("vb-2");
        second.approve();
        run.endsWithWarningAt(DONE, "batch");
    }

    @Test
    void whatItsOwnerStopsBeforeTheFirstNodeIsOnlyNoted() {
        StoryRun run = roll();
        run.asks("Task_ApprovePlan");
        hosts.stopWorkload("batch");

        run.approve().endsWithoutLossAt(DONE);

        assertThat(run.compared(Verdict.noted)).contains("application batch vb-2");
    }
}

package io.quiesce.story.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the pre-flight checks of the second host of a series ask, after the final check of the first. */
@Tag(Part.STORIES)
class SharedReadingsStoriesIT extends SeriesStory<ScriptedCeph> {

    private static final String QUORUM = "check-quorum";
    private static final String HEALTH = "check-health";

    SharedReadingsStoriesIT() {
        super(ScriptedCeph::new);
    }

    private StoryRun roll(Map<String, Object> options) {
        Map<String, Object> values = new HashMap<>(options);
        values.put("onlyNodes", "ce-2, ce-3");
        return start("ceph-rolling-reboot", values).approve();
    }

    private List<String> askedBeforeSecondHost(StoryRun run) {
        run.endsAt(DONE);
        return jdbc.sql("select line from command where root_id = ? and step = 'Task_SurveyHosts'")
                .param(children(run, false).get(1).id())
                .query(String.class)
                .list();
    }

    @Test
    void onlyTheMachinesAndMayStopAreAskedAgain() {
        StoryRun run = roll(Map.of());

        assertThat(askedBeforeSecondHost(run))
                .noneMatch(line -> line.contains(QUORUM) || line.contains(HEALTH) || line.equals("true"))
                .anyMatch(line -> line.contains("may-stop"))
                .anyMatch(line -> line.contains("boot_id"));
        assertThat(jdbc.sql("select text from note where root_id = ?")
                        .param(children(run, false).get(1).id())
                        .query(String.class)
                        .list())
                .anyMatch(note -> note.contains(children(run, false).get(0).id()));
    }

    @Test
    void aWarningIsAskedAgain() {
        hosts.answer(HEALTH, 1, "HEALTH_WARN.\nobject: PG_NOT_DEEP_SCRUBBED");

        assertThat(askedBeforeSecondHost(roll(Map.of())))
                .anyMatch(line -> line.contains(HEALTH))
                .noneMatch(line -> line.contains(QUORUM));
    }

    @Test
    void nothingIsSharedAfterTenSeconds() {
        assertThat(askedBeforeSecondHost(roll(Map.of("pauseBetween", "10s")))).anyMatch(line -> line.contains(QUORUM));
    }

    @Test
    void nothingIsSharedAfterAQuestion() {
        StoryRun run = roll(Map.of("pauseAfterFirst", true));
        run.asks("Task_ResumeSeries").answer("resume");

        assertThat(askedBeforeSecondHost(run)).anyMatch(line -> line.contains(QUORUM));
    }
}

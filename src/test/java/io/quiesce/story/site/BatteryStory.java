package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Run;
import io.quiesce.story.StoryRun;
import io.quiesce.story.Ups;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.context.ApplicationContext;

/** The base of the stories in which the power of the site campus, or of one of its clusters, fails. */
abstract class BatteryStory extends SiteStory {

    static final String GO_ON = "&ifNotReady=go-on";

    private static final int ROUNDS = 4;

    Ups ups;

    @BeforeEach
    void connectUps(ApplicationContext beans) {
        ups = new Ups(beans, port);
        ups.reset();
    }

    @AfterEach
    void forgetFailures() {
        ups.reset();
    }

    /** Reports a failure that starts a shutdown. */
    StoryRun report(String name) {
        JsonNode outcome = ups.report(name);
        // once a run has yielded, the timer may start the shutdown before the report does
        assertThat(outcome.path("state").asText()).as(outcome.toString()).isIn("started", "running");
        return storyOf(outcome.path("run").asText());
    }

    StoryRun startOn(String cluster, String runbook, Map<String, Object> values) {
        return storyOf(Run.start(port, runbook, Run.with(Run.with(values, "cluster", cluster), "reason", "work"))
                .id());
    }

    /** Lets time pass with nobody there, until the condition holds. */
    void unattended(StoryRun run, String expected, BooleanSupplier condition) {
        run.until(expected, () -> {
            // each round may open the question that the next one answers
            for (int round = 0; round < ROUNDS; round++) {
                ups.poll();
                time.runWhatIsDue();
            }
            return condition.getAsBoolean();
        });
    }

    void untilUnlocked(StoryRun run) {
        unattended(run, "the end of all runs", () -> {
            // nothing is locked between a run that has yielded and the shutdown that the next poll starts
            boolean wasUnlocked = lockedClusters().isEmpty();
            ups.poll();
            return wasUnlocked && lockedClusters().isEmpty();
        });
    }

    /** Lets the timers work for some minutes with nobody there, whether or not a run waits for a time. */
    void passUnattended(int minutes) {
        for (int half = 0; half < 2 * minutes; half++) {
            time.pass(Duration.ofSeconds(30));
            ups.poll();
        }
        time.runWhatIsDue();
    }

    StoryRun holderOf(String cluster) {
        return storyOf(jdbc.sql("select root_id from lease where lock_key = ?")
                .param(cluster)
                .query(String.class)
                .single());
    }

    List<String> alarms(StoryRun run) {
        return run.column("select subject from matter where kind = 'ALARM' and root_id = ?");
    }
}

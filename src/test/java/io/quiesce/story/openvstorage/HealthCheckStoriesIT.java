package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The health check waits for what may pass, and asks about what stays wrong. */
@Tag(Part.STORIES)
class HealthCheckStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String CHECK = "open-vstorage-health-check";
    private static final String RESOLVE = "Task_ResolveServices";
    private static final String HEALTHY = "End_ServicesAndVPoolsAreHealthy";
    private static final String WORKERS = "ovs-workers";
    private static final Map<String, Object> IMPATIENT = Map.of("drainLimit", "PT10S");

    HealthCheckStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private StoryRun askedAboutTheWorkers() {
        hosts.services.breakDown("ovs-e1", WORKERS);
        StoryRun run = start(CHECK, IMPATIENT);
        assertThat(run.asks(RESOLVE).shows("services").toString()).contains("ovs-e1", WORKERS);
        return run;
    }

    @Test
    void startsAServiceAgainWhenAPersonRetries() {
        StoryRun run = askedAboutTheWorkers();
        hosts.services.fix("ovs-e1", WORKERS);

        run.asks(RESOLVE).answer("retry");

        run.endsAt(HEALTHY);
        assertThat(hosts.changes("service-start")).hasSize(3).containsOnly("ovs-e1 ovs-workers");
    }

    @Test
    void theQuestionClosesByItselfOnceAllIsWellAgain() {
        StoryRun run = askedAboutTheWorkers();

        hosts.services.fix("ovs-e1", WORKERS);
        hosts.services.start("ovs-e1", WORKERS);

        run.endsAt(HEALTHY);
        assertThat(run.notes())
                .contains("The question 'Resolve services' closed by itself: the run continues without an answer.");
    }

    @Test
    void aPersonMayStartTheVolumesOfAnEarlyVolumedriver() {
        hosts.fault("ovs-m1", Fault.STOPPED_VOLUME);
        StoryRun run = start(CHECK, IMPATIENT);
        StoryRun.Question question = run.asks(RESOLVE);
        assertThat(question.shows("services").toString()).contains("volumes of vpool1", "stopped");
        assertThat(hosts.changes()).isEmpty();

        assertThat(run.refusedChoices()).isEmpty();
        assertThat(run.page("questions").toString()).contains("choose Restart volumes", "The run then ends");
        question.answer("restart-volumes");

        run.endsAt(HEALTHY);
        assertThat(hosts.changes("volume-restart")).containsExactly("ovs-m1");
        assertThat(run.notes()).contains("vpool1: volumes restarted: ovs-m1");
    }

    @Test
    void writesNothingOnTheRootDiskWhereAVPoolIsNotMounted() {
        hosts.fault("ovs-e2", Fault.VPOOL_NOT_MOUNTED);
        StoryRun run = start(CHECK, IMPATIENT);

        StoryRun.Question question = run.asks(RESOLVE);
        assertThat(question.shows("services").toString()).contains("ovs-e2", "vPool vpool1", "not mounted");
        question.answer("abandon");

        run.endsAt("End_ServicesAndVPoolsHaveOpenIssues");
        assertThat(hosts.changes("vpool-probe")).doesNotContain("ovs-e2");
    }

    @Test
    void waitsForAVPoolThatIsMountedLateAndAsksNobody() {
        hosts.fault("ovs-e2", Fault.VPOOL_NOT_MOUNTED);
        StoryRun run = start(CHECK, Map.of("drainLimit", "PT5M"));
        run.passes("Timer_NextLook");

        hosts.fix("ovs-e2", Fault.VPOOL_NOT_MOUNTED);

        run.endsAt(HEALTHY);
        assertThat(hosts.changes("vpool-probe"))
                .containsExactlyInAnyOrderElementsOf(ScriptedOpenVStorage.STORAGE_NODES);
        assertThat(run.notes()).noneMatch(note -> note.contains("closed by itself"));
    }

    @Test
    void anAbortLeavesNothingBehind() {
        StoryRun run = askedAboutTheWorkers();

        run.abort();

        run.endsAt("End_CheckWasAborted");
        assertThat(run.notes()).noneMatch(note -> note.startsWith("Left behind"));
    }
}

package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

/** What an auditor finds of a flush. */
@Tag(Part.STORIES)
class FlushEvidenceStoriesIT extends Story<ScriptedOpenVStorage> {

    @LocalServerPort
    private int port;

    FlushEvidenceStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private JsonNode audit(StoryRun run, String filter) {
        return new Desk(port, "auditor")
                .get("/audit.json?text=%s&%s".formatted(run.id(), filter))
                .body();
    }

    private StoryRun frozenFlush() {
        hosts.fault("ovs-e1", Fault.FROZEN_FLUSH);
        return start("open-vstorage-shutdown", Map.of("drainLimit", "PT1M")).approve();
    }

    @Test
    void theRecordAndTheLogSayWhenEachVolumeWasInTheBackend() {
        StoryRun run = start("open-vstorage-shutdown").approve();
        run.endsAt("End_EnvironmentIsOff");

        assertThat(run.loggedResults()).containsExactly("Flush: 5 of 5 volumes flushed");
        assertThat(run.page("record.json").at("/results/0/rows")).hasSize(5).allSatisfy(row -> {
            JsonNode logged = audit(run, "node=" + row.path("node").asText()).findParent("seenAt");
            assertThat(logged.path("snapshot").asText()).isEqualTo(LeftoverNames.snapshot(run.id()));
            assertThat(logged.path("seenAt")).isEqualTo(row.at("/cells/seenAt"));
            assertThat(logged.path("disk")).isEqualTo(row.at("/cells/disk"));
        });
        assertThat(new Desk(port, "auditor")
                        .get("/audit?text=" + run.id())
                        .body()
                        .asText())
                .contains(
                        "Flush: evidence from 5 hosts",
                        "/clusters/" + hosts.name(),
                        run.id() + "#step=Task_SampleFlush");
    }

    @Test
    void theHostThatWentOffUnflushedLeadsToTheForce() {
        StoryRun run = frozenFlush();
        run.force("Task_DecideLongFlush", "proceed");
        run.endsAt("End_EnvironmentIsOff");

        assertThat(run.evidence(false))
                .singleElement()
                .asString()
                .startsWith("ovs-e1 ")
                .endsWith("(forced)");
        assertThat(audit(run, "node=ovs-e1&kind=decisions").findValuesAsText("kind"))
                .containsExactly("forced", "force-requested", "plan-approved");
        assertThat(audit(run, "node=ovs-e2&kind=decisions").findValuesAsText("kind"))
                .containsExactly("plan-approved");
    }

    @Test
    void anAbortedFlushIsLoggedAsFarAsItGot() {
        StoryRun run = frozenFlush();
        assertThat(run.asks("Task_DecideLongFlush")
                        .shows("drain")
                        .at("/rows/0/progress")
                        .asText())
                .isEqualTo("none seen");

        run.abort();
        run.until("its end", () -> !run.isLocked());

        assertThat(run.loggedResults()).containsExactly("Flush: 4 of 5 volumes flushed");
    }
}

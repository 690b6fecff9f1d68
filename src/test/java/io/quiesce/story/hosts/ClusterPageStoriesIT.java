package io.quiesce.story.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** What the cluster's page, the front page and the API say about the changes that runs have left. */
@Tag(Part.STORIES)
class ClusterPageStoriesIT extends Story<ScriptedHosts> {

    private static final String PENDING =
            "db-2: a shutdown was sent, and may still take effect. Wait until the node has gone down, or reboot it.";

    @Autowired
    private Clock clock;

    @LocalServerPort
    private int serverPort;

    ClusterPageStoriesIT() {
        super(ScriptedHosts::new);
    }

    private String page(String person, String path) {
        return new String(new Desk(serverPort, person).file(path), StandardCharsets.UTF_8);
    }

    private JsonNode warnings() {
        return new Desk(serverPort, "auditor")
                .get("/api/v1/clusters/hosts")
                .body()
                .required("warnings");
    }

    @Test
    void aSentShutdownIsAWarningEverywhereEvenAfterARestart() {
        hosts.fault("db-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start("hosts-shutdown").approve();
        var question = run.failsAt("Task_WaitUntilHostsAreOff", "db-2");
        assertThat(warnings()).as("while its own run is active").isEmpty();
        question.answer("abandon");
        run.endsAt("End_ShutdownAbandoned");
        hosts.fix("db-2", Fault.IGNORES_SHUTDOWN);

        run.next("hosts-restart").approve().endsAt("End_HostsAreBack");

        assertThat(warnings()).extracting(JsonNode::asText).containsExactly(PENDING);
        assertThat(page("auditor", "/")).contains("db-2 may still go down.", PENDING);
        assertThat(page("auditor", "/clusters/hosts"))
                .contains(PENDING, "Abandoned")
                .doesNotContain("by hand");
    }

    @Test
    void whatIsStillInEffectComesWithItsRemedyForThoseWhoMayStartIt() {
        StoryRun run = start("hosts-shutdown").approve();
        run.endsAt("End_HostsAreOff");

        assertThat(warnings())
                .extracting(JsonNode::asText)
                .containsExactly("Still in effect: db-1: ledger is stopped.");
        assertThat(page("auditor", "/")).contains("Still in effect: db-1: ledger is stopped.");
        assertThat(page("operator", "/clusters/hosts"))
                .contains("ledger is stopped", "q-button-next", "/runs/" + run.id(), "/start/")
                .doesNotContain("/audit?");
        assertThat(page("auditor", "/clusters/hosts"))
                .contains("/audit?cluster=hosts&amp;node=db-1")
                .doesNotContain("q-button-next", "/start/", "Check now");
    }

    @Test
    void aScheduledRunIsListedWithItsApprover() {
        String tomorrow = clock.instant().plus(Duration.ofDays(1)).toString();
        start("hosts-shutdown", Map.of("notBefore", tomorrow)).approve();

        assertThat(page("auditor", "/clusters/hosts")).containsPattern("\"Approved by\">(operator|approver)<");
    }

    @Test
    void anUnknownClusterHasNoPage() {
        assertThat(new Desk(serverPort, "auditor").get("/clusters/none").status())
                .isEqualTo(404);
    }
}

package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.scenario.Desk;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps that all stacks share show what they wait for, and stop showing it once they ask a person. */
@Tag(Part.STORIES)
class WaitStoriesIT extends BatteryStory {

    private void showsUntilItAsks(StoryRun run, String reason) {
        run.until(
                reason,
                () -> run.column("select sentence from sample where root_id = ?")
                                .toString()
                                .contains(reason)
                        || run.questions().contains("Task_ResolveFailure"));
        JsonNode detail =
                new Desk(port, "operator").get("/api/v1/runs/" + run.id()).body();
        assertThat(detail.path("headline").asText()).contains(reason);

        run.asks("Task_ResolveFailure");
        assertThat(run.page("live").at("/drain/left").asInt(-1)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"IGNORES_SHUTDOWN, db-1: it is still up", "FOREIGN_UPGRADE, unattended-upgr"})
    void aShutdown(Fault fault, String reason) {
        StoryRun run = startOn("hosts", "hosts-shutdown", Map.of());
        run.asks(PLAN);
        hosts.apps.fault("db-1", fault);

        showsUntilItAsks(run.approve(), reason);
    }

    @Test
    void anApplication() {
        hosts.apps.on("ledger stop", (node, line) -> ScriptedCluster.prints("stopping"));

        showsUntilItAsks(
                startOn("hosts", "hosts-shutdown", Map.of()).approve(), "db-1: the halt of ledger is not finished");
    }

    @Test
    void aPatch() {
        hosts.apps.on(
                "install-updates", (node, line) -> new TimedOut(Duration.ofSeconds(1), Output.EMPTY, Output.EMPTY, 1));
        StoryRun run = startOn("hosts", "hosts-reboot-host", Map.of("node", "db-2", "patch", true))
                .approve();

        run.until(
                "the patch",
                () -> run.page("live")
                        .at("/answer/headline")
                        .asText()
                        .contains("db-2: the patch command has not ended"));
        hosts.apps.on("install-updates", (node, line) -> hosts.apps.changed("patch", node));

        run.endsAt("End_HostIsBack");
        assertThat(run.column("select remaining from sample where root_id = ? and drain = 'patches' order by no"))
                .endsWith("0");
    }

    @Test
    void aRestart() {
        startOn("hosts", "hosts-shutdown", Map.of()).approve().endsAt("End_HostsAreOff");
        hosts.apps.fault("db-1", Fault.IGNORES_POWER_ON);

        showsUntilItAsks(startOn("hosts", "hosts-restart", Map.of()).approve(), "its power is off");
    }

    @Test
    void aReboot() {
        StoryRun run = startOn("hosts", "hosts-reboot-host", Map.of("node", "db-2"));
        hosts.apps.fault("db-2", Fault.HANGS_IN_BOOT);

        showsUntilItAsks(run.approve(), "db-2: it is not back yet");
    }

    @Test
    void aNodeThatCannotBeSpared() {
        hosts.ovs.useVolumeOf("build01", "ovs-e2");
        hosts.ovs.stopWorkload("build01");
        StoryRun run = startOn("ovs", "open-vstorage-stop-server", Map.of("node", "ovs-e2"));
        run.asks(PLAN);
        hosts.ovs.startWorkload("build01");

        showsUntilItAsks(run.approve(), "build01");
    }
}

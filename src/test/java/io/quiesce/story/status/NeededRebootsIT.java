package io.quiesce.story.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Terminal;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.DueReboots;
import io.quiesce.scenario.Desk;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The state of a cluster says which of its hosts need a reboot. */
@Tag(Part.STORIES)
class NeededRebootsIT extends StatusStory<ScriptedCluster> {

    @LocalServerPort
    private int port;

    NeededRebootsIT() {
        super(clock -> {
            ScriptedCluster hosts = new ScriptedCluster("web", clock, "web-1", "web-2");
            hosts.application("shop", "web-1");
            return hosts;
        });
    }

    private String page(String path) {
        return new String(new Desk(port, "admin").file(path), StandardCharsets.UTF_8);
    }

    @Test
    void aHostIsCountedUntilItsReboot(@TempDir Path home) throws IOException {
        hosts.patchByHand("web-2");

        assertThat(checkNow().reboots()).isEqualTo(new DueReboots(List.of("web-2"), List.of()));
        assertThat(page("/")).contains("web-2 needs a reboot");
        assertThat(page("/api/v1/clusters/web")).contains("\"needReboot\":[\"web-2\"]");
        assertThat(Terminal.printed(home, port, "quiesce status")).contains("In need of a reboot in web: web-2");

        StoryRun run = start("hosts-reboot-host", Map.of("node", "web-2")).approve();
        run.endsAt("End_HostIsBack");

        assertThat(after(run).reboots()).isEqualTo(new DueReboots(List.of(), List.of()));
        assertThat(page("/")).doesNotContain("needs a reboot");
    }

    @Test
    void aHostWithoutAnAnswerIsUnknownAndDoesNotDegradeTheCluster() {
        hosts.fault("web-1", Fault.NEEDED_UNKNOWN);

        ClusterState state = checkNow();

        assertThat(state.reboots()).isEqualTo(new DueReboots(List.of(), List.of("web-1")));
        assertThat(state.problems()).isEmpty();
    }
}

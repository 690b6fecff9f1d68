package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.steps.support.StepFailureReason;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The inventory takes each host out of its load balancer, around its whole turn. */
class HookStoriesIT extends SeriesStory<ScriptedCluster> {

    private static final Map<String, Object> WEB_1 = Map.of("node", "web-1");

    HookStoriesIT() {
        super(clock -> {
            ScriptedCluster hosts = new ScriptedCluster("web", clock, "web-1", "web-2");
            hosts.application("shop", "web-1");
            return hosts;
        });
    }

    @Test
    void theHooksStandInThePlanAndEncloseEachTurn() {
        StoryRun run = start("hosts-rolling-reboot");

        assertThat(run.asks("Task_ApprovePlan").shows("planView").path("steps").toString())
                .containsSubsequence("depool", "shop stop", "reboot", "shop start", "repool");
        run.approve().endsAt(DONE);

        assertThat(hosts.changes())
                .containsExactly(
                        "depool web-1",
                        "halt shop",
                        "reboot web-1",
                        "start shop",
                        "repool web-1",
                        "depool web-2",
                        "reboot web-2",
                        "repool web-2");
    }

    @Test
    void aBeforeWithoutItsAfterIsAnOpenChangeThatTheRestartPutsBackOnThatHostAlone() {
        hosts.fault("web-1", Fault.REFUSES_REBOOT);
        StoryRun run = start("hosts-reboot-host", WEB_1).approve();
        run.failsAt("Task_RebootHosts").answer("abandon");
        run.endsAt("End_RebootAbandoned");
        assertThat(run.openChanges()).containsExactlyInAnyOrder("web-1 application", "web-1 drawn");

        start("hosts-restart").approve().endsAt("End_HostsAreBack");

        assertThat(hosts.changes()).endsWith("start shop", "repool web-1");
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aHostThatTheClusterCannotSpareStaysInItsLoadBalancer() {
        StoryRun run = start("hosts-reboot-host", WEB_1);
        run.asks("Task_ApprovePlan");
        hosts.cutPower("web-2");

        run.approve().failsAt("Task_ActByCommand", "web-1").because(StepFailureReason.CANNOT_SPARE);

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aRunbookWithoutTheHooksWarns() throws IOException {
        String edited = new EditedRunbook("hosts-reboot-host")
                .replace("inventory:before", "true")
                .deploy(engine());

        JsonNode findings =
                start(edited, WEB_1).asks("Task_ApprovePlan").shows("planView").path("findings");

        assertThat(findings)
                .filteredOn(finding -> finding.path("code").asText().equals(DiagramCode.HOOK_NOT_DRAWN.id()))
                .singleElement()
                .satisfies(finding -> assertThat(finding.path("text").asText()).contains("web-1", "inventory:before"));
    }
}

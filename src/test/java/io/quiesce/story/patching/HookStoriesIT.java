package io.quiesce.story.patching;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The inventory takes each host out of its load balancer, around its whole turn. */
@Tag(Part.STORIES)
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

    private void abandonReboot() {
        hosts.fault("web-1", Fault.REFUSES_REBOOT);
        StoryRun run = start("hosts-reboot-host", WEB_1).approve();
        run.failsAt("Task_RebootHosts").answer("abandon");
        run.endsAt("End_RebootAbandoned");
    }

    @Test
    void theRestartKeepsASickHostOutOfItsLoadBalancer() {
        abandonReboot();
        hosts.fault("web-1", Fault.UNHEALTHY);
        hosts.fault("web-2", Fault.UNHEALTHY);

        StoryRun run = start("hosts-restart").approve();

        StoryRun.Question question = run.failsAt("Task_ActByCommand").because(StepFailureReason.CHECK_BEFORE_FAILED);
        assertThat(hosts.depooled()).containsExactly("web-1");
        hosts.fix("web-1", Fault.UNHEALTHY);
        question.answer("retry");
        run.endsAt("End_HostsAreBack");
        assertThat(hosts.depooled()).isEmpty();
    }

    @Test
    void aHostThatRecoversSlowlyLeavesItsHookTheWholeTimeout() {
        abandonReboot();
        hosts.fault("web-1", Fault.UNHEALTHY);
        hosts.loseCommands("web-1", "repool");
        StoryRun run = start("hosts-restart").approve();
        run.until("the start", () -> hosts.runs("shop"));

        time.pass(Duration.ofMinutes(8));
        hosts.fix("web-1", Fault.UNHEALTHY);
        time.pass(Duration.ofMinutes(1));
        time.pass(Duration.ofMinutes(5));
        hosts.fixConnection("web-1");

        run.endsAt("End_HostsAreBack");
        assertThat(hosts.depooled()).isEmpty();
    }

    @Test
    void aHookWhoseOwnCheckGetsNoAnswerTimesOut() throws IOException {
        hosts.loseCommands("web-1", "pool-is-ready");
        String edited = new EditedRunbook("hosts-restart")
                .call(
                        "Start_Approved",
                        "Repool",
                        "run-command",
                        "nodes",
                        "all",
                        "command",
                        "inventory:after",
                        "before",
                        "pool-is-ready",
                        "askOn",
                        "web-1")
                .deploy(engine());

        start(edited).approve().failsAt("Task_ActByCommand").because(StepFailureReason.CHECK_BEFORE_FAILED);
    }

    @Test
    void aWarningThatTheRebootHadAcceptedDoesNotStopItsRepair() {
        hosts.on(
                "check-host", (node, line) -> new CommandResult.Exited(1, Output.of("A fan is slow.\n"), Output.EMPTY));
        abandonReboot();

        start("hosts-restart").approve().endsAt("End_HostsAreBack");

        assertThat(hosts.depooled()).isEmpty();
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
    void theLastHostInTheLoadBalancerIsNotTakenOutUnasked() {
        hosts.on("repool", (node, line) -> ScriptedCluster.exits(1, "no such backend"));
        StoryRun series = start("hosts-rolling-reboot").approve();
        child(series, "web-1").failsAt("Task_ActByCommand").answer("abandon");

        series.failsAt("Task_RunSeries", "web-1").answer("skip");

        StoryRun last = child(series, "web-2");
        assertThat(last.checkWarnings()).containsExactly("web-1 [reboot.after has not run]", "web [all hosts]");
        assertThat(hosts.depooled()).containsExactly("web-1");
        last.approve().until("the accepted reboot", () -> hosts.changes().contains("reboot web-2"));
    }

    @Test
    void aSeriesAsksNoConsentForWhatAnEarlierTurnPutsBack() {
        hosts.stopWorkload("shop");
        hosts.fault("web-1", Fault.REFUSES_REBOOT);
        StoryRun run = start("hosts-reboot-host", WEB_1).approve();
        run.failsAt("Task_RebootHosts").answer("abandon");
        run.endsAt("End_RebootAbandoned");
        hosts.fix("web-1", Fault.REFUSES_REBOOT);

        StoryRun series = start("hosts-rolling-reboot");

        assertThat(series.checkWarnings()).isEmpty();
        series.approve().endsAt(DONE);
    }

    @Test
    void aBatchOfAllHostsWarnsAlthoughNoApplicationRuns() {
        hosts.stopWorkload("shop");
        StoryRun run = start("hosts-reboot-host", Map.of("node", "web-1,web-2"));

        assertThat(run.checkWarnings()).containsExactly("web [all hosts]");
        run.approve().endsAt("End_HostIsBack");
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

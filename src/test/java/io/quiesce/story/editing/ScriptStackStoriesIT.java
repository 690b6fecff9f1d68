package io.quiesce.story.editing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.runbooks.EngineRest;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stack from scripts, whose drain only stops a node from taking more jobs. */
@Tag(Part.STORIES)
class ScriptStackStoriesIT extends Story<ScriptStackStoriesIT.Workers> {

    private static final String FOLDER = "scripts/hosts-queue/";
    private static final String REBOOT = "hosts-queue-reboot-host";
    private static final Map<String, Object> PATCH = Map.of("node", "db-1", "patch", "true");

    ScriptStackStoriesIT() {
        super(Workers::new);
    }

    /** A patch restarts the service, which takes a job. */
    static final class Workers extends ScriptedCluster {

        Workers(Clock clock) {
            super("hosts", clock, "db-1", "db-2");
            application("ledger", "db-1");
            on(FOLDER + "status.sh", (node, line) -> prints("OK"));
            on(FOLDER + "drain.sh .*", (node, line) -> changed("drain", node));
            on(FOLDER + "drained.sh .*", (node, line) -> warnsIf(runs("job"), "A job runs."));
            on(FOLDER + "return.sh .*", (node, line) -> changed("return", node));
            on(FOLDER + "healthy.sh .*", (node, line) -> warnsIf(runs("recovery of " + node), "It recovers."));
        }

        private static CommandResult warnsIf(boolean isSo, String sentence) {
            return isSo ? new CommandResult.Exited(1, Output.of(sentence + "\n"), Output.EMPTY) : prints("OK");
        }

        @Override
        public synchronized CommandResult run(Target target, Command command) {
            if (command.kind().isChange() && command.line().contains("install-updates")) {
                startWorkload("job");
            }
            return super.run(target, command);
        }
    }

    private String deployed(String runbook) throws IOException {
        return deployed(runbook, "exit 0");
    }

    private String deployed(String runbook, String mayStop) throws IOException {
        return deployed(runbook, "may-stop.sh", "#!/bin/sh\n# Checks the other workers.\n" + mayStop + "\n");
    }

    private String deployed(String runbook, String script, String text) throws IOException {
        Map<String, String> scripts = new HashMap<>(Map.of(FOLDER + "stack.yml", "title: Queue\n"));
        for (String name : List.of("status", "may-stop", "drain", "drained", "return", "healthy")) {
            scripts.put(FOLDER + name + ".sh", "#!/bin/sh\n# Asks the queue.\nqueue " + name + "\n");
        }
        scripts.put(FOLDER + script, text);
        HttpResponse<String> answer =
                engine().deploy(runbook, EngineRest.byFileName(WholeRunbook.ofStack(runbook, scripts)));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return runbook;
    }

    @Test
    void aChangeGetsTheTimeoutThatItsScriptAsksFor() throws IOException {
        hosts.on(
                FOLDER + "return.sh .*",
                (node, line) -> new CommandResult.TimedOut(Duration.ofMinutes(1), Output.EMPTY, Output.EMPTY, -1));
        StoryRun run = start(deployed(REBOOT, "return.sh", "# timeout: 3000\nqueue return\n"), Map.of("node", "db-1"))
                .approve();

        time.pass(Duration.ofMinutes(45));
        assertThat(run.questions()).isEmpty();

        assertThat(run.asks("Task_ResolveFailure").shows("failure").toString()).contains("50 min");
    }

    @Test
    void theRebootWaitsForTheSecondDrain() throws IOException {
        StoryRun run = start(deployed(REBOOT), PATCH).approve();
        run.until("the second drain", () -> hosts.changes("drain").size() == 2);
        time.pass(Duration.ofMinutes(5));
        assertThat(hosts.changes("reboot")).isEmpty();

        hosts.stopWorkload("job");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes())
                .containsExactly(
                        "halt ledger",
                        "drain db-1",
                        "patch db-1",
                        "drain db-1",
                        "reboot db-1",
                        "return db-1",
                        "start ledger");
    }

    @Test
    void aSecondDrainThatDoesNotEndAsksAndItsSkipOmitsTheReboot() throws IOException {
        StoryRun run = start(deployed(REBOOT), PATCH).approve();

        run.failsAt("Task_StopAgain", "db-1")
                .because(StepFailureReason.TIMED_OUT)
                .answer("retry");
        run.failsAt("Task_StopAgain", "db-1").answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes()).doesNotContain("reboot db-1").endsWith("return db-1", "start ledger");
    }

    @Test
    void aSecondDrainThatCannotBeCheckedAsks() throws IOException {
        StoryRun run = start(deployed(REBOOT), PATCH).approve();
        run.until("the second drain", () -> hosts.changes("drain").size() == 2);

        hosts.loseCommands("db-1", "drained.sh");

        run.failsAt("Task_StopAgain", "db-1").because(StepFailureReason.NO_ANSWER);
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aWaitThatTwoPeopleHaveEndedIsNotRepeated() throws IOException {
        hosts.startWorkload("job");
        StoryRun run = start(deployed(REBOOT), PATCH).approve();

        run.force("Task_DecideLongWait", "proceed");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void aRepeatedChangePassesItsOwnCheckAgain() throws IOException {
        String after = Xml.in("after", "idle");
        hosts.on("idle", (node, line) -> Workers.warnsIf(hosts.runs("job"), "A job runs."));
        String edited = new EditedRunbook("hosts-reboot-host")
                .call("Start_Approved", "Depool", "run-command", "nodes", "node", "command", "depool", "after", "idle")
                .replace(
                        after,
                        after
                                + "<camunda:properties><camunda:property name='repeatAfterPatch' value='true'/></camunda:properties>")
                .deploy(engine());

        start(edited, PATCH).approve().failsAt("Task_StopAgain", "db-1").because(StepFailureReason.CHECK_AFTER_FAILED);
    }

    @Test
    void theRestartWaitsUntilTheNodeThatItReturnsIsHealthy() throws IOException {
        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun reboot = start(deployed(REBOOT), Map.of("node", "db-1")).approve();
        reboot.failsAt("Task_RebootHosts").answer("abandon");
        reboot.endsAt("End_RebootAbandoned");
        hosts.startWorkload("recovery of db-1");
        hosts.startWorkload("recovery of db-2");

        StoryRun restart = start(deployed("hosts-queue-restart")).approve();

        restart.asks("Task_DecideLongWait").answer("wait");
        assertThat(hosts.changes()).endsWith("return db-1");
        hosts.stopWorkload("recovery of db-1");
        restart.endsAt("End_HostsAreBack");
    }

    @Test
    void aRunForLaterAsksAgainAfterAScriptWasCorrected() throws IOException {
        String later = hosts.timeOn("db-1").plus(Duration.ofHours(3)).toString();
        StoryRun run = start(deployed(REBOOT), Map.of("node", "db-1", "notBefore", later))
                .approve();

        deployed(REBOOT, "exit 2");
        time.pass(Duration.ofHours(3));

        assertThat(run.asks("Task_ApprovePlan")
                        .shows("planView")
                        .path("changes")
                        .findValuesAsText("change"))
                .containsExactly("new version");
        assertThat(hosts.changes()).isEmpty();
        run.approve().endsAt("End_HostIsBack");
    }

    @Test
    void aDrainStaysOpenDespiteAGoodStatusUntilTheOfferedRunbookHasReturnedTheNode() throws IOException {
        String startHost = deployed("hosts-queue-start-host");
        hosts.fault("db-2", Fault.REFUSES_REBOOT);
        StoryRun reboot = start(deployed(REBOOT), Map.of("node", "db-2")).approve();
        reboot.failsAt("Task_RebootHosts").answer("abandon");
        reboot.endsAt("End_RebootAbandoned");
        hosts.on(FOLDER + "return.sh .*", (node, line) -> Workers.exits(1, "no broker"));

        StoryRun restart = start(deployed("hosts-queue-restart")).approve();
        restart.asks("Task_ResolveFailure").answer("skip");
        restart.endsAt("End_HostsAreBack");

        assertThat(restart.openChanges()).containsExactly("db-2 drawn");
        assertThat(restart.page("live").at("/cluster/button/runbook").asText()).isEqualTo(startHost);
        hosts.on(FOLDER + "return.sh .*", (node, line) -> hosts.changed("return", node));
        start(startHost, Map.of("node", "db-2")).approve().endsAt("End_HostIsBack");
        assertThat(reboot.openChanges()).isEmpty();
    }
}

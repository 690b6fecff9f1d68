package io.quiesce.story.hosts;

import static io.quiesce.steps.support.StepFailureReason.CANNOT_SPARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.steps.support.ApplicationCode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plain hosts change while a run works. Each disruption asks again whether the others can spare its host. */
@Tag(Part.STORIES)
class MayStopStoriesIT extends SeriesStory<MayStopStoriesIT.Pair> {

    private static final String REBOOT = "hosts-reboot-host";
    private static final Map<String, Object> PATCH_DB_1 = Map.of("node", "db-1", "patch", true);

    MayStopStoriesIT() {
        super(Pair::new);
    }

    /** Both hosts run ledger. The story says what happens while a host is being patched. */
    static final class Pair extends ScriptedCluster {

        private volatile Runnable duringPatch = () -> {};

        Pair(Clock clock) {
            super("hosts", clock, "db-1", "db-2");
            nodes().forEach(this::startWorkload);
            on("ledger status", (node, line) -> exits(runs(node) ? 0 : 3, ""));
            on("ledger stop", (node, line) -> {
                stopWorkload(node);
                return changed("halt", node);
            });
            on("ledger start", (node, line) -> {
                startWorkload(node);
                return changed("start", node);
            });
        }

        @Override
        public synchronized CommandResult run(Target target, Command command) {
            CommandResult result = super.run(target, command);
            if (command.kind().isChange() && command.line().contains("install-updates")) {
                duringPatch.run();
            }
            return result;
        }
    }

    @Test
    void aHostWhosePartnerDiesDuringThePatchServesAgainWithoutAPerson() {
        hosts.duringPatch = () -> hosts.cutPower("db-2");

        StoryRun run = start(REBOOT, PATCH_DB_1).approve();

        run.endsAt("End_HostWasNotRebooted");
        assertThat(hosts.changes()).containsExactly("halt db-1", "patch db-1", "start db-1");
        assertThat(run.notes()).anyMatch(note -> note.contains("db-2 does not answer"));
    }

    @Test
    void aHostWhosePartnerFallsIllIsPutBackWithoutItsReboot() {
        hosts.duringPatch = () -> hosts.fault("db-2", Fault.UNHEALTHY);
        StoryRun run = start(REBOOT, PATCH_DB_1).approve();

        run.endsAt("End_HostWasNotRebooted");
        assertThat(hosts.changes()).containsExactly("halt db-1", "patch db-1", "start db-1");
    }

    @Test
    void aHostWhoseHaltWasSkippedIsNotRebootedOnceThePartnerIsWell() {
        StoryRun run = start(REBOOT, PATCH_DB_1);
        run.asks("Task_ApprovePlan");
        hosts.stopWorkload("db-2");
        StoryRun.Question question =
                run.approve().failsAt("Task_HaltApplications").because(CANNOT_SPARE);

        hosts.startWorkload("db-2");
        question.answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aSilentPartnerIsAWarningThatTheApproverCanAccept() {
        hosts.cutPower("db-2");
        StoryRun run = start(REBOOT, Map.of("node", "db-1"));

        assertThat(run.checkWarnings()).containsExactlyInAnyOrder("db-2 [SSH]", "hosts [ledger]", "hosts [all hosts]");
        run.approve().endsAt("End_HostIsBack");
    }

    @Test
    void whatThePatchHasStartedIsHaltedAgainBeforeTheReboot() {
        hosts.duringPatch = () -> hosts.startWorkload("db-1");

        start(REBOOT, PATCH_DB_1).approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes())
                .containsExactly("halt db-1", "patch db-1", "halt db-1", "reboot db-1", "start db-1");
    }

    @Test
    void whatSomebodyStartsAfterTheHaltIsHaltedAndStartedAgain() {
        hosts.stopWorkload("db-1");
        hosts.fault("db-1", Fault.INHIBITOR);
        StoryRun run = start(REBOOT, Map.of("node", "db-1")).approve();
        run.passes("Task_RebootHosts");

        hosts.startWorkload("db-1");
        hosts.fix("db-1", Fault.INHIBITOR);

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes()).containsExactly("halt db-1", "reboot db-1", "start db-1");
    }

    @Test
    void whatOnlyThePatchHasStartedIsHaltedAndStaysSo() {
        hosts.stopWorkload("db-1");
        hosts.duringPatch = () -> hosts.startWorkload("db-1");

        start(REBOOT, PATCH_DB_1).approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes()).containsExactly("patch db-1", "halt db-1", "reboot db-1");
    }

    @Test
    void whatThePatchHasStartedKeepsRunningIfItIsTheLastCopy() {
        hosts.duringPatch = () -> {
            hosts.startWorkload("db-1");
            hosts.stopWorkload("db-2");
        };

        start(REBOOT, PATCH_DB_1).approve().endsAt("End_HostWasNotRebooted");

        assertThat(hosts.changes()).containsExactly("halt db-1", "patch db-1");
    }

    @Test
    void aSeriesDoesNotGoOnPastAHostThatHasFailedSinceItsTurn() {
        StoryRun series =
                start("hosts-rolling-reboot", Map.of("pauseAfterFirst", true)).approve();
        StoryRun.Question pause = series.asks("Task_ResumeSeries");

        hosts.stopWorkload("db-1");
        pause.answer("resume");

        assertThat(child(series, "db-2").checkWarnings()).containsExactlyInAnyOrder("db-1 [ledger]", "hosts [ledger]");
        assertThat(hosts.changes()).containsExactly("halt db-1", "reboot db-1", "start db-1");
    }

    @Test
    void thePlanOfASeriesSaysOnceWhereAnApplicationRunsAndWarnsOfItsOnlyCopy() {
        hosts.stopWorkload("db-2");
        StoryRun series = start("hosts-rolling-reboot");

        series.findings().assertHas(ApplicationCode.RUNS, "ledger", "db-1").assertLacks(ApplicationCode.RUNS_NOWHERE);
        assertThat(series.checkWarnings()).containsExactly("db-1 [ledger]");
        series.approve().endsAt(DONE);
    }

    @Test
    void aDrawnChangeAsksBeforeItDisrupts() throws IOException {
        StoryRun run = start(withDrawnStop(), PATCH_DB_1);
        run.asks("Task_ApprovePlan");
        hosts.cutPower("db-2");

        run.approve().failsAt("Task_ActByCommand", "db-1").because(CANNOT_SPARE);

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aDrawnStopIsRepeatedAfterThePatch() throws IOException {
        start(withDrawnStop(), PATCH_DB_1).approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes())
                .containsExactly("depool db-1", "halt db-1", "patch db-1", "depool db-1", "reboot db-1", "start db-1");
    }

    private String withDrawnStop() throws IOException {
        hosts.on("depool", (node, line) -> hosts.changed("depool", node));
        String command = Xml.in("command", "depool");
        String properties = "<camunda:properties><camunda:property name='disrupts' value='node'/>"
                + "<camunda:property name='repeatAfterPatch' value='true'/></camunda:properties>";
        return new EditedRunbook(REBOOT)
                .call("Start_Approved", "Depool", "run-command", "nodes", "node", "command", "depool")
                .replace(command, command + properties)
                .deploy(engine());
    }

    @Test
    void aWholeShutdownDoesNotAsk() {
        StoryRun run = start("hosts-shutdown");
        run.asks("Task_ApprovePlan");
        hosts.stopWorkload("db-2");

        run.approve().until("both are off", () -> hosts.off().size() == 2);

        assertThat(run.decisions()).containsExactly("operator approve");
    }
}

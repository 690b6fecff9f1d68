package io.quiesce.story.editing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An editor adds checks to the runbooks of plain hosts. */
@Tag(Part.STORIES)
class CheckStoriesIT extends Story<ScriptedHosts> {

    private static final String APPROVAL = "Task_ApprovePlan";
    private static final String[] DISKS = {"nodes", "all", "command", "check-disks {{cluster}}"};
    private static final Path PLUGINS = Path.of("/usr/lib/nagios/plugins");

    /** What check-disks answers on each node where not all is well. */
    private final Map<String, Exited> disks = new ConcurrentHashMap<>();

    CheckStoriesIT() {
        super(ScriptedHosts::new);
    }

    @BeforeEach
    void hostsHaveACheck() {
        hosts.on("check-disks .*", (node, line) -> disks.getOrDefault(node, ScriptedCluster.prints("All is well.")));
    }

    private void says(String node, int code, String... lines) {
        disks.put(node, new Exited(code, Output.of(String.join("\n", lines)), Output.EMPTY));
    }

    private String checkedShutdown() throws IOException {
        return new EditedRunbook("hosts-shutdown")
                .step("Task_SurveyHosts", "Disks", "runCheck", DISKS)
                .call("Start_Approved", "Gate", "run-check", DISKS)
                .deploy(engine());
    }

    private static List<String> column(JsonNode rows, String field) {
        return rows.valueStream().map(row -> row.path(field).asText()).toList();
    }

    @Test
    void aCriticalCheckBlocksThePlanAndOffersItsRemedy() throws IOException {
        says("db-2", 2, "1 disk has failed.", "object: sdb: gone", "remedy: hosts-restart db-2", "advice: Swap it.");
        String runbook = new EditedRunbook("hosts-shutdown")
                .step("Task_TakeLease", "Disks", "runCheck", DISKS)
                .deploy(engine());

        StoryRun run = start(runbook);

        JsonNode plan = run.asks(APPROVAL).refuses("operator", "approve").shows("planView");
        assertThat(column(plan.path("checks"), "status")).containsExactly("critical", "ok");
        assertThat(column(plan.path("checks"), "severity")).containsExactly("blocks", "");
        assertThat(plan.at("/checks/0/name").asText()).isEqualTo("Disks");
        assertThat(plan.at("/checks/0/remedy/node").asText()).isEqualTo("db-2");
        assertThat(column(plan.path("findings"), "code"))
                .startsWith("check.critical")
                .containsOnlyOnce("check.critical");
        assertThat(run.variable("planHash")).isEqualTo(plan.path("hash").asText());
        assertThat(run.page("plan.json").findPath("checks")).isEqualTo(plan.path("checks"));
    }

    @Test
    void aScriptThatCannotAnswerHerePassesTheQuestionOn() throws IOException {
        hosts.on(
                "scripts/quorum.sh",
                (node, line) -> node.equals("db-1")
                        ? ScriptedCluster.exits(69, "no key")
                        : ScriptedCluster.prints("There is a quorum."));
        String runbook = new EditedRunbook("hosts-shutdown")
                .script("scripts/quorum.sh", "# Checks the quorum.\n")
                .step(
                        "Task_SurveyHosts",
                        "Quorum",
                        "runCheck",
                        "nodes",
                        "all",
                        "ask",
                        "first",
                        "command",
                        "scripts/quorum.sh")
                .deploy(engine());

        JsonNode checks = start(runbook).asks(APPROVAL).shows("planView").path("checks");

        assertThat(column(checks, "status")).containsExactly("ok");
        assertThat(column(checks, "subject")).containsExactly("hosts");
    }

    @Test
    void aPlanOnlyRunIsBlockedByACriticalCheck() throws IOException {
        says("db-2", 2, "1 disk has failed.");

        StoryRun run = start(checkedShutdown(), Map.of("planOnly", true));

        run.until(
                "a blocked plan",
                () -> run.column("select answer from read_only_run where root_id = ?")
                        .contains("BLOCKED"));
    }

    @Test
    void whatARestartRepairsDoesNotBlockIt() throws IOException {
        hosts.cutPower("db-2");
        String runbook = new EditedRunbook("hosts-restart")
                .step(
                        "Task_TakeLease",
                        "Disks",
                        "runCheck",
                        "nodes",
                        "all",
                        "command",
                        "check-disks -a",
                        "worst",
                        "note")
                .deploy(engine());

        StoryRun run = start(runbook);

        JsonNode first = run.asks(APPROVAL).shows("planView").at("/checks/0");
        assertThat(first.path("status").asText()).isEqualTo("unknown");
        assertThat(first.path("severity").asText()).isEqualTo("informs");
        run.approve().endsAt("End_HostsAreBack");
    }

    @Test
    void anAcceptedWarningPassesTheRecheckAndTheGateWhateverItsNumbers() throws IOException {
        says("db-1", 1, "2 disks are 81% full.", "object: sda", "object: sdb");
        StoryRun run = start(checkedShutdown());
        JsonNode steps = run.asks(APPROVAL).shows("planView").path("steps");
        assertThat(column(steps, "kind")).startsWith("check", "check").endsWith("change");
        assertThat(column(steps, "order")).startsWith("", "1");

        time.pass(PLAN_AGES);
        says("db-1", 1, "1 disk is 83% full.", "object: sdb");
        run.approve();

        run.endsAt("End_HostsAreOff");
        assertThat(run.decisions()).containsExactly("operator approve");
    }

    @Test
    void aNewObjectInAnOldPlanNeedsANewApproval() throws IOException {
        says("db-1", 1, "A disk is full.", "object: sda");
        StoryRun run = start(checkedShutdown());
        time.pass(PLAN_AGES);
        says("db-1", 1, "A disk is full.", "object: sdb");

        run.approve();

        JsonNode plan = run.asks(APPROVAL).shows("planView");
        assertThat(column(plan.path("changes"), "where")).containsExactly("db-1");
        assertThat(column(plan.at("/checks/0/objects"), "name")).containsExactly("sdb");
        assertThat(column(plan.path("findings"), "code")).containsOnlyOnce("check.warning");
        assertThat(hosts.changes()).isEmpty();
        run.approve().endsAt("End_HostsAreOff");
    }

    @Test
    void aGateThatRecoversInTimeAsksNobody() throws IOException {
        StoryRun run = start(checkedShutdown());
        run.asks(APPROVAL);
        says("db-2", 2, "The array is busy.");
        run.approve();

        time.pass(Duration.ofSeconds(30));
        assertThat(hosts.changes()).isEmpty();
        disks.clear();

        run.endsAt("End_HostsAreOff");
    }

    @Test
    void onlyTwoPeopleCanGoOnPastAGate() throws IOException {
        StoryRun run = start(checkedShutdown());
        run.asks(APPROVAL);
        says("db-2", 2, "1 disk has failed.", "object: sdb");
        run.approve();

        StoryRun.Question failed =
                run.failsAt("Task_CheckByCommand", "Gate on db-2: sdb").because(StepFailureReason.CHECK_FAILED);
        assertThat(failed.shows("failure").path("text").asText()).contains("1 disk has failed.");
        assertThat(failed.shows("failure").path("command").asText()).isEqualTo("check-disks 'hosts'");
        assertThat(run.page("questions").toString()).contains("hosts: the check “Gate” failed");
        failed.answer("retry");
        run.failsAt("Task_CheckByCommand").answer("skip");
        run.asks("Task_ConfirmForce").refuses("operator", "confirm").answerAs("approver", "refuse");
        run.failsAt("Task_CheckByCommand");
        assertThat(hosts.changes()).isEmpty();
        run.force("Task_ResolveFailure", "skip");

        run.endsAt("End_HostsAreOff");
        assertThat(run.column("select kind from debt where root_id = ?")).containsExactly("STEPS");
    }

    @Test
    void aFailedGateCanBeAbandoned() throws IOException {
        StoryRun run = start(checkedShutdown());
        run.asks(APPROVAL);
        says("db-2", 1, "A disk is full.");

        run.approve().failsAt("Task_CheckByCommand").answer("abandon");

        run.endsAt("End_ShutdownAbandoned");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aWaitNamesWhatIsLeft() throws IOException {
        says("db-1", 2, "web-1 still has vms/ledger open.", "object: web-1: vms/ledger");
        String runbook = new EditedRunbook("hosts-shutdown")
                .call(
                        "Start_Approved",
                        "Clients",
                        "wait-until",
                        "nodes",
                        "all",
                        "ask",
                        "first",
                        "command",
                        "check-disks -c",
                        "left",
                        "check")
                .deploy(engine());
        StoryRun run = start(runbook).approve();

        JsonNode drain = run.asks("Task_DecideLongWait").shows("drain");

        assertThat(drain.path("title").asText()).isEqualTo("Clients");
        assertThat(drain.path("sentence").asText()).isEqualTo("web-1 still has vms/ledger open.");
        assertThat(drain.path("rows").toString())
                .isEqualTo("[{\"what\":\"web-1\",\"node\":\"\",\"state\":\"vms/ledger\",\"left\":\"\"}]");
        assertThat(run.page("questions").toString())
                .contains("hosts: “Clients” has not finished", "web-1 still has")
                .doesNotContain("Forecast", "Trend");
        assertThat(run.page("live").at("/drain/known").asText()).isEqualTo("web-1 still has vms/ledger open");
        says("db-1", 0);
        says("db-2", 3, "No idea.");
        run.failsAt("Task_SampleCommand").because(StepFailureReason.NO_ANSWER);
        disks.clear();
        run.asks("Task_ResolveFailure").answer("retry");
        run.endsAt("End_HostsAreOff");
    }

    @Test
    void aSkippedHostIsAskedAboutOnce() throws IOException {
        start("hosts-shutdown").approve().endsAt("End_HostsAreOff");
        hosts.fault("db-1", Fault.BMC_DEAD);
        hosts.on("mount -a", (node, line) -> hosts.changed("mount", node));
        String runbook = new EditedRunbook("hosts-restart")
                .call("Call_Hosts", "Mount", "run-command", "nodes", "all", "command", "mount -a")
                .call("Mount", "Gate", "run-check", DISKS)
                .call("Gate", "Settle", "wait-until", "nodes", "all", "ask", "every", "command", "check-disks -c")
                .deploy(engine());
        StoryRun run = start(runbook).approve();

        run.failsAt("Task_SwitchOnHosts", "db-1").answer("skip");

        run.endsAt("End_HostsAreBack");
        assertThat(hosts.changes("mount")).containsExactly("db-2");
        assertThat(run.notes())
                .filteredOn(note -> note.contains("without db-1"))
                .hasSize(1);
        assertThat(run.column("select kind || ' ' || things from debt where root_id = ?"))
                .containsExactly("NODES_SKIPPED db-1");
    }

    @Test
    void aSkippedHostStillHoldsUpALaterShutdown() throws IOException {
        hosts.cutPower("db-2");
        hosts.fault("db-2", Fault.BMC_DEAD);
        String runbook = new EditedRunbook("hosts-restart")
                .call("Call_Hosts", "Gate", "run-check", DISKS)
                .call("Gate", "Off", "shut-down-hosts", "nodes", "db-1")
                .deploy(engine());
        StoryRun run = start(runbook).approve();

        run.failsAt("Task_SwitchOnHosts", "db-2").answer("skip");

        run.failsAt("Task_CheckByCommand").because(StepFailureReason.CHECK_FAILED);
        assertThat(hosts.changes("shutdown")).isEmpty();
    }

    /** The plugins are Debian's monitoring-plugins-basic, and run on this machine. */
    @Tag(Part.PROGRAMS)
    @Test
    void realMonitoringPluginsWorkUnchanged() throws IOException {
        assumeTrue(Files.isDirectory(PLUGINS) || "true".equals(System.getenv("CI")), "no monitoring plugins");
        hosts.on(PLUGINS + "/check_.*", (node, line) -> runHere(line));
        EditedRunbook runbook = new EditedRunbook("hosts-shutdown");
        Map.of(
                        "Users", "check_users -w 1000 -c 2000",
                        "Space", "check_disk -w 100% -c 0% -p /",
                        "Daemon", "check_procs -c 1: -C no-such-daemon",
                        "Misuse", "check_load")
                .forEach((name, line) -> runbook.step(
                        "Task_SurveyHosts", name, "runCheck", "nodes", "db-1", "command", PLUGINS + "/" + line));

        JsonNode checks =
                start(runbook.deploy(engine())).asks(APPROVAL).shows("planView").path("checks");

        assertThat(column(checks, "name")).containsExactly("Daemon", "Misuse", "Space", "Users");
        assertThat(column(checks, "status")).containsExactly("critical", "unknown", "warning", "ok");
        assertThat(checks.at("/2/sentence").asText()).startsWith("DISK WARNING").doesNotContain("|");
        assertThat(checks.at("/2/output").asText()).contains("|");
    }

    private static Exited runHere(String line) {
        try {
            ProcessBuilder builder = new ProcessBuilder(line.split(" ")).redirectErrorStream(true);
            builder.environment().put("LC_ALL", "C");
            Process plugin = builder.start();
            String output = new String(plugin.getInputStream().readAllBytes(), UTF_8);
            return new Exited(plugin.onExit().join().exitValue(), Output.of(output), Output.EMPTY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

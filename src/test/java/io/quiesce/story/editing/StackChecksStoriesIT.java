package io.quiesce.story.editing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pre-flight checks that a stack lists, and checks that say whether waiting helps. */
@Tag(Part.STORIES)
class StackChecksStoriesIT extends SeriesStory<ScriptedCluster> {

    private static final String FOLDER = "scripts/hosts-db/";
    private static final String PLAN = "Task_ApprovePlan";
    private static final Map<String, Object> DB_1 = Map.of("node", "db-1");
    private static final String CATCHES_UP = "No copy can be promoted yet.\nwait: yes";
    private static final String IS_DOWN = "The database runs nowhere.\nwait: no";
    private static final String LISTED = """
    preflight:
      - {name: Layout, script: layout.sh, ask: first}
      - {name: Tools, script: tools.sh}
    """;
    private static final List<String> CHECKS = List.of("status", "may-stop", "drained", "healthy", "layout", "tools");
    private static final List<String> CHANGES = List.of("drain", "return", "close", "open");

    private final Map<String, CommandResult> answers = new ConcurrentHashMap<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();

    StackChecksStoriesIT() {
        super(clock -> new ScriptedCluster("hosts", clock, "db-1", "db-2") {});
    }

    @BeforeEach
    void scriptHosts() {
        hosts.application("ledger", "db-1");
        CHANGES.forEach(name -> hosts.on(FOLDER + name + ".sh.*", (node, line) -> hosts.changed(name, node)));
        CHECKS.forEach(name -> hosts.on("scripts/[a-z-]+/" + name + ".sh.*", (node, line) -> {
            asked.add(node + ": " + line.replaceAll(".*/|'", ""));
            return answers.getOrDefault(name, ScriptedCluster.prints("OK"));
        }));
    }

    private void answer(String check, int code, String output) {
        answers.put(check, new CommandResult.Exited(code, Output.of(output + "\n"), Output.EMPTY));
    }

    private HttpResponse<String> deploy(String runbook, String description) throws IOException {
        Map<String, String> scripts = new HashMap<>(Map.of(FOLDER + "stack.yml", description));
        Stream.concat(CHECKS.stream(), CHANGES.stream())
                .forEach(name ->
                        scripts.put(FOLDER + name + ".sh", "#!/bin/sh\n# Asks the database.\ndb " + name + "\n"));
        String id = "hosts-db-" + runbook;
        // without their folder, the files also count for the stack of the stories' cluster
        Map<String, String> files = new HashMap<>();
        WholeRunbook.ofStack(id, scripts).forEach((name, text) -> files.put(name.replaceFirst(".*/", ""), text));
        return engine().deploy(id, files);
    }

    private String deployed(String runbook) throws IOException {
        HttpResponse<String> answer = deploy(runbook, LISTED);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return "hosts-db-" + runbook;
    }

    private StoryRun roll() throws IOException {
        deployed("reboot-host");
        return start(deployed("rolling-reboot"));
    }

    @Test
    void aRollingRebootChecksEveryHostBeforeItsOneApproval() throws IOException {
        answer("layout", 1, "This layout is not tested.\nobject: arbiter");
        StoryRun run = roll();

        assertThat(run.checkWarnings()).containsExactly("hosts [arbiter]");
        assertThat(asked)
                .contains("db-2: layout.sh reboot db-1", "db-1: tools.sh reboot db-1", "db-2: tools.sh reboot db-2");
        run.approve().endsAt(DONE);
    }

    @Test
    void aNewWarningAtAHostsTurnAsks() throws IOException {
        StoryRun run = roll();
        run.asks(PLAN);

        answer("tools", 1, "A tool is missing.\nobject: dbctl");

        assertThat(child(run.approve(), "db-1").checkWarnings()).containsExactly("db-1 [dbctl]");
    }

    @Test
    void aCriticalResultBlocksARebootButNotAShutdown() throws IOException {
        answer("tools", 2, "A tool is missing.\nobject: dbctl");
        StoryRun reboot = start(deployed("reboot-host"), DB_1);
        reboot.asks(PLAN).refuses("operator", "approve").answer("reject");
        reboot.endsAt("End_PlanWasRejected");

        StoryRun shutdown = start(deployed("shutdown"));

        assertThat(shutdown.checkWarnings()).containsExactly("db-1 [dbctl]", "db-2 [dbctl]");
        assertThat(asked).contains("db-1: layout.sh shutdown", "db-2: tools.sh shutdown");
        shutdown.approve().endsAt("End_HostsAreOff");
    }

    @Test
    void noResultCountsOnBatteryNotEvenThatOfABrokenCheck() throws IOException {
        answer("layout", 127, "");
        answer("tools", 2, "A tool is missing.");
        StoryRun run = start(deployed("shutdown"));

        run.asks(PLAN);

        assertThat(PlanDocument.parse(run.column("select body from plan where root_id = ?")
                                .get(0))
                        .findings())
                .filteredOn(finding -> CheckCode.includes(finding.code()))
                .hasSize(3)
                .noneMatch(Finding::countsOnBattery);
    }

    @Test
    void onlyListedScriptsRunAndAMissingOneIsRefused() throws IOException {
        assertThat(deploy("reboot-host", "preflight: [{name: Disks, script: disks.sh}]")
                        .body())
                .contains("'Disks' cannot run", "disks.sh");
        deploy("reboot-host", "title: DB");

        start("hosts-db-reboot-host", DB_1).asks(PLAN);

        assertThat(asked).containsExactly("db-2: may-stop.sh db-1");
    }

    @Test
    void aTurnWaitsForWhatMayPassByItself() throws IOException {
        StoryRun run = roll();
        run.asks(PLAN);
        answer("may-stop", 2, CATCHES_UP);
        StoryRun turn = child(run.approve(), "db-1");

        time.pass(Duration.ofMinutes(6));
        assertThat(turn.questions()).isEmpty();
        assertThat(hosts.changes()).isEmpty();
        answers.clear();

        run.endsAt(DONE);
    }

    @Test
    void aTurnAsksOnceItHasWaitedForTheRunsLimit() throws IOException {
        deployed("reboot-host");
        StoryRun run = start(deployed("rolling-reboot"), Map.of("drainLimit", "PT1M"));
        run.asks(PLAN);
        answer("may-stop", 2, CATCHES_UP);
        Instant approved = hosts.timeOn("db-1");

        child(run.approve(), "db-1").asks(PLAN).refuses("operator", "approve");

        assertThat(hosts.timeOn("db-1")).isAfter(approved.plus(Duration.ofMinutes(1)));
    }

    @Test
    void aDisruptionWaitsLongerForWhatMayPassByItself() throws IOException {
        StoryRun run = start(deployed("reboot-host"), DB_1);
        run.asks(PLAN);
        answer("may-stop", 2, CATCHES_UP);
        Instant later = hosts.timeOn("db-1").plus(Duration.ofMinutes(6));

        run.approve().until("six minutes of polling", () -> hosts.timeOn("db-1").isAfter(later));
        assertThat(run.questions()).isEmpty();
        assertThat(hosts.changes()).isEmpty();
        answers.clear();

        run.endsAt("End_HostIsBack");
    }

    @ParameterizedTest
    @CsvSource({"false, Task_RebootHosts", "true, Task_PatchHosts"})
    void aFailedDrainAsksAtOnceAndOnePersonPutsTheHostBack(boolean patch, String step) throws IOException {
        answer("drained", 2, IS_DOWN);
        StoryRun run = start(deployed("reboot-host"), Map.of("node", "db-1", "patch", patch))
                .approve();

        StoryRun.Question question = run.failsAt(step, "db-1").because(StepFailureReason.DRAIN_FAILED);
        assertThat(question.shows("failure").path("text").asText()).contains("The database runs nowhere.");
        assertThat(asked).filteredOn(line -> line.contains("drained")).hasSize(2);
        question.answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes()).containsExactly("halt ledger", "drain db-1", "return db-1", "start ledger");
    }

    @Test
    void theRetryOfAFailedDrainRebootsOnlyOnceTheHostIsDrained() throws IOException {
        answer("drained", 2, IS_DOWN);
        StoryRun run = start(deployed("reboot-host"), DB_1).approve();
        StoryRun.Question question = run.failsAt("Task_RebootHosts", "db-1");
        answer("drained", 1, "The database is starting.");
        asked.clear();

        question.answer("retry");
        run.until("three polls", () -> asked.size() >= 3);
        assertThat(hosts.changes("reboot")).isEmpty();
        answers.clear();

        run.endsAt("End_HostIsBack");
    }

    @Test
    void anyOtherHopelessWaitAsksAtOnce() throws IOException {
        answer("healthy", 2, IS_DOWN);
        StoryRun run = start(deployed("reboot-host"), DB_1).approve();

        run.asks("Task_DecideLongWait");

        assertThat(asked).filteredOn(line -> line.contains("healthy")).hasSizeLessThan(5);
    }
}

package io.quiesce.story.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.run.series.TurnState;
import io.quiesce.scenario.Run;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.Ups;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.camunda.bpm.engine.TaskService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/** Warnings that come and go while Ceph is rebooted or shut down. */
@Tag(Part.STORIES)
class BusyCephStoriesIT extends SeriesStory<ScriptedCeph> {

    private static final String PLAN = "Task_ApprovePlan";
    private static final String SCRUB = "PG_NOT_DEEP_SCRUBBED";
    private static final String SKEW = "MON_CLOCK_SKEW";
    private static final String OFF = "End_ClusterIsOff";
    private static final Map<String, Object> CE_3 = Map.of("node", "ce-3");

    @Autowired
    private TaskService tasks;

    private Ups ups;

    BusyCephStoriesIT() {
        super(ScriptedCeph::new);
    }

    @BeforeEach
    void connect(ApplicationContext beans) {
        ups = new Ups(beans, port);
    }

    @AfterEach
    void disconnect() {
        ups.reset();
    }

    private void warns(String... codes) {
        String output = "HEALTH_WARN.\nobject: " + String.join("\nobject: ", codes);
        List.of("may-stop", "check-health").forEach(script -> hosts.answer(script, 1, output));
    }

    private void merges() {
        hosts.answer("may-stop", 2, "1 PG is peering or merging.\nobject: peering PGs\nwait: yes");
    }

    private void calmsDown() {
        List.of("may-stop", "check-health").forEach(hosts::fix);
    }

    private void siteSays(String line) {
        saveInventory(inventory().replace("      stack: ceph\n", "      stack: ceph\n      " + line + "\n"));
    }

    private StoryRun roll(Map<String, Object> options) {
        return start(
                        "ceph-rolling-reboot",
                        options.containsKey("onlyNodes") ? options : Run.with(options, "onlyNodes", "ce-1, ce-2"))
                .approve();
    }

    /** Returns the series in the pause after its first host. */
    private StoryRun betweenHosts(Map<String, Object> options) {
        StoryRun run = roll(Run.with(options, "pauseBetween", "5 minutes"));
        run.until("the first host", () -> states(run).get(0) == TurnState.DONE);
        return run;
    }

    private void letPass(int minutes) {
        IntStream.range(0, minutes / 5).forEach(any -> time.pass(Duration.ofMinutes(5)));
    }

    private List<String> openTasks() {
        return jdbc.sql("select task_def_key_ from act_ru_task")
                .query(String.class)
                .list();
    }

    private String inTenMinutes() {
        return hosts.timeOn("ce-1").plusSeconds(600).toString();
    }

    @Test
    void anOverdueScrubHoldsUpNeitherADrainedHostNorTheNextOne() {
        hosts.duringPatch(() -> warns(SCRUB, "BLUESTORE_SLOW_OP_ALERT"));

        StoryRun run = roll(Map.of("patch", true)).endsWithoutLossAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("ce-1", "ce-2");
        assertThat(run.compared(Verdict.noted)).isNotEmpty();
    }

    @Test
    void thePlanOfASeriesListsWhatItToleratesOnce() {
        siteSays("tolerated: [POOL_NEAR_FULL]\n      not-tolerated: [%s]".formatted(SCRUB));

        JsonNode findings =
                start("ceph-rolling-reboot").asks(PLAN).shows("planView").path("findings");

        assertThat(findings.findValuesAsText("text"))
                .filteredOn(text -> text.contains("POOL_NEAR_FULL"))
                .singleElement()
                .asString()
                .contains("PG_NOT_SCRUBBED")
                .doesNotContain(SCRUB);
    }

    @Test
    void aNameThatTheSiteTakesAwayNeedsConsent() {
        siteSays("not-tolerated: [%s]".formatted(SCRUB));
        StoryRun run = betweenHosts(Map.of());
        warns(SCRUB);

        assertThat(child(run, "ce-2").checkWarnings())
                .singleElement()
                .asString()
                .contains(SCRUB);
    }

    @Test
    void aNameThatIsAddedAfterTheApprovalDoesNotCount() {
        StoryRun run = start("ceph-reboot-host", Run.with(CE_3, "notBefore", inTenMinutes()))
                .approve();
        run.until("the wait for its time", () -> run.questions().isEmpty());
        siteSays("tolerated: [POOL_NEAR_FULL]");
        warns("POOL_NEAR_FULL");

        assertThat(run.checkWarnings()).singleElement().asString().contains("POOL_NEAR_FULL");
    }

    @ParameterizedTest
    @CsvSource({"ceph-reboot-host, End_HostIsBack", "ceph-rolling-reboot, End_NodesAreRebooted", "ceph-shutdown, " + OFF
    })
    void aRunThatStartsLaterToleratesAndWaits(String runbook, String end) {
        Map<String, Object> nodes = runbook.equals("ceph-shutdown") ? Map.of() : CE_3;
        StoryRun run =
                start(runbook, Run.with(nodes, "notBefore", inTenMinutes())).approve();
        warns(SCRUB, SKEW);

        letPass(25);
        assertThat(openTasks()).isEmpty();
        assertThat(hosts.changes()).isEmpty();
        warns(SCRUB);

        run.endsAt(end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ceph-reboot-host", "ceph-rolling-reboot"})
    void theFirstPlanWaitsForAMerge(String runbook) {
        merges();
        StoryRun run = start(runbook, CE_3);
        time.pass(Duration.ofMinutes(1));
        assertThat(openTasks()).isEmpty();

        calmsDown();

        run.approve().until("the reboot", () -> !hosts.changes("reboot").isEmpty());
    }

    @Test
    void theFirstPlanOfASeriesIsBlockedAfterThreeMinutesForAllHostsTogether() {
        merges();
        Instant begun = hosts.timeOn("ce-1");

        start("ceph-rolling-reboot").asks(PLAN).refuses("operator", "approve", "peering or merging");

        assertThat(Duration.between(begun, hosts.timeOn("ce-1")))
                .isBetween(Duration.ofMinutes(3), Duration.ofMinutes(9));
    }

    @Test
    void aTurnWaitsForAMerge() {
        StoryRun run = betweenHosts(Map.of());
        merges();

        letPass(25);
        assertThat(openTasks()).isEmpty();
        assertThat(hosts.changes("reboot")).containsExactly("ce-1");
        calmsDown();

        run.endsWithoutLossAt(DONE);
    }

    @Test
    void aSkewThatStaysStopsTheSeriesAndItPlansAgainOnceWhenThatHasPassed() {
        StoryRun run = betweenHosts(Map.of());
        warns(SKEW);
        StoryRun first = child(run, "ce-2");
        first.asks(PLAN);
        assertThat(hosts.changes("reboot")).containsExactly("ce-1");

        calmsDown();
        first.endsAt("End_PlanWasRejected");

        run.endsAt(DONE);
        assertThat(first.decisions()).singleElement().asString().contains("reject");
        assertThat(hosts.changes("reboot")).containsExactly("ce-1", "ce-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"claimed", "paused", "on battery", "an hour later", "with another warning", "twice"})
    void aBlockedPlanStaysForAPerson(String how) {
        StoryRun run = betweenHosts(Map.of("onlyNodes", "ce-1, ce-2, ce-3"));
        merges();
        if (how.equals("with another warning")) {
            warns(SKEW, "POOL_NEAR_FULL");
        }
        StoryRun turn = child(run, "ce-2");
        turn.asks(PLAN);
        switch (how) {
            case "claimed" -> tasks.claim(tasks.createTaskQuery().singleResult().getId(), "operator");
            case "paused" -> assertThat(control.pause(run.id(), "operator")).isEmpty();
            case "on battery" -> ups.report("ceph");
            case "an hour later" -> letPass(65);
            case "twice" -> {
                hosts.before("check-layout", () -> {
                    merges();
                    hosts.before("check-layout", () -> {});
                });
                calmsDown();
                turn.endsAt("End_PlanWasRejected");
                child(run, "ce-2").asks(PLAN);
            }
            default -> {}
        }
        List<String> asked =
                jdbc.sql("select id_ from act_ru_task").query(String.class).list();

        calmsDown();
        letPass(20);

        assertThat(jdbc.sql("select id_ from act_ru_task").query(String.class).list())
                .isEqualTo(asked);
        assertThat(hosts.changes("reboot")).containsExactly("ce-1");
    }

    @Test
    void aRefusalBeforeTheDrainAsksAndClosesByItself() {
        StoryRun run = start("ceph-reboot-host", CE_3);
        run.asks(PLAN);
        merges();
        run.approve().failsAt("Task_Prepare").because(StepFailureReason.CANNOT_SPARE);
        assertThat(hosts.changes()).isEmpty();

        calmsDown();

        run.endsAt("End_HostIsBack");
    }

    @Test
    void aSeriesAsksOnlyOnceTheHostServesAgainAndNamesTheCause() {
        hosts.duringPatch(() -> hosts.answer("may-stop", 2, "Only 1 of 3 monitors is left.\nobject: mon.ce-3"));

        StoryRun run = roll(Map.of("patch", true));
        StoryRun.Question question = run.failsAt("Task_RunSeries", "ce-1");

        assertThat(question.shows("failure").path("text").asText())
                .contains("was not rebooted", "Only 1 of 3 monitors");
        assertThat(hosts.changes()).endsWith("patch ce-1", "run start-daemons", "run restore");
        assertThat(run.openChanges()).isEmpty();

        hosts.duringPatch(() -> {});
        calmsDown();
        letPass(20);
        question.answer("retry");
        run.endsAt(DONE);
        assertThat(hosts.changes("patch")).containsExactly("ce-1", "ce-2");
    }

    @Test
    void aSeriesGoesOnByItselfOnceTheCauseOfAReturnHasPassed() {
        hosts.duringPatch(this::merges);
        StoryRun run = roll(Map.of("patch", true));
        run.failsAt("Task_RunSeries", "ce-1");

        hosts.duringPatch(() -> {});
        calmsDown();

        run.endsAt(DONE);
        assertThat(hosts.changes()).containsOnlyOnce("patch ce-1", "reboot ce-1");
    }

    @Test
    void aHostThatHasRebootedUnexpectedlyIsLeftToAPerson() {
        hosts.duringPatch(() -> hosts.answer("may-stop", 3, "The monitors do not answer."));
        StoryRun run =
                start("ceph-reboot-host", Map.of("node", "ce-1", "patch", true)).approve();
        run.until("the patch", () -> !hosts.changes("patch").isEmpty());

        hosts.rebootByHand("ce-1");

        run.failsAt("Task_StopAgain");
        assertThat(hosts.changes()).doesNotContain("run start-daemons");
    }

    @Test
    void aHostWhosePatchHasFailedIsLeftToAPerson() {
        hosts.fault("ce-1", Fault.PATCH_FAILS);
        StoryRun run =
                start("ceph-reboot-host", Map.of("node", "ce-1", "patch", true)).approve();
        StoryRun.Question failed = run.failsAt("Task_PatchHosts");
        hosts.answer("may-stop", 2, "It is not safe.");

        failed.answer("retry");

        run.failsAt("Task_PatchHosts").because(StepFailureReason.CANNOT_SPARE);
        assertThat(hosts.changes()).doesNotContain("run start-daemons");
    }

    @Test
    void aShutdownPassesMisplacedPgsUnlessTheSiteSaysOtherwise() {
        hosts.answer("check-pgs-clean", 1, "3 PGs are misplaced.\nobject: misplaced PGs");
        siteSays("not-tolerated: [misplaced PGs]");
        StoryRun strict = start("ceph-shutdown").approve();
        strict.asks("Task_DecideLongWait");
        strict.delete();
        saveInventory(inventory());

        start("ceph-shutdown").approve().endsAt(OFF);
    }

    @ParameterizedTest
    @CsvSource({SCRUB + ", false, true", "POOL_NEAR_FULL, true, true", "POOL_NEAR_FULL, false, false"})
    void anApprovalInAdvanceCoversTheShippedNamesAndThoseAddedBeforeIt(
            String code, boolean isAddedBefore, boolean shutsDown) {
        if (isAddedBefore) {
            siteSays("tolerated: [POOL_NEAR_FULL]");
        }
        ups.approveInAdvance("cluster=ceph&ifNotReady=ask");
        siteSays("tolerated: [POOL_NEAR_FULL]");
        warns(code);

        ups.report("ceph");
        time.runUntil(() -> !openTasks().isEmpty() || !hosts.off().isEmpty());

        assertThat(openTasks()).isEqualTo(shutsDown ? List.of() : List.of(PLAN));
        assertThat(hosts.off().isEmpty()).isEqualTo(!shutsDown);
    }

    @Test
    void aScriptGetsBothListsAndTheTimeThatItAsksFor() {
        start("ceph-shutdown").approve().endsAt(OFF);

        assertThat(hosts.environment().get("QUIESCE_TOLERATED").lines()).contains(SCRUB);
        assertThat(hosts.environment().get("QUIESCE_PASSING").lines()).contains(SKEW);
        assertThat(hosts.deadlineOf("check-no-clients")).isEqualTo(Duration.ofMinutes(9));
        assertThat(hosts.deadlineOf("check-pgs-clean")).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void aPollThatTimesOutIsNotRepeatedOnEveryHost() {
        hosts.timesOut("check-no-clients");

        JsonNode failure =
                start("ceph-shutdown").approve().failsAt("Task_SampleCommand").shows("failure");

        assertThat(failure.path("objects")).hasSize(2);
        assertThat(failure.path("text").asText()).contains("quiesce.probe.timeout");
    }
}

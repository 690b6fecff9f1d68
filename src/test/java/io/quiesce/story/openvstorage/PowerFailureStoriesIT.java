package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.directory.NotAdmittedException;
import io.quiesce.access.directory.Persons;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.Ups;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.camunda.bpm.engine.IdentityService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;

/** The power fails, and nobody is there to answer. Quiesce answers only what two people approved in advance. */
@Tag(Part.STORIES)
class PowerFailureStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String REPORT = "/power-failure?cluster=ovs";
    private static final String PLAN = "Task_ApprovePlan";
    private static final String REJECTED = "End_PlanWasRejected";

    @LocalServerPort
    private int port;

    @Autowired
    private ApplicationContext beans;

    PowerFailureStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @BeforeEach
    @AfterEach
    void nothingIsApprovedOrReported() {
        List.of("approval_in_advance", "power_failure", "notice", "matter where kind = 'ALARM'")
                .forEach(rows -> jdbc.sql("delete from " + rows).update());
    }

    @Test
    void aRepeatedReportNeverOverrulesAPerson() {
        StoryRun aborted = reportPowerFailure();
        aborted.abort();
        assertThat(statesAfter(REPORT)).as("while the run cleans up").containsExactly("ignored");
        aborted.endsAt("End_ShutdownWasAborted");
        assertThat(statesAfter(REPORT)).containsExactly("ignored");

        ups().delete(REPORT);
        StoryRun rejected = reportPowerFailure();
        rejected.asks(PLAN).answer("reject");
        rejected.endsAt(REJECTED);

        Desk.Answer repeated = ups().post(REPORT, null);
        assertThat(repeated.status()).isEqualTo(200);
        assertThat(repeated.body().at("/0/run").asText()).isEqualTo(rejected.id());
        assertThat(lockingRuns()).isEmpty();
        assertThat(statesAfter(REPORT + "&cluster=vx")).containsExactly("ignored", "started");
    }

    @Test
    void aClientOnAStorageNodeIsOnlyANoteButALateOutsideOneWaitsForAPerson() {
        approveInAdvance();
        hosts.connectClient("ovs-m3", "127.0.0.1");
        hosts.fault("ovs-e1", Fault.DEAF_GUESTS);
        StoryRun run = reportPowerFailure();
        run.until("the stop of guests", () -> !hosts.changes("vm-shutdown").isEmpty());
        hosts.connectClient("ovs-e2", "198.51.100.7");
        hosts.stopWorkload("web01");

        StoryRun.Question late = run.failsAt("Task_PowerOffNodes");
        hosts.connectClient("ovs-e2", "127.0.0.1");
        late.answer("retry");

        run.endsAt("End_EnvironmentIsOff");
        assertThat(run.notes()).anyMatch(note -> note.contains("new since the plan") && note.contains("vpool1/ovs-e2"));
    }

    @Test
    void whetherAClusterIsOffIsAskedOfItsNodes() {
        approveInAdvance();
        StoryRun first = reportPowerFailure();
        letQuiesceAnswer(first);
        first.endsAt("End_EnvironmentIsOff");
        assertThat(statesAfter(REPORT)).containsExactly("off");
        ups().delete(REPORT);
        assertThat(statesAfter(REPORT)).containsExactly("off");
        assertThat(new Desk(port, "auditor").file("/runs/" + first.id() + "/record.html"))
                .isNotEmpty();

        hosts.rebootByHand("ovs-m3");

        assertThat(reportPowerFailure().id()).isNotEqualTo(first.id());
    }

    @Test
    void anApprovalHoldsWhileTheDirectoryIsOffButNotOnceItsPersonHasLeft() throws NotAdmittedException {
        DirectoryAccounts accounts = beans.getBean(DirectoryAccounts.class);
        accounts.admit(Persons.of("ldap", "1", "dora", "", "approver"));
        approveInAdvance();
        jdbc.sql("update approval_in_advance set approved_by = 'dora'").update();
        jdbc.sql("update directory_subject set confirmed_at = timestamp with time zone '2020-01-01 00:00:00Z'")
                .update();
        assertThat(accounts.hasLapsed("dora")).isTrue();

        StoryRun run = reportPowerFailure();
        letQuiesceAnswer(run);
        run.endsAt("End_EnvironmentIsOff");
        assertThat(run.decisions()).containsExactly("dora approve");

        accounts.withdraw("ldap", "1", Instant.now());
        assertThat(ups().get(REPORT).body().at("/0/approved").asBoolean(true)).isFalse();
        beans.getBean(IdentityService.class).deleteUser("dora");
    }

    @Test
    void aPlanIsMadeAgainWhenASilentBmcAnswers() {
        approveInAdvance();
        hosts.fault("ovs-e1", Fault.BMC_DEAD);
        StoryRun first = reportPowerFailure();
        assertWaitsWithAnAlarm(first);

        hosts.fix("ovs-e1", Fault.BMC_DEAD);
        probeSilentBmcs();

        assertThat(first.decisions()).containsExactly("powersupply reject");
        StoryRun second = storyOf(lockingRuns().get(0));
        letQuiesceAnswer(second);
        assertThat(comments(second)).singleElement().asString().startsWith("Approved in advance");
    }

    @Test
    void aBmcThatRefusesTheLoginIsAskedOnlyOnceMore() {
        approveInAdvance();
        hosts.fault("ovs-e1", Fault.BMC_REFUSES_LOGIN);
        StoryRun run = reportPowerFailure();
        assertWaitsWithAnAlarm(run);

        probeSilentBmcs();
        probeSilentBmcs();

        assertThat(
                        run.column(
                                "select line from command where root_id = ? and step = 'Power failure' and line like 'power %'"))
                .hasSize(1);
    }

    @Test
    void aRiskThatWasNotApprovedInAdvanceWaitsForAPerson() {
        hosts.fault("ovs-e2", Fault.UNREACHABLE);
        approveInAdvance();
        assertThat(new String(new Desk(port, "auditor").file("/in-advance"), StandardCharsets.UTF_8))
                .contains("ovs: approved", "batteries")
                .doesNotContain("Ask an approver");
        StoryRun run = reportPowerFailure();

        assertWaitsWithAnAlarm(run);

        run.asks(PLAN).answer("reject");
        run.endsAt(REJECTED);
        assertThat(alarms(run.id())).hasSize(2);
    }

    @Test
    void aPlanThatWaitsIsRejectedWhenThePowerIsBack() {
        StoryRun run = reportPowerFailure();
        assertWaitsWithAnAlarm(run);

        assertThat(ups().delete(REPORT).body().at("/0/run").asText()).isEqualTo(run.id());

        letQuiesceAnswer(run);
        run.endsAt(REJECTED);
        assertThat(comments(run)).containsExactly("Power restored, reported by powersupply.");
        assertThat(ups().delete(REPORT).body()).as("nothing is on").isEmpty();
    }

    @Test
    void aPlanThatComesTooLateIsForPeople() {
        approveInAdvance();
        StoryRun run = reportPowerFailure();

        beans.getBean(MovableClock.class).putForward(Duration.ofHours(1));

        assertWaitsWithAnAlarm(run);
        assertThat(run.notes()).anyMatch(note -> note.contains("No power failure has been reported since "));
    }

    @Test
    void whoIsNoApproverAnyMoreHasApprovedNothing() {
        approveInAdvance();
        jdbc.sql("update approval_in_advance set approved_by = 'auditor'").update();
        assertThat(ups().get(REPORT).body().at("/0/approved").asBoolean()).isFalse();

        StoryRun run = reportPowerFailure();

        assertWaitsWithAnAlarm(run);
        assertThat(run.notes())
                .anyMatch(note -> note.contains("auditor, who approved it in advance, is no longer an approver."));
    }

    @Test
    void aClusterOnWhichAnotherRunWorksIsNamedToEverybody() {
        start("open-vstorage-health-check");

        Desk.Answer refused = ups().post(REPORT, null);

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.body().at("/0/text").asText())
                .contains("Open vStorage: check services and vPools", "operator");
        assertThat(alarms("")).hasSize(1);
    }

    private Desk ups() {
        return new Desk(port, "powersupply");
    }

    private void approveInAdvance() {
        LocalDate until =
                LocalDate.ofInstant(hosts.timeOn("ovs-m1"), ZoneOffset.UTC).plusDays(2);
        new Desk(port, "operator").post("/in-advance?cluster=ovs&reason=batteries&until=" + until, null);
        long no =
                jdbc.sql("select no from approval_in_advance").query(Long.class).single();
        new Desk(port, "approver").post("/in-advance/" + no + "/approve", null);
        assertThat(ups().get(REPORT).body().at("/0/approved").asBoolean()).isTrue();
    }

    private StoryRun reportPowerFailure() {
        Desk.Answer begun = ups().post(REPORT, null);
        assertThat(begun.status()).as(begun.body().toString()).isEqualTo(202);
        return storyOf(begun.body().at("/0/run").asText());
    }

    private StoryRun storyOf(String run) {
        return new StoryRun(new Run(port, run), port, time, jdbc);
    }

    private List<String> statesAfter(String report) {
        return ups().post(report, null).body().findValuesAsText("state");
    }

    /** A real timer does the same, so the plan may have its answer before the story sees the question. */
    private void letQuiesceAnswer(StoryRun run) {
        run.until(
                "a plan",
                () -> run.questions().contains(PLAN) || !run.decisions().isEmpty());
        new Ups(beans, port).poll();
    }

    private void assertWaitsWithAnAlarm(StoryRun run) {
        letQuiesceAnswer(run);
        assertThat(run.questions()).containsExactly(PLAN);
        String task = run.column("select id_ from act_ru_task where proc_inst_id_ = ?")
                .get(0);
        assertThat(alarms(run.id())).anyMatch(subject -> subject.startsWith("alarm-" + task));
    }

    private void probeSilentBmcs() {
        time.pass(Duration.ofSeconds(10));
        new Ups(beans, port).poll();
    }

    private List<String> alarms(String run) {
        return jdbc.sql("select subject from matter where kind = 'ALARM' and root_id = ?")
                .param(run)
                .query(String.class)
                .list();
    }

    private List<String> lockingRuns() {
        return jdbc.sql("select root_id from lease").query(String.class).list();
    }

    private static List<String> comments(StoryRun run) {
        return run.page("live").path("decisions").findValuesAsText("comment");
    }
}

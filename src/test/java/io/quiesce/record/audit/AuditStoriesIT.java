package io.quiesce.record.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.powerfailure.ApprovalRequests;
import io.quiesce.automation.powerfailure.IfNotReady;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.scenario.Desk;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** What people do through the real doors, and the events that it leaves. */
@Tag(Part.STORIES)
class AuditStoriesIT extends Story<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final String[] DISKS = {"nodes", "all", "command", "check-disks"};

    private final AtomicInteger disks = new AtomicInteger();

    @LocalServerPort
    private int port;

    private long before;

    AuditStoriesIT() {
        super(ScriptedHosts::new);
    }

    @BeforeEach
    void rememberTheEndOfTheLog() {
        before = TestRows.number(jdbc, "select max(no) from audit_event");
        hosts.on("check-disks", (node, line) -> new Exited(disks.get(), Output.of("zq says a disk."), Output.EMPTY));
    }

    private List<AuditEntry> events() {
        return AuditInMemory.entries(jdbc).stream()
                .filter(event -> event.no() > before)
                .filter(event -> !event.category().equals("logins") && !Starter.isAutomatic(event.person()))
                .filter(event -> !event.category().equals("log"))
                .toList();
    }

    private List<AuditEntry> events(AuditKind kind) {
        return events().stream().filter(event -> event.is(kind)).toList();
    }

    private List<String> whoDidWhat() {
        return events().stream()
                .filter(event -> !event.is(AuditKind.HOST_CHANGED))
                .map(event -> event.person() + " " + event.kind() + (event.forced() ? "!" : ""))
                .toList();
    }

    private String checkedShutdown(String after) throws IOException {
        return new EditedRunbook(SHUTDOWN)
                .step(after, "Disks", "runCheck", DISKS)
                .call("Start_Approved", "Gate", "run-check", DISKS)
                .deploy(engine());
    }

    @Test
    void aForcedShutdownLeavesItsWholeStory() throws IOException {
        StoryRun run = start(checkedShutdown("Task_SurveyHosts"));
        run.asks("Task_ApprovePlan");
        disks.set(2);
        run.approve().failsAt("Task_CheckByCommand").answer("skip");
        run.asks("Task_ConfirmForce").refuses("operator", "confirm").answerAs("approver", "refuse");
        run.force("Task_ResolveFailure", "skip");
        run.endsAt("End_HostsAreOff");

        assertThat(whoDidWhat())
                .containsExactly(
                        "edith deployed",
                        "operator run-started",
                        "operator plan-approved",
                        "operator force-requested",
                        "operator refused",
                        "approver force-refused",
                        "operator force-requested",
                        "operator forced!",
                        "operator run-ended");
        AuditEntry forced = events(AuditKind.FORCED).get(0);
        assertThat(forced.secondPerson()).isEqualTo("approver");
        assertThat(forced.comment()).isEqualTo("as the story goes");
        assertThat(forced.detail("secondComment")).isEqualTo("as the story goes");
        assertThat(forced.detail("objects")).contains("db-1", "db-2");
        assertThat(forced.text()).isEqualTo("Forced 'Skip' for Gate on db-1, Gate on db-2 at 'Gate'");
        assertThat(events(AuditKind.RUN_ENDED).get(0).text())
                .isEqualTo(
                        "The run ended: Hosts are off (1 step was left out; 1 answer forced, skipped or accepted something)");
        assertThat(events(AuditKind.RUN_ENDED).get(0).detail("good")).isEqualTo("false");
        assertThat(events(AuditKind.HOST_CHANGED))
                .extracting(AuditEntry::text)
                .containsOnly("Stop the application ledger", "Shut down the host");
        assertThat(events(AuditKind.HOST_CHANGED)).extracting(AuditEntry::node).contains("db-1", "db-2");
        assertThat(events().subList(1, events().size()))
                .extracting(AuditEntry::runId, AuditEntry::cluster)
                .containsOnly(tuple(run.id(), hosts.name()));
        assertThat(events().toString()).doesNotContain("zq says");
    }

    @Test
    void aForcedWaitIsNamedWithWhatWasLeft() throws IOException {
        disks.set(2);
        String[] inputs = {"nodes", "all", "ask", "first", "command", "check-disks", "left", "check"};
        StoryRun run = start(new EditedRunbook(SHUTDOWN)
                .call("Start_Approved", "Clients", "wait-until", inputs)
                .deploy(engine()));

        run.approve().force("Task_DecideLongWait", "proceed");
        run.endsAt("End_HostsAreOff");

        AuditEntry forced = events(AuditKind.FORCED).get(0);
        assertThat(forced.text()).endsWith(" at 'Clients', with 1 left");
        assertThat(List.of(forced.detail("at"), forced.detail("left"))).containsExactly("Clients", "1");
        assertThat(events().toString()).doesNotContain("zq says");
    }

    @Test
    void refusalsNameTheirClusterAndQuoteNoHost() throws IOException {
        disks.set(2);
        StoryRun run = start(checkedShutdown("Task_TakeLease"));

        run.asks("Task_ApprovePlan").refuses("operator", "approve", "zq says");
        assertThat(tryToStart(SHUTDOWN, Map.of()).ok()).isFalse();

        assertThat(events(AuditKind.REFUSED))
                .extracting(AuditEntry::runId, AuditEntry::cluster)
                .containsExactly(tuple(run.id(), hosts.name()), tuple("", hosts.name()));
        assertThat(events().toString()).doesNotContain("zq says");
    }

    @Test
    void anApprovalWithWarningsCountsAsAccepted() {
        hosts.fault("db-1", Fault.CLOCK_SKEW);

        start(SHUTDOWN).approve().endsAt("End_HostsAreOff");

        AuditEntry approval = events(AuditKind.PLAN_APPROVED).get(0);
        assertThat(approval.forced()).isTrue();
        assertThat(approval.detail("accepted")).containsIgnoringCase("clock").endsWith(" db-1");
        assertThat(approval.detail("warnings")).startsWith("db-1: The clock is off by");
        assertThat(events(AuditKind.RUN_ENDED).get(0).detail("good")).isEqualTo("true");
    }

    @Test
    void aTicketFindsTheEventsOfTheChildrenOfASeries() {
        StoryRun series = start("hosts-rolling-reboot").approve();
        series.until("its end", () -> !series.isLocked());

        JsonNode found = new Desk(port, "auditor")
                .get("/audit.json?text=power&kind=changes&node=db-2")
                .body();

        List<String> children = series.column("select child_id from child_run where parent_id = ?");
        assertThat(found)
                .anyMatch(event -> children.contains(event.path("run").asText())
                        && event.path("text").asText().equals("Reboot the host"));
    }

    @Test
    void aButtonAsksForItsReasonAndInventsNone() {
        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.endsAt("End_HostsAreOff");
        Desk operator = new Desk(port, "operator");
        String button = "/runs/remedy?cluster=hosts&runbook=hosts-restart&after=" + shutdown.id();

        assertThat(operator.get(button).body().asText()).contains(">power work</textarea>");
        assertThat(events(AuditKind.RUN_STARTED)).hasSize(1);
        assertThat(operator.post(button + "&reason=done", null).status()).isEqualTo(302);

        assertThat(events(AuditKind.RUN_STARTED))
                .extracting(AuditEntry::comment)
                .containsExactly("power work", "done");
    }

    @Test
    void aRefusedReportThatThePowerIsBackIsRecordedButNoRefusedRead() {
        assertThat(new Desk(port, "auditor")
                        .delete("/power-failure?cluster=" + hosts.name())
                        .status())
                .isEqualTo(403);
        assertThat(new Desk(port, "auditor").get("/api/v1/runs/none").status()).isEqualTo(404);

        assertThat(whoDidWhat()).containsExactly("auditor refused");
    }

    @Test
    void aSkipAndAnAbortAreRecordedWithTheirReasons() {
        hosts.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        hosts.fault("db-2", Fault.IGNORES_SHUTDOWN);
        StoryRun skipping = start(SHUTDOWN).approve();
        skipping.failsAt("Task_HaltApplications").answer("skip");
        skipping.failsAt("Task_WaitUntilHostsAreOff", "db-2").answer("abandon");
        skipping.endsAt("End_ShutdownAbandoned");
        StoryRun aborted = start("hosts-restart");
        aborted.asks("Task_ApprovePlan");
        aborted.abort();

        assertThat(events(AuditKind.DECISION))
                .extracting(event -> event.detail("choice"), AuditEntry::forced)
                .containsExactly(tuple("skip", true), tuple("abandon", false));
        assertThat(events(AuditKind.DECISION).get(1).node()).isEqualTo("db-2");
        assertThat(events(AuditKind.RUN_ABORTED))
                .extracting(AuditEntry::person, AuditEntry::comment, AuditEntry::runbook)
                .containsExactly(tuple("operator", "the work was called off", "hosts-restart"));
    }

    @Test
    void whatAnAdministratorDoesInCockpitIsRecordedAndOutlivesTheRun() throws IOException {
        Desk admin = new Desk(port, "admin");
        StoryRun run = start(checkedShutdown("Task_SurveyHosts"));
        run.asks("Task_ApprovePlan");
        String task = run.column("select id_ from act_ru_task where proc_inst_id_ in"
                        + " (select proc_inst_id_ from act_hi_procinst where root_proc_inst_id_ = ?)")
                .get(0);
        String deployment = TestRows.text(
                jdbc,
                "select d.deployment_id_ from act_re_procdef d, act_hi_procinst p where d.id_ = p.proc_def_id_ and p.id_ = ?",
                run.id());

        admin.post("/engine-rest/task/" + task + "/assignee", Map.of("userId", "approver"));
        admin.put("/engine-rest/process-instance/" + run.id() + "/variables/mine", Map.of("value", "zq typed"));
        admin.delete("/engine-rest/deployment/" + deployment + "?cascade=true");

        assertThat(whoDidWhat())
                .containsSubsequence("operator run-started", "admin task-reassigned", "admin engine-operation")
                .contains("admin deployment-deleted", "admin run-deleted", "admin history-deleted");
        assertThat(events(AuditKind.TASK_REASSIGNED))
                .extracting(AuditEntry::runId, event -> event.detail("assignee"))
                .containsExactly(tuple(run.id(), "approver"));
        assertThat(events().toString()).doesNotContain("zq typed");
    }

    @Test
    void everyChangeOfRightsIsRecordedWithoutItsSecret() {
        Desk admin = new Desk(port, "admin");
        String rest = "/engine-rest/";

        admin.post(
                rest + "user/create",
                Map.of("profile", Map.of("id", "nora"), "credentials", Map.of("password", "zq-first-password")));
        admin.post(rest + "group/create", Map.of("id", "night", "name", "Night"));
        admin.put(rest + "group/operator/members/nora", Map.of());
        admin.put(
                rest + "user/nora/credentials",
                Map.of("password", "zq-second-password", "authenticatedUserPassword", "lab"));
        Map<String, Object> grant = Map.of(
                "type", 1, "permissions", List.of("READ"), "groupId", "night", "resourceType", 6, "resourceId", "*");
        String authorization = admin.post(rest + "authorization/create", grant)
                .body()
                .path("id")
                .asText();
        Desk nora = new Desk(port, "nora", "zq-second-password");
        String until = LocalDate.now().plusMonths(6).toString();
        Desk.Answer token = nora.post("/api/v1/tokens", Map.of("name", "laptop", "until", until));
        nora.post("/api/v1/tokens", Map.of("name", "other", "until", until, "owner", "admin"));
        nora.put(rest + "group/administrator/members/nora", Map.of());
        String secret = token.body().findPath("secret").asText();
        assertThat(new Desk(port, "nora", secret).delete(rest + "user/nora").status())
                .isEqualTo(403);
        String revoke = "/api/v1/tokens/" + token.body().findPath("id").asText();
        new Desk(port, "approver").delete(revoke);
        admin.delete(revoke);
        admin.delete(rest + "authorization/" + authorization);
        admin.delete(rest + "group/operator/members/nora");
        admin.delete(rest + "group/night");
        admin.delete(rest + "user/nora");

        assertThat(whoDidWhat())
                .containsExactly(
                        "admin user-changed",
                        "admin group-changed",
                        "admin membership-changed",
                        "admin password-changed",
                        "admin authorization-changed",
                        "nora token-issued",
                        "nora refused",
                        "nora refused",
                        "nora refused",
                        "approver refused",
                        "admin token-revoked",
                        "admin authorization-changed",
                        "admin membership-changed",
                        "admin group-changed",
                        "admin user-changed");
        assertThat(events(AuditKind.AUTHORIZATION_CHANGED))
                .extracting(event -> event.detail("groupId"), event -> event.detail("permissions"))
                .containsOnly(tuple("night", "READ"));
        assertThat(events().toString()).doesNotContain("zq-", "qsc_");
        assertThat(AuditInMemory.entries(jdbc, AuditKind.USER_CHANGED))
                .extracting(AuditEntry::person, event -> event.detail("user"))
                .contains(tuple("Quiesce itself", "admin"));
    }

    @Test
    void anApprovalInAdvanceIsRecordedAtEachStage(@Autowired ApprovalRequests requests, @Autowired Clock clock) {
        requests.ask(
                List.of(hosts.name()),
                false,
                IfNotReady.ASK,
                "storms",
                clock.instant().plus(Duration.ofDays(2)),
                "operator");
        long no = Long.parseLong(events(AuditKind.APPROVAL_IN_ADVANCE).get(0).detail("approval"));
        requests.approve(no, "approver");
        requests.withdraw(no, "admin");

        assertThat(events(AuditKind.APPROVAL_IN_ADVANCE))
                .extracting(AuditEntry::person, AuditEntry::cluster, event -> event.detail("requestedBy"))
                .containsExactly(
                        tuple("operator", hosts.name(), "operator"),
                        tuple("approver", hosts.name(), "operator"),
                        tuple("admin", hosts.name(), "operator"));
    }
}

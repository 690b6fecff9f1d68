package io.quiesce.story.approval;

import static io.quiesce.run.reload.InventoryOnDisk.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.access.directory.TestDirectory;
import io.quiesce.automation.notifications.WebhookReceiver;
import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Release;
import io.quiesce.core.api.Release.EditedFile;
import io.quiesce.core.api.Release.ReleaseRequest;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.TokenRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.basics.Starter;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.run.gate.GateRefusal;
import io.quiesce.run.reload.InventoryPoll;
import io.quiesce.runbooks.EngineRest;
import io.quiesce.runbooks.Modeler;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.runbooks.deploy.CustomStartFields;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.identity.User;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.util.FileSystemUtils;

/** The settings demand a second person. The inventory exempts ceph, and for a while hosts. */
@DirtiesContext
@Tag(Part.STORIES)
class SecondPersonStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final String PLAN = "Task_ApprovePlan";
    private static final String OFF = "End_HostsAreOff";
    private static final String NOT_RELEASED = "is not released";
    private static final Map<String, Object> ON_HOSTS = Map.of("cluster", "hosts", "reason", "power work");

    @TempDir
    static Path folder;

    private static final WebhookReceiver HOOKS = new WebhookReceiver();

    private static TestDirectory directory;

    private final List<String> deployments = new ArrayList<>();

    @Autowired
    private ApplicationContext beans;

    @Autowired
    private IdentityService identities;

    @Autowired
    private RepositoryService repository;

    SecondPersonStoriesIT() {
        super(ScriptedHosts::new);
    }

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry properties) throws Exception {
        directory = new TestDirectory(folder);
        directory.add("dora", "ops", "leads");
        directory.settings("ldaps").forEach((name, value) -> properties.add(name, () -> value));
        Path processes = folder.resolve("processes");
        FileSystemUtils.copyRecursively(Path.of("processes"), processes);
        write(processes.resolve("hosts-restart.bpmn"), edited("hosts-restart", "in the overriding folder"));
        Files.createDirectory(folder.resolve("watched"));
        Path inventory = writeInventory("ceph");
        properties.add("quiesce.inventory", inventory::toString);
        properties.add("quiesce.processes", processes::toString);
        properties.add("quiesce.runbooks", folder.resolve("watched")::toString);
        properties.add("quiesce.runbooks-every", () -> "PT0.3S");
        properties.add("quiesce.approval.second-person", () -> true);
        properties.add("quiesce.address", () -> "https://quiesce.example.org");
        properties.add("quiesce.notices.groups.approver.webhook", () -> HOOKS.address("/approvers"));
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:second;DB_CLOSE_DELAY=-1");
    }

    @AfterAll
    static void stopDirectory() {
        directory.close();
    }

    @BeforeEach
    void people() throws IOException {
        exempt("ceph");
        if (identities.createUserQuery().userId("solo").count() == 0) {
            login("solo", "dora@example.org", "administrator", "operator", "approver");
            login("robot", "", ServiceAccounts.GROUP, "operator", "approver");
            login("ups", "", ServiceAccounts.GROUP, "powersupply");
            engine().frontForAnEditor();
            identities.createMembership("edith", "approver");
            // an earlier release let two names differ by case alone
            login("twin", "");
            jdbc.sql("update act_id_user set id_ = 'SOLO' where id_ = 'twin'").update();
            identities.createMembership("SOLO", "approver");
        }
    }

    @AfterEach
    void nothingIsEditedOrReported() {
        deployments.forEach(id -> repository.deleteDeployment(id, true));
        List.of("approval_in_advance", "power_failure", "power_failure_run")
                .forEach(table -> jdbc.sql("delete from " + table).update());
    }

    @Test
    void onePersonTriesToBeTwo() {
        Desk token = token("solo");
        StoryRun run = startAs(desk("solo"), SHUTDOWN);
        run.asks(PLAN);
        String task = "/engine-rest/task/" + question(token, run).task();

        refusedAndRecorded(run, "solo", desk("solo"), "solo started the run");
        refusedAndRecorded(run, "SOLO", desk("SOLO"), "solo started the run");
        refusedAndRecorded(run, "solo", token, "solo started the run");
        refusedAndRecorded(run, "robot", token("robot"), ServiceAccounts.NO_PERSON);
        refusedAndRecorded(run, "dora", new Desk(port, "dora", TestDirectory.PASSWORD), "solo started the run");
        Map<String, String> toAnother = Map.of("userId", "approver");
        assertThat(desk("solo").post(task + "/delegate", toAnother).status()).isEqualTo(403);
        assertThat(desk("solo").post(task + "/assignee", toAnother).status()).isEqualTo(204);
        refusedAndRecorded(run, "solo", desk("solo"), "solo started the run");
        assertThat(run.decisions()).isEmpty();
        assertThat(hosts.changes()).isEmpty();

        run.asks(PLAN).answerAs("operator", "approve");
        run.endsAt(OFF);
        assertThat(run.decisions()).containsExactly("operator approve");
    }

    @Test
    void aDirectoryLoginIsOnePersonHoweverItIsTyped() {
        StoryRun run = startAs(new Desk(port, "Dora", TestDirectory.PASSWORD), SHUTDOWN);
        run.asks(PLAN);

        refusedAndRecorded(run, "dora", new Desk(port, "DORA", TestDirectory.PASSWORD), "dora started the run");
        refusedAndRecorded(run, "solo", desk("solo"), "dora started the run");
    }

    @Test
    void aSecondLoginApprovesNothingInAdvance() {
        long no = askInAdvance("solo", "hosts");

        assertThat(new Desk(port, "dora", TestDirectory.PASSWORD)
                        .post("/in-advance/%d/approve".formatted(no), null)
                        .status())
                .isEqualTo(409);
        assertThat(page("SOLO", "/in-advance")).doesNotContain("/approve");
    }

    @Test
    void thePagesSayBeforehandWhoMayApprove() {
        assertThat(page("operator", "/start/hosts-shutdown?cluster=hosts")).contains("needs a second person");
        assertThat(page("operator", "/start/ceph-shutdown?cluster=ceph")).doesNotContain("needs a second person");
        StoryRun run = start(SHUTDOWN);
        run.asks(PLAN);

        assertThat(question(desk("operator"), run).choices())
                .filteredOn(choice -> !choice.whyNot().isEmpty())
                .extracting(Question.Choice::value)
                .containsExactly("approve");
        Question ofAnother = question(desk("approver"), run);
        assertThat(ofAnother.choices()).allMatch(choice -> choice.whyNot().isEmpty());
        assertThat(Json.write(ofAnother)).contains("operator started the run, and cannot approve");
        assertThat(page("approver", "/")).contains("operator started the run, and cannot approve");
        assertThat(desk("operator")
                        .post(
                                Routes.RUNS + "/" + run.id() + "/questions/" + ofAnother.task(),
                                new AnswerRequest("approve", null, ofAnother.planHash(), null))
                        .message())
                .contains("operator started the run");

        run.asks(PLAN).answer("reject");
        run.endsAt("End_PlanWasRejected");
    }

    @Test
    void aSeriesNeedsTheSecondPersonOnce() {
        StoryRun run = start("hosts-rolling-reboot");

        run.asks(PLAN).refuses("operator", "approve", "second person").answerAs("approver", "approve");

        run.endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("db-1", "db-2");
    }

    @Test
    void aSeriesThatItsStarterApprovedBeforeTheRuleAsksAgain() throws IOException {
        exempt("hosts");
        StoryRun run = start("hosts-rolling-reboot").approve();
        exempt("ceph");

        child(run, "db-1").asks(PLAN).refuses("operator", "approve", "operator started the run");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aSiteHasTheRuleOfItsClusters() {
        Desk.Answer started = desk("operator")
                .start("site-shutdown", Map.of("site", "campus", "reason", "work", "leaveOut", "ceph, ovs, vx"));
        StoryRun run = storyOf(started.body().path("id").asText());

        run.asks(PLAN).refuses("operator", "approve", "second person").answerAs("approver", "approve");

        run.until("its end", () -> !run.isLocked());
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void onlyAPersonStartsWhatNeedsAnApproval() {
        assertThat(desk("robot").start(SHUTDOWN, ON_HOSTS).message()).contains("robot is a service account");
        assertThatThrownBy(() -> beans.getBean(RuntimeService.class).startProcessInstanceByKey(SHUTDOWN, ON_HOSTS))
                .hasStackTraceContaining("nobody was logged in");

        storyOf(desk("robot")
                        .start(SHUTDOWN, Run.with(ON_HOSTS, "planOnly", true))
                        .body()
                        .path("id")
                        .asText())
                .endsAt("PlanReady");
    }

    @Test
    void aChangeWithoutAnApprovalIsRefusedButForTheShippedHealthCheck() throws IOException {
        deploy("hosts-fix", withoutApproval("hosts-fix", "yes", ""));
        release("approver", "hosts-fix");
        Map<String, Object> onOvs = Map.of("cluster", "ovs", "reason", "a look");

        assertThat(tryToStart("hosts-fix", Map.of()).message()).contains("without an approval");
        String check = "open-vstorage-health-check";
        deploy(check, edited(check, "by an editor"));
        release("approver", check);
        assertThat(desk("operator").start(check, onOvs).message()).contains("without an approval");

        repository.deleteDeployment(deployments.remove(1), true);
        assertThat(desk("operator").start(check, onOvs).status()).isEqualTo(200);
    }

    @Test
    void anEditIsReleasedOnceBySomebodyElse() throws IOException {
        deploy("hosts-look", withoutApproval("hosts-look", "no", ""));
        String path = "/releases/" + listed("hosts-look").digest();

        assertThat(tryToStart("hosts-look", Map.of()).message()).contains(NOT_RELEASED, path);
        assertThat(page("operator", "/start/hosts-look?cluster=hosts"))
                .contains(path)
                .doesNotContain(">Start</button>");
        assertThat(engine().frontForAnEditor()).contains("Not released", path);
        assertThat(page("approver", "/releases")).contains(path, "deployed by edith");
        assertThat(page("approver", path)).contains("command = check-host", "&lt;serviceTask", "Release this runbook");
        assertThat(page("operator", path)).doesNotContain("Release this runbook");
        Release shown =
                Json.read("a release", desk("auditor").get(Routes.ROOT + path).body(), Release.class);
        assertThat(shown.content().files()).extracting(EditedFile::name).containsExactly("hosts-look.bpmn");
        assertThat(shown.clusters()).containsExactlyInAnyOrder("hosts", "web", "grid");

        for (Desk refused : List.of(new Desk(port, "edith", "secret"), desk("robot"), desk("admin"), desk("ups"))) {
            assertThat(refused.post(Routes.ROOT + path, new ReleaseRequest("")).status())
                    .isEqualTo(403);
        }
        assertThat(AuditInMemory.entries(jdbc, AuditKind.REFUSED))
                .anyMatch(
                        entry -> entry.person().equals("edith") && entry.text().contains("hosts-look"));
        assertThat(desk("approver").post(path + "?comment=read", null).status()).isEqualTo(302);
        assertThat(release("solo", "hosts-look").status()).isEqualTo(409);

        start("hosts-look").endsAt("End_Done");
        assertThat(AuditInMemory.entries(jdbc, AuditKind.RUNBOOK_RELEASED))
                .filteredOn(entry -> entry.runbook().equals("hosts-look"))
                .extracting(AuditEntry::person, AuditEntry::secondPerson, AuditEntry::comment)
                .containsExactly(tuple("approver", "edith", "read"));

        deploy("hosts-look", withoutApproval("hosts-look", "no", "").replace("check-host", "ledger stop"));
        assertThat(tryToStart("hosts-look", Map.of()).message()).contains(NOT_RELEASED);
        assertThat(desk("approver").get(Routes.ROOT + path).status()).isEqualTo(404);
    }

    @Test
    void theApproversHearOfAReplacedEditAndItsEditorCannotReleaseThat() throws IOException {
        deploy(SHUTDOWN, Modeler.addCommand(edited(SHUTDOWN, ""), "Call_Applications", "Flush the disks", "sync"));
        release("approver", SHUTDOWN);

        deploy(SHUTDOWN, Shipped.runbook(SHUTDOWN));

        String path = "/releases/" + listed(SHUTDOWN).digest();
        assertThat(jdbc.sql("select body from notice where to_groups = 'approver'")
                        .query(String.class)
                        .list())
                .anyMatch(body -> body.contains("removes Flush the disks") && body.contains(path));
        assertThat(new Desk(port, "edith", "secret")
                        .post(Routes.ROOT + path, new ReleaseRequest(""))
                        .status())
                .isEqualTo(403);
    }

    @Test
    void aRunbookFromAFolderNeedsTwoApproversAndKeepsItsReleaseWithOtherLists() throws IOException {
        write(folder.resolve("watched/hosts-reboot-host.bpmn"), edited("hosts-reboot-host", "in the watched folder"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> find("hosts-reboot-host").isPresent());
        Map<String, Object> node = Map.of("node", "db-2", "planOnly", true);

        assertThat(release("solo", "hosts-reboot-host").body().path("missing").asInt())
                .isEqualTo(1);
        assertThat(release("SOLO", "hosts-reboot-host").status()).isEqualTo(403);
        assertThat(tryToStart("hosts-reboot-host", node).message()).contains(NOT_RELEASED);
        release("approver", "hosts-reboot-host");
        Release before = listed("hosts-reboot-host");

        Path file = folder.resolve("inventory.yml");
        write(file, Files.readString(file).replace("name: db-1", "name: db-9"));
        reload();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> listed("hosts-reboot-host").version() > before.version());
        assertThat(listed("hosts-reboot-host"))
                .extracting(Release::digest, Release::missing)
                .containsExactly(before.digest(), 0);
        assertThat(tryToStart("hosts-reboot-host", node).status()).isEqualTo(200);
    }

    @Test
    void aVersionThatHasRunAsShippedNeedsNoReleaseAfterAnUpgrade(@Autowired RunbookVersions versions)
            throws IOException {
        start(SHUTDOWN);
        String shipped = versions.digest(versions.newestFirst(SHUTDOWN).get(0).getId());
        deploy(SHUTDOWN, edited(SHUTDOWN, "from an earlier jar"));
        String earlier = versions.newestFirst(SHUTDOWN).get(0).getId();

        jdbc.sql("update runbook_release set digest = ? where digest = ?")
                .params(versions.digest(earlier), shipped)
                .update();

        assertThat(versions.standing(earlier)).isEqualTo(RunbookVersions.Standing.SHIPPED);
    }

    @Test
    void aFolderThatOverridesTheJarIsAnEditToo() throws IOException {
        assertThat(releases()).extracting(Release::runbook).isSubsetOf("hosts-restart", "hosts-reboot-host");
        assertThat(listed("hosts-restart").missing()).isEqualTo(2);
        assertThat(tryToStart("hosts-restart", Map.of("planOnly", true)).message())
                .contains(NOT_RELEASED);

        exempt("hosts");
        assertThat(tryToStart("hosts-restart", Map.of("planOnly", true)).status())
                .isEqualTo(200);
    }

    @Test
    void aRuleThatComesInTheMiddleOfARunStopsItsNextCommand() throws IOException {
        deploy("hosts-late", withoutApproval("hosts-late", "no", ""));
        deploy("hosts-later", withoutApproval("hosts-later", "yes", ""));
        release("approver", "hosts-later");

        Map.of("hosts-late", GateRefusal.NOT_RELEASED, "hosts-later", GateRefusal.PLAN_NOT_APPROVED)
                .forEach((runbook, reason) -> {
                    exempt("hosts");
                    StoryRun run = start(runbook);
                    exempt("ceph");

                    run.endsAt("End_Failed");
                    assertThat(run.column("select outcome from work where root_id = ? and step = 'Task_Work'"))
                            .singleElement()
                            .asString()
                            .contains(reason.code());
                    assertThat(run.column("select line from command where root_id = ?"))
                            .noneMatch(line -> line.contains("check-host"));
                });
    }

    @Test
    void aTimerStartsNothingBeforeItsRelease() throws IOException {
        String timer = "<timerEventDefinition><timeCycle>R/PT1H</timeCycle></timerEventDefinition>";
        deploy("hosts-hourly", withoutApproval("hosts-hourly", "no", timer));
        String runs = "select count(*) from act_hi_procinst where proc_def_key_ = 'hosts-hourly'";

        time.pass(Duration.ofMinutes(61));
        assertThat(beans.getBean(RefusedAttempts.class).findRecentTimerStarts())
                .anyMatch(attempt -> attempt.text().contains(NOT_RELEASED));
        assertThat(jdbc.sql(runs).query(Long.class).single()).isZero();

        release("approver", "hosts-hourly");
        time.pass(Duration.ofMinutes(61));
        assertThat(jdbc.sql(runs).query(Long.class).single()).isOne();
    }

    @Test
    void aScheduleUsesTheVersionBeforeAnEdit() throws IOException {
        deploy(SHUTDOWN, edited(SHUTDOWN, "for a schedule"));

        StoryRun run = storyOf(beans.getBean(ReadOnlyStarts.class).planOnly(SHUTDOWN, ON_HOSTS, Starter.SCHEDULE));

        run.endsAt("PlanReady");
        assertThat(deploymentOf(run)).isNotIn(deployments);
    }

    @Test
    void aPowerFailureShutsDownWhoeverReportsItAndWhateverWaitsForItsRelease(@Autowired CustomStartFields further)
            throws IOException {
        desk("solo").post("/in-advance/%d/approve".formatted(askInAdvance("operator", "hosts")), null);
        Map<String, String> files = new HashMap<>(WholeRunbook.of(SHUTDOWN, edited(SHUTDOWN, "with a ticket")));
        files.computeIfPresent(
                "forms/hosts-shutdown-start.form",
                (name, form) -> form.replaceFirst(
                        "\"components\": \\[",
                        "$0{\"type\": \"number\", \"id\": \"Field_Ticket\", \"key\": \"ticket\", \"label\": \"Ticket\"},"));
        deploy(SHUTDOWN, files);
        assertThat(further.findNames(SHUTDOWN)).containsExactly("ticket");

        StoryRun run = reportedBy("solo", "hosts");

        run.endsAt(OFF);
        assertThat(run.decisions()).containsExactly("solo approve");
        assertThat(deploymentOf(run)).isNotIn(deployments);
    }

    @Test
    void aPowerFailurePassesOverAReleasedShutdownThatLacksAnApproval() throws IOException {
        desk("solo").post("/in-advance/%d/approve".formatted(askInAdvance("operator", "hosts")), null);
        deploy(SHUTDOWN, withoutApproval(SHUTDOWN, "yes", ""));
        assertThat(release("approver", SHUTDOWN).status()).isEqualTo(200);

        reportedBy("ups", "hosts").endsAt(OFF);
    }

    @Test
    void aSiteGoesDownAlthoughItsApproverHasReportedTheFailure() throws IOException {
        Path file = folder.resolve("inventory.yml");
        write(file, Files.readString(file).replace("[[hosts], [ceph, ovs, vx]]", "[[hosts]]"));
        reload();
        desk("solo").post("/in-advance/%d/approve".formatted(askInAdvance("operator", "campus")), null);
        StoryRun run = reportedBy("solo", "campus");

        run.endsAt("End_SiteIsOff");
        assertThat(run.decisions()).containsExactly("solo approve");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void withoutAnApprovalInAdvanceOnlyAPowerSupplyStandsForTheFirstPerson() {
        for (String reporter : List.of("operator", "robot")) {
            StoryRun run = reportedBy(reporter, "hosts");
            run.asks(PLAN).refuses("operator", "approve", "second person").answer("reject");
            run.endsAt("End_PlanWasRejected");
            desk("ups").delete("/power-failure?cluster=hosts");
        }

        reportedBy("ups", "hosts").approve().endsAt(OFF);
    }

    private void refusedAndRecorded(StoryRun run, String person, Desk desk, String why) {
        int notes = run.notes().size();
        Desk.Answer answer = desk.post(
                "/engine-rest/task/%s/complete".formatted(question(desk, run).task()),
                Desk.variables(Map.of("decision", "approve")));

        assertThat(answer.status()).as(answer.message()).isBetween(400, 499);
        assertThat(answer.message()).contains(why);
        assertThat(run.notes().stream().skip(notes))
                .anyMatch(note -> note.startsWith(person + " was refused") && note.contains(why));
        assertThat(AuditInMemory.entries(jdbc, AuditKind.REFUSED))
                .filteredOn(entry -> entry.runId().equals(run.id()))
                .anyMatch(entry -> entry.person().equals(person) && entry.text().contains(why));
    }

    private Desk desk(String person) {
        return new Desk(port, person);
    }

    private String page(String person, String path) {
        return new String(desk(person).file(path), UTF_8);
    }

    private void login(String id, String mail, String... groups) {
        User user = identities.newUser(id);
        user.setPassword("lab");
        user.setEmail(mail);
        identities.saveUser(user);
        Stream.of(groups).forEach(group -> identities.createMembership(id, group));
    }

    private String tomorrow() {
        return LocalDate.now(beans.getBean(Clock.class)).plusDays(1).toString();
    }

    private Desk token(String owner) {
        Desk.Answer issued = desk("solo").post(Routes.TOKENS, new TokenRequest("story", tomorrow(), owner));
        return new Desk(port, owner, issued.body().path("secret").asText());
    }

    private StoryRun storyOf(String run) {
        return new StoryRun(new Run(port, run, "hosts"), port, time, jdbc);
    }

    private StoryRun startAs(Desk desk, String runbook) {
        Desk.Answer started = desk.start(runbook, ON_HOSTS);
        assertThat(started.status()).as(started.message()).isEqualTo(200);
        return storyOf(started.body().path("id").asText());
    }

    private static Question question(Desk desk, StoryRun run) {
        JsonNode open = desk.get(Routes.RUNS + "/" + run.id() + "/questions").body();
        return Json.read("questions", open, Question[].class)[0];
    }

    private long askInAdvance(String person, String cluster) {
        desk(person).post("/in-advance?cluster=%s&reason=batteries&until=%s".formatted(cluster, tomorrow()), null);
        return jdbc.sql("select no from approval_in_advance").query(Long.class).single();
    }

    private StoryRun reportedBy(String person, String cluster) {
        Desk.Answer begun = desk(person).post("/power-failure?cluster=" + cluster, null);
        assertThat(begun.body().at("/0/state").asText()).as(begun.message()).isEqualTo("started");
        return storyOf(begun.body().at("/0/run").asText());
    }

    private String deploymentOf(StoryRun run) {
        return repository
                .getProcessDefinition(run.column("select proc_def_id_ from act_hi_procinst where id_ = ?")
                        .get(0))
                .getDeploymentId();
    }

    private List<Release> releases() {
        return List.of(
                Json.read("releases", desk("auditor").get(Routes.RELEASES).body(), Release[].class));
    }

    private Optional<Release> find(String runbook) {
        return releases().stream()
                .filter(release -> release.runbook().equals(runbook))
                .findFirst();
    }

    private Release listed(String runbook) {
        return find(runbook).orElseThrow();
    }

    private Desk.Answer release(String person, String runbook) {
        return desk(person).post(Routes.RELEASES + "/" + listed(runbook).digest(), new ReleaseRequest(null));
    }

    /** Deploys as edith, with the Modeler's request. */
    private void deploy(String id, String diagram) throws IOException {
        deploy(id, WholeRunbook.of(id, diagram));
    }

    private void deploy(String id, Map<String, String> files) throws IOException {
        HttpResponse<String> answer = engine().deploy(id, EngineRest.byFileName(files));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        deployments.add(Json.readTree("a deployment", answer.body()).path("id").asText());
    }

    private static String edited(String shipped, String remark) throws IOException {
        return Files.readString(Path.of("processes", shipped + ".bpmn"))
                .replace("</bpmn:definitions>", "<!-- %s --></bpmn:definitions>".formatted(remark));
    }

    private static String withoutApproval(String id, String acts, String timer) {
        return """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
                    xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
                  <process id="%s" name="Look at db-1" isExecutable="true" camunda:historyTimeToLive="P1D">
                    <startEvent id="Start" %s>%s</startEvent>
                    <serviceTask id="Task_TakeLease" camunda:delegateExpression="${takeLease}">
                      <extensionElements><camunda:inputOutput>
                        <camunda:inputParameter name="cluster">hosts</camunda:inputParameter>
                        <camunda:inputParameter name="reason">a look</camunda:inputParameter>
                      </camunda:inputOutput></extensionElements>
                    </serviceTask>
                    <serviceTask id="Task_Work" name="Check the host" camunda:asyncBefore="true"
                        camunda:delegateExpression="${runCommand}">
                      <extensionElements><camunda:inputOutput>
                        <camunda:inputParameter name="nodes">all</camunda:inputParameter>
                        <camunda:inputParameter name="command">check-host</camunda:inputParameter>
                        <camunda:inputParameter name="acts">%s</camunda:inputParameter>
                      </camunda:inputOutput></extensionElements>
                    </serviceTask>
                    <boundaryEvent id="Failed" attachedToRef="Task_Work"><errorEventDefinition /></boundaryEvent>
                    <endEvent id="End_Done" />
                    <endEvent id="End_Failed" />
                    <sequenceFlow id="Flow_Lock" sourceRef="Start" targetRef="Task_TakeLease" />
                    <sequenceFlow id="Flow_Work" sourceRef="Task_TakeLease" targetRef="Task_Work" />
                    <sequenceFlow id="Flow_Done" sourceRef="Task_Work" targetRef="End_Done" />
                    <sequenceFlow id="Flow_Failed" sourceRef="Failed" targetRef="End_Failed" />
                  </process>
                </definitions>""".formatted(
                id,
                timer.isEmpty() ? "camunda:formRef='hosts-shutdown-start' camunda:formRefBinding='deployment'" : "",
                timer,
                acts);
    }

    private void exempt(String cluster) {
        writeInventory(cluster);
        reload();
    }

    private void reload() {
        InventoryPoll poll = beans.getBean(InventoryPoll.class);
        poll.poll();
        poll.poll();
    }

    private static Path writeInventory(String exempt) {
        Path shared = Path.of("src/test/resources/story").toAbsolutePath();
        return write(
                folder.resolve("inventory.yml"),
                contentOf(shared.resolve("inventory.yml").toFile(), UTF_8)
                        .replace("../engine/", shared + "/../engine/")
                        .replace("no-password", shared + "/no-password")
                        .replace(
                                "- name: %s\n".formatted(exempt),
                                "- name: %s\n      approval: { second-person: false }\n".formatted(exempt)));
    }
}

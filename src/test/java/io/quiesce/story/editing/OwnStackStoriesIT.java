package io.quiesce.story.editing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Terminal;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.run.reload.InventoryOnDisk;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.util.ReflectionTestUtils;

/** The routine work on a stack that a user has written as scripts in the watched folder, without any diagram. */
@DirtiesContext
@Tag(Part.STORIES)
class OwnStackStoriesIT extends SeriesStory<ScriptedGalera> {

    private static final String SERIES = "galera-rolling-restart";
    private static final String RETURN = ScriptedGalera.FOLDER + "return.sh";
    private static final String CHECK = "scripts/checks/version.sh";
    private static final String FINE = "# Does its part.\ntrue\n";

    @TempDir
    static Path folder;

    @Autowired
    private ApplicationContext beans;

    OwnStackStoriesIT() {
        super(ScriptedGalera::new);
    }

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry properties) throws IOException {
        Path stack = Files.createDirectories(folder.resolve(ScriptedGalera.FOLDER));
        Files.writeString(stack.resolve("stack.yml"), "title: Galera\nunits: [mariadb.service]\n");
        for (String name : List.of("status", "may-stop", "drain", "return", "healthy", "stop", "start", "first")) {
            Files.writeString(stack.resolve(name + ".sh"), FINE);
        }
        Path checks = Files.createDirectories(folder.resolve("scripts/checks"));
        Files.writeString(folder.resolve(CHECK), "# uses: lib.sh\nmariadb --version\n");
        Files.writeString(checks.resolve("lib.sh"), FINE);
        Files.writeString(checks.resolve("README.md"), "Our checks.\n");
        properties.add("quiesce.runbooks", folder::toString);
        properties.add("quiesce.runbooks-every", () -> "PT1H");
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:own-stack;DB_CLOSE_DELAY=-1");
    }

    @Override
    public String inventory() {
        String nodes = Stream.of(1, 2, 3)
                .map(number -> InventoryOnDisk.cluster("galera", "galera", "db-%d:1010%1$d".formatted(number)))
                .map(cluster -> cluster.substring(cluster.indexOf("        - name"))
                        + "          power: { redfish: { url: 'https://127.0.0.1:102%s', user: u, password-env: P } }\n"
                                .formatted(cluster.strip()
                                        .substring(cluster.strip().length() - 2)))
                .collect(Collectors.joining());
        return InventoryOnDisk.text(InventoryOnDisk.cluster("galera", "galera"), nodes);
    }

    /** Saves a file of the watched folder, or removes it, and has the folder deployed. */
    private void save(String name, String text) throws IOException {
        if (text.isEmpty()) {
            Files.delete(folder.resolve(name));
        } else {
            Files.writeString(folder.resolve(name), text);
        }
        ReflectionTestUtils.invokeMethod(beans.getBean("watchedFolder"), "poll");
        ReflectionTestUtils.invokeMethod(beans.getBean("watchedFolder"), "poll");
    }

    private String page(String path) {
        return new String(new Desk(port, "operator").file(path), UTF_8);
    }

    private StoryRun runWithId(String id) {
        return new StoryRun(new Run(port, id, "galera"), port, time, jdbc);
    }

    @Test
    void aRollingRestartRebootsNothingAndProvesEachRestart() {
        StoryRun run = start(SERIES).approve();

        run.endsWithoutLossAt("End_NodesAreRestarted");

        assertThat(hosts.changes())
                .startsWith("drain db-1", "stop db-1", "start db-1", "return db-1", "drain db-2")
                .hasSize(12);
        assertThat(runWithId(children(run, false).getFirst().id()).notes())
                .contains("Restarted on db-1, with a new invocation id: mariadb.service.");
    }

    @Test
    void aUnitThatKeepsItsInvocationIdStopsTheSeries() {
        hosts.ignoringStop.add("db-1");

        StoryRun run = start(SERIES).approve();

        assertThat(run.failsAt("Task_RunSeries", "db-1").shows("failure").toString())
                .contains("restart is not proved");
        assertThat(hosts.changes("drain")).containsExactly("db-1");
    }

    @Test
    void aDrainedHostThatCannotBeSparedReturnsWithItsServicesRunning() {
        hosts.on(
                ScriptedGalera.FOLDER + "may-stop.sh.*",
                (node, line) -> hosts.changes().isEmpty()
                        ? ScriptedCluster.prints("The quorum stays.")
                        : new CommandResult.Exited(2, Output.of("The quorum would be lost.\n"), Output.EMPTY));

        start("galera-service-restart", Map.of("node", "db-1")).approve().endsAt("End_HostWasNotRestarted");

        assertThat(hosts.changes()).containsExactly("drain db-1", "return db-1");
    }

    @Test
    void stopAndStartAloneGiveAShutdownAndTheNewestNodeStartsFirst() {
        StoryRun shutdown = start("galera-shutdown").approve();
        shutdown.endsAt("End_HostsAreOff");

        shutdown.next("galera-restart").approve().endsAt("End_HostsAreBack");

        assertThat(hosts.changes().stream().filter(change -> change.matches("(bootstrap|start) .*")))
                .startsWith("bootstrap db-2")
                .containsExactlyInAnyOrder("bootstrap db-2", "start db-1", "start db-3");
    }

    @Test
    void nothingStartsWithoutANodeThatMayHaveNewerDataUnlessTwoPeopleAgree() {
        hosts.nodes().forEach(hosts::cutPower);
        StoryRun run = start("galera-restart", Map.of("leaveOut", "db-2")).approve();

        assertThat(run.asks("Task_ResolveFailure").shows("failure").toString())
                .contains("db-2 may have newer data", "db-3 starts first");
        assertThat(hosts.changes()).noneMatch(change -> change.matches("(bootstrap|start) .*"));
        run.force("Task_ResolveFailure", "skip");

        run.endsAt("End_HostsAreBack");
        assertThat(hosts.changes()).endsWith("bootstrap db-3", "start db-1");
    }

    @Test
    void aSyntaxErrorIsDeployedWithAWarningAndOnlyTheHostBlocksThePlan() throws IOException {
        save(RETURN, "if true; then\n");
        try {
            assertThat(page("/")).contains("The script %s has a syntax error".formatted(RETURN));
            StoryRun accepted = start("galera-reboot-host", Map.of("node", "db-1"));
            StoryRun.Question approval = accepted.asks("Task_ApprovePlan");
            assertThat(accepted.refusedChoices()).isEmpty();
            approval.answer("reject");
            accepted.endsAt("End_PlanWasRejected");

            hosts.syntaxErrors = RETURN + " sh: 2: Syntax error";
            start("galera-reboot-host", Map.of("node", "db-1"))
                    .asks("Task_ApprovePlan")
                    .refuses("operator", "approve", RETURN, "sh: 2: Syntax error");
        } finally {
            save(RETURN, FINE);
        }
    }

    @Test
    void onBatteryASyntaxErrorIsANote() {
        hosts.syntaxErrors = ScriptedGalera.FOLDER + "stop.sh sh: 2: Syntax error";

        Desk.Answer report = new Desk(port, "operator").post("/power-failure?cluster=galera", null);
        assertThat(report.ok()).as(report.message()).isTrue();
        StoryRun run = runWithId(
                jdbc.sql("select root_id from lease").query(String.class).single());

        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString()).contains("has a syntax error");
        run.approve().endsAt("End_HostsAreOff");
    }

    @Test
    void aQuestionSaysThatItsScriptHasChangedAndOneAnswerLeadsToANewPlan() throws IOException {
        save(RETURN, "galera --misspelt\n");
        StoryRun run = start(SERIES).approve();
        child(run, "db-1").asks("Task_ResolveFailure");
        assertThat(run.page("questions").toString()).doesNotContain("replan");

        save(RETURN, FINE);
        JsonNode question = run.page("questions").get(0);
        assertThat(question.toString()).contains(RETURN + " has changed since this run was approved");
        CompletableFuture<Desk.Answer> answer = CompletableFuture.supplyAsync(() -> new Desk(port, "operator")
                .post(
                        "/api/v1/runs/%s/questions/%s"
                                .formatted(run.id(), question.path("task").asText()),
                        Map.of("decision", "replan")));
        await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> time.runUntil(answer::isDone));

        assertThat(answer.join().ok()).as(answer.join().message()).isTrue();
        run.endsAt("End_RestartAborted");
        StoryRun next = runWithId(
                jdbc.sql("select root_id from lease").query(String.class).single());
        next.approve().endsAt("End_NodesAreRestarted");
        assertThat(hosts.changes("return")).containsExactly("db-1", "db-2", "db-3");
    }

    private Desk.Answer check(String person, Map<String, Object> variables) {
        return new Desk(port, person)
                .post("/api/v1/runs", Map.of("runbook", "checks-version", "cluster", "galera", "variables", variables));
    }

    @Test
    void aCheckRunsOnChosenNodesDuringAnotherRunAndIsRecorded() {
        start(SERIES).asks("Task_ApprovePlan");

        Desk.Answer started = check("operator", Map.of("node", "db-2,db-3"));
        assertThat(started.ok()).as(started.message()).isTrue();
        StoryRun run = runWithId(started.body().path("id").asText());

        run.endsAt("End_NotAllAreOk");
        assertThat(new Desk(port, "auditor")
                        .get("/api/v1/runs/" + run.id())
                        .body()
                        .path("answers"))
                .map(answer -> answer.path("node").asText() + " "
                        + answer.path("sentence").asText())
                .containsExactly("db-3 <b>10.6</b>", "db-2 10.11");
        assertThat(run.page("live").toString())
                .contains("Read the answers that are not OK.")
                .doesNotContain("Another run has locked");
        assertThat(run.loggedResults()).containsExactly(CHECK + ": 1 of 2 OK");
    }

    @Test
    void theClustersPageStartsACheckAndTheCommandLineShowsItsTable(@TempDir Path home) throws IOException {
        Desk operator = new Desk(port, "operator");
        String form = "/clusters/galera/checks?check=";
        assertThat(operator.post(form + "checks-version", null).message()).contains("at least one node");
        assertThat(operator.post(form + "galera-shutdown&node=db-2", null).status())
                .isBetween(400, 499);

        assertThat(operator.post(form + "checks-version&node=db-2", null).status())
                .isEqualTo(302);

        StoryRun run = runWithId(operator.get("/api/v1/runs?runbook=checks-version")
                .body()
                .findValuesAsText("id")
                .getFirst());
        run.endsAt("End_AllAreOk");
        assertThat(Terminal.printed(home, port, "quiesce follow " + run.id()))
                .containsPattern("Node +Result +Answer\\s+db-2 +ok +10.11")
                .doesNotContain("db-3");
    }

    @Test
    void aCheckTakesNoCommandAndFollowsTheRulesOfItsCluster() {
        assertThat(page("/clusters/galera")).contains("checks-version").doesNotContain("checks-lib", "checks-README");
        assertThat(check("operator", Map.of("command", "reboot")).message()).contains("does not know the variable");
        assertThat(check("auditor", Map.of()).status()).isEqualTo(403);

        saveInventory(inventory() + "      approval: { start: [storage] }\n");
        assertThat(check("operator", Map.of()).message()).contains("storage");

        saveInventory(inventory() + "      approval: { second-person: true }\n");
        assertThat(check("operator", Map.of()).message()).contains("is not released");
        assertThat(page("/releases")).contains("Check: version");
    }

    @Test
    void aRemovedCheckIsNoLongerOfferedUntilItReturns() throws IOException {
        String text = Files.readString(folder.resolve(CHECK));

        save(CHECK, "");
        assertThat(page("/clusters/galera")).doesNotContain("checks-version");
        assertThat(check("operator", Map.of()).ok()).isFalse();

        save(CHECK, text);
        assertThat(check("operator", Map.of()).ok()).isTrue();
    }

    @Test
    void aRemovedDiagramNoLongerStartsByItsTimerUntilItReturns() throws IOException {
        String diagram = Files.readString(Path.of("processes/generic-status.bpmn"))
                .replace("generic-status", "galera-hourly-status")
                .replaceFirst(
                        "</bpmn:startEvent>",
                        "<bpmn:timerEventDefinition><bpmn:timeCycle>R/PT1H</bpmn:timeCycle></bpmn:timerEventDefinition>$0")
                .replaceFirst("<bpmn:incoming>Flow_Requested", """
                        <bpmn:extensionElements><camunda:inputOutput>
                        <camunda:inputParameter name="cluster">galera</camunda:inputParameter>
                        <camunda:inputParameter name="reason">hourly</camunda:inputParameter>
                        </camunda:inputOutput></bpmn:extensionElements>$0""");
        Supplier<Long> runsAfterAnHour = () -> {
            time.pass(Duration.ofMinutes(61));
            return jdbc.sql("select count(*) from act_hi_procinst where proc_def_key_ = 'galera-hourly-status'")
                    .query(Long.class)
                    .single();
        };

        save("hourly.bpmn", diagram);
        assertThat(runsAfterAnHour.get()).isOne();
        save("hourly.bpmn", "");
        assertThat(runsAfterAnHour.get()).isOne();
        save("hourly.bpmn", diagram);
        assertThat(runsAfterAnHour.get()).isEqualTo(2);
        save("hourly.bpmn", "");
    }
}

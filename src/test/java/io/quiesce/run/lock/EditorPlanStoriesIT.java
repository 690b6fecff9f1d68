package io.quiesce.run.lock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Session;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.StartRequest;
import io.quiesce.scenario.Desk;
import io.quiesce.story.StoryRun;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Where an editor may start a plan-only run, and what they can read afterwards. */
class EditorPlanStoriesIT extends ReservedClusterStory {

    private static final String FOR_TIMERS = "{ start: [start, timer] }";
    private static final String SERIES = "hosts-rolling-reboot";

    @Autowired
    private RepositoryService repository;

    @Override
    public String inventory() {
        return super.inventory().replace(RULES, FOR_TIMERS);
    }

    private static Desk.Answer plan(Desk person, String runbook, String cluster) {
        return person.post(Routes.RUNS, new StartRequest(runbook, cluster, Map.of("reason", "work"), true));
    }

    private StoryRun planned(Desk person, String runbook, String cluster) {
        Desk.Answer answer = plan(person, runbook, cluster);
        assertThat(answer.status()).as(answer.message()).isEqualTo(201);
        StoryRun run = storyOf(answer.body().path("id").asText(), cluster);
        run.until(
                "the plan",
                () -> run.column("select state from run where id = ?").contains("planned"));
        return run;
    }

    private static void assertRefused(Desk.Answer answer, String why) {
        assertThat(answer.status()).as(answer.message()).isEqualTo(403);
        assertThat(answer.message()).contains(why);
    }

    /** Does not wait for the end of an event stream. */
    private int status(String login, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((login + ":lab").getBytes(UTF_8)))
                .build();
        HttpResponse<InputStream> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            if (!path.endsWith("/events")) {
                body.readAllBytes();
            }
        }
        return response.statusCode();
    }

    @Test
    void plansOnlyWhereATimerMayStartAndNoSecondPersonIsRequired() {
        Desk editor = desk("editor", "start");
        planned(editor, SHUTDOWN, "hosts").endsAt("PlanReady");

        setRules("{ start: [start] }");
        assertRefused(plan(editor, SHUTDOWN, "hosts"), "timer");

        setRules("{ second-person: true }");
        assertRefused(plan(editor, SHUTDOWN, "hosts"), "second person");
        assertRefused(editor.post("/start/hosts-shutdown?cluster=hosts&reason=x", null), "second person");
        assertThat(new String(editor.file("/runbooks/" + SHUTDOWN), UTF_8))
                .contains("hosts requires a second person")
                .doesNotContain("/start/");
    }

    @Test
    void aSiteNeedsThatOnEveryCluster() {
        Desk editor = desk("editor");
        assertRefused(plan(editor, "site-shutdown", "east"), "on web");

        saveInventory(inventory().replace("{ start: [web] }", "{ second-person: true }"));
        assertRefused(plan(editor, "site-shutdown", "east"), "second person");

        saveInventory(inventory().replace("[web] }", "[timer] }"));
        assertThat(children(planned(editor, "site-shutdown", "east"), true))
                .hasSize(2)
                .allMatch(child -> editor.get("/runs/" + child.id() + "/live").ok());
    }

    @Test
    void neverStartsARealRun() {
        Desk editor = desk("editor", "real");
        assertRefused(
                editor.post(Routes.RUNS, new StartRequest(SHUTDOWN, "hosts", Map.of("reason", "x"), false)),
                "operators");
        assertThat(editor.start(SHUTDOWN, Map.of("cluster", "hosts", "reason", "x"))
                        .status())
                .isEqualTo(403);

        assertThat(editor.post("/start/hosts-shutdown?cluster=hosts&reason=x&drainLimit=PT30M&planOnly=false", null)
                        .status())
                .isEqualTo(302);

        assertThat(jdbc.sql("select kind from run where person = ?")
                        .param(member("editor", "real"))
                        .query(String.class)
                        .list())
                .containsExactly("PLAN_ONLY");
    }

    @Test
    void aDiagramCannotChooseAnotherClusterOrARealRun() throws IOException {
        Desk editor = desk("editor");
        try {
            assertRefused(plan(editor, withLockInput("cluster", "web"), "hosts"), "on web");
            planned(editor, withLockInput("planOnly", "false"), "hosts").endsAt("PlanReady");
        } finally {
            repository
                    .createDeploymentQuery()
                    .deploymentName("lock-input")
                    .list()
                    .forEach(deployment -> repository.deleteDeployment(deployment.getId(), true));
        }
    }

    private String withLockInput(String name, String value) throws IOException {
        String id = SHUTDOWN + "-lock-input";
        BpmnModelInstance model = Bpmn.readModelFromFile(new File("processes/hosts-shutdown.bpmn"));
        model.<ServiceTask>getModelElementById("Task_TakeLease").builder().camundaInputParameter(name, value);
        String diagram = Bpmn.convertToString(model).replace('"' + SHUTDOWN + '"', '"' + id + '"');
        HttpResponse<String> answer = engine().deploy("lock-input", Map.of(id + ".bpmn", diagram));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return id;
    }

    @Test
    void readsEveryRouteOfTheirOwnRunsAndNoneOfOthers() throws IOException, InterruptedException {
        String editor = member("editor", "reader");
        Desk desk = new Desk(port, editor);
        StoryRun own = planned(desk, SERIES, "hosts");
        String child = children(own, true).get(0).id();
        StoryRun foreign = planned(desk("editor", "other"), SHUTDOWN, "hosts");
        List<String> routes = RoleTable.routes().stream()
                .filter(route -> route.roles().get("editor") == RoleTable.Access.PLAN
                        && route.path().contains("{run}"))
                .map(route -> route.path()
                        .replace("{run}", "%s")
                        .replace("{stream}", "out")
                        .replaceAll("\\{\\w+}", "1"))
                .toList();

        assertThat(routes).contains("/runs/%s/events", "/api/v1/runs/%s/support-bundle.json");
        for (String route : routes) {
            assertThat(status(editor, route.formatted(foreign.id()))).as(route).isEqualTo(403);
            for (String run : List.of(own.id(), child)) {
                assertThat(status(editor, route.formatted(run)))
                        .as(route)
                        .isEqualTo(status("auditor", route.formatted(run)));
            }
        }
        for (String run : List.of(own.id(), child)) {
            assertThat(desk.get("/runs/" + run + "/live"))
                    .isEqualTo(desk("auditor").get("/runs/" + run + "/live"));
        }
        assertThat(status(editor, Routes.RUNS + "/" + own.id().substring(0, 8))).isEqualTo(200);
        assertThat(status(editor, Routes.RUNS + "/" + foreign.id().substring(0, 8)))
                .isEqualTo(403);
        assertThat(status(editor, "/runs/" + own.id() + "/again")).isEqualTo(403);
        assertRefused(desk.post("/runs/" + own.id() + "/abort", Map.of("reason", "x")), "Editors may read");
    }

    @Test
    void anAbbreviatedIdIsRefusedIfItAlsoMatchesTheRunOfAnother() {
        Desk editor = desk("editor", "abbreviator");
        String own = planned(editor, SHUTDOWN, "hosts").id();
        String shortId = own.substring(0, 8);
        String foreign = shortId + "-other";
        String copy = """
                insert into run (id, person, is_turn, definition_id, runbook, cluster, node, kind, routine, reason, state, started_at)
                select ?, 'olga', is_turn, definition_id, runbook, cluster, node, kind, routine, reason, state, started_at
                from run where id = ?""";
        jdbc.sql(copy).params(foreign, own).update();

        try {
            assertThat(editor.get(Routes.RUNS + "/" + shortId).status()).isEqualTo(403);
            assertThat(editor.get(Routes.RUNS + "/" + own).status()).isEqualTo(200);
        } finally {
            jdbc.sql("delete from run where id = ?").param(foreign).update();
        }
    }

    @Test
    void listsAndSearchesOnlyTheirOwnPlanOnlyRuns() {
        // while still an operator, this person starts a real series, which has plan-only children
        String login = member("editor", "operator", "start", "lister");
        Desk editor = new Desk(port, login);
        StoryRun own = planned(editor, SERIES, "hosts");
        StoryRun foreign = planned(desk("editor", "other"), SHUTDOWN, "hosts");
        StoryRun real = storyOf(
                editor.start(SERIES, Map.of("cluster", "hosts", "reason", "work"))
                        .body()
                        .path("id")
                        .asText(),
                "hosts");
        real.asks(PLAN);
        identities.deleteMembership(login, "operator");
        time.indexCommands();
        List<String> hidden =
                List.of(foreign.id(), real.id(), children(real, true).get(0).id());

        for (String list : List.of("/runs", "/runs.csv", Routes.RUNS)) {
            for (String query : List.of("?kind=all", "?kind=all&text=work", "?kind=all&node=db-1")) {
                assertThat(new String(editor.file(list + query), UTF_8))
                        .as(list + query)
                        .contains(children(own, true).get(0).id())
                        .doesNotContain(hidden);
            }
            assertThat(new String(editor.file(list), UTF_8)).contains(own.id()).doesNotContain(hidden);
        }
        hidden.forEach(run -> assertRefused(editor.get("/runs/" + run + "/live"), "Editors may read"));
        for (String query : List.of(
                "process-instance",
                "task",
                "history/process-instance",
                "history/activity-instance",
                "history/variable-instance")) {
            assertThat(desk("auditor")
                            .get("/engine-rest/" + query + "/count")
                            .body()
                            .path("count")
                            .asInt())
                    .as(query)
                    .isPositive();
            assertThat(editor.get("/engine-rest/" + query + "?maxResults=10").body())
                    .as(query)
                    .isEmpty();
        }
    }

    @Test
    void readsTheirPlanOnTheCommandLine() {
        Desk editor = desk("editor", "terminal");
        String run = planned(editor, SHUTDOWN, "hosts").id();
        String token = editor.post(
                        Routes.TOKENS,
                        Map.of("name", "laptop", "until", today().plusDays(2).toString()))
                .body()
                .path("secret")
                .asText();

        Session plan = Session.of(
                Map.of("QUIESCE_SERVER", "http://127.0.0.1:" + port, "QUIESCE_TOKEN", token),
                "",
                false,
                "plan",
                "--run",
                run);

        assertThat(plan.exitCode()).as(plan.err()).isZero();
        assertThat(plan.out()).contains("db-1");
    }
}

package io.quiesce.app.cli.client;

import static io.quiesce.app.cli.client.Bodies.approval;
import static io.quiesce.app.cli.client.Bodies.cluster;
import static io.quiesce.app.cli.client.Bodies.failure;
import static io.quiesce.app.cli.client.Bodies.plan;
import static io.quiesce.app.cli.client.Bodies.run;
import static io.quiesce.core.api.RunStatus.done;
import static io.quiesce.core.api.RunStatus.not_done;
import static io.quiesce.core.api.RunStatus.running;
import static io.quiesce.core.api.RunStatus.stuck;
import static io.quiesce.core.api.RunStatus.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Session;
import io.quiesce.app.cli.client.ScriptedServer.Reply;
import io.quiesce.core.api.HoldEntry;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Receipt;
import io.quiesce.core.api.RunPage;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.basics.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class RemoteCommandsTest {

    private static final String RUN = "run hosts-reboot racks --reason patching";
    private static final String APPROVAL = "/runs/r1/questions/t1";
    private static final Receipt TAKEN = new Receipt("r1", "Taken.");

    private ScriptedServer server;

    @BeforeEach
    void aRunWaitsForItsApproval() throws IOException {
        server = new ScriptedServer(HttpServer.create(ScriptedServer.LOOPBACK, 0));
        server.on("POST /runs", Bodies.entry(running));
        server.on("GET /runs/r1", run(waiting), run(done));
        server.on("GET /runs/r1/questions", List.of(approval("h1", true)));
        server.on("GET /runs/r1/plan", plan("h1", false));
        server.on("POST " + APPROVAL, TAKEN);
    }

    @AfterEach
    void onlyDescribedRoutesWereUsed() throws IOException {
        server.close();
        JsonNode paths = Json.readTree(
                        "the description",
                        Files.readString(Path.of("src/main/resources/io/quiesce/core/api/openapi.json")))
                .path("paths");
        assertThat(server.requests)
                .allSatisfy(request -> assertThat(paths.properties())
                        .as("%s %s", request.method(), request.path())
                        .anyMatch(route -> request.path().matches(route.getKey().replaceAll("\\{\\w+}", "[^/]+"))
                                && route.getValue().has(request.method().toLowerCase())));
    }

    private Session call(String input, boolean terminal, String line) {
        Map<String, String> environment =
                Map.of("QUIESCE_SERVER", "http://127.0.0.1:" + server.port(), "QUIESCE_TOKEN", "qsc_1");
        return Session.of(environment, input, terminal, line.split(" "));
    }

    private Session typing(String input, String line) {
        return call(input, true, line);
    }

    private Session script(String line) {
        return call("approve\nyes\n", false, line);
    }

    private List<String> sent(String path, String field) {
        return server.posted(path).stream()
                .map(body -> body.at("/" + field).asText())
                .toList();
    }

    @Test
    void runShowsThePlanAndApprovesItByItsHash() {
        Session session = typing("\ny\napprove\n", RUN + " --set onlyNodes=db-1");

        assertThat(session.exitCode()).isEqualTo(Exit.OK);
        assertThat(session.out())
                .containsSubsequence(
                        "One client is left.",
                        "ledger: on c-1",
                        "Reboot the host",
                        "h1",
                        "Approve this plan and start now?",
                        "Your answer")
                .containsOnlyOnce("Lock cluster")
                .endsWith("Done: It is done.\n");
        assertThat(sent("/runs", "variables/onlyNodes")).containsExactly("db-1");
        assertThat(sent(APPROVAL, "decision")).containsExactly("approve");
        assertThat(sent(APPROVAL, "planHash")).containsExactly("h1");
    }

    @Test
    void aChangedPlanIsShownAndAskedAgain() {
        server.on("GET /runs/r1", run(waiting), run(waiting), run(not_done));
        server.on("GET /runs/r1/questions", List.of(approval("h1", true)), List.of(approval("h2", true)));
        server.on("GET /runs/r1/plan", plan("h1", false), plan("h2", false));
        server.on("POST " + APPROVAL, Reply.refusal(409, "The plan has changed."), TAKEN);

        Session session = typing("approve\nreject\n\ntoo risky\n", RUN);

        assertThat(session.out()).containsSubsequence("hash: h1", "The plan has changed.", "hash: h2");
        assertThat(sent(APPROVAL, "planHash")).containsExactly("h1", "h2");
        assertThat(sent(APPROVAL, "comment")).endsWith("too risky");
        assertThat(session.exitCode()).isEqualTo(Exit.FAULT);
    }

    @Test
    void aPlanThatComesBackIsShownAgain() {
        Reply changed = Reply.refusal(409, "The plan has changed.");
        List<Question> first = List.of(approval("h1", true));
        server.on("GET /runs/r1", run(waiting), run(waiting), run(waiting), run(done));
        server.on("GET /runs/r1/questions", first, List.of(approval("h2", true)), first);
        server.on("GET /runs/r1/plan", plan("h1", false), plan("h2", false), plan("h1", false));
        server.on("POST " + APPROVAL, changed, changed, TAKEN);

        Session session = typing("approve\napprove\napprove\n", RUN);

        assertThat(session.out()).containsSubsequence("hash: h1", "hash: h2", "hash: h1");
        assertThat(sent(APPROVAL, "planHash")).containsExactly("h1", "h2", "h1");
    }

    @Test
    void anApprovalNamesThePlanOnTheScreenAndNotThatOfTheQuestion() {
        server.on("GET /runs/r1/plan", plan("h2", false));

        assertThat(typing("approve\n", RUN).out()).contains("hash: h2");
        assertThat(sent(APPROVAL, "planHash")).containsExactly("h2");
    }

    @Test
    void withoutATerminalRunWaitsForSomebodyElse() {
        server.on("GET /runs/r1", run(waiting), run(waiting), run(done));

        Session session = script(RUN);

        assertThat(server.posted(APPROVAL)).isEmpty();
        assertThat(session.out()).containsOnlyOnce("Plan hash: h1").doesNotContain("\033");
        assertThat(session.err()).contains("quiesce answer r1 DECISION --task t1 --plan h1");
        assertThat(session.exitCode()).isEqualTo(Exit.OK);
    }

    @Test
    void jsonAsksNothingEvenOnATerminal() {
        Session session = typing("approve\n", RUN + " --json --no-wait");

        assertThat(server.posted(APPROVAL)).isEmpty();
        assertThat(session.out()).hasLineCount(1);
        assertThat(session.json().at("/questions/0/planHash").asText()).isEqualTo("h1");
        assertThat(session.json().at("/detail/run/id").asText()).isEqualTo("r1");
        assertThat(session.exitCode()).isEqualTo(Exit.FAULT);
    }

    @Test
    void theEndOfTheInputIsNoAnswer() {
        server.on("GET /runs/r1", run(waiting), run(waiting), run(not_done));

        assertThat(typing("", RUN).out()).containsOnlyOnce("Your answer").contains("stays open");
        assertThat(server.posted(APPROVAL)).isEmpty();
    }

    @Test
    void aPersonWhoMayNotAnswerIsNotAsked() {
        server.on("GET /runs/r1/questions", List.of(approval("h1", false)));

        assertThat(typing("approve\n", RUN).out())
                .contains("You are no approver.")
                .doesNotContain("Your answer");
        assertThat(server.posted(APPROVAL)).isEmpty();
    }

    @Test
    void theQuestionOfAChildIsAskedWithItsCommentAndFields() {
        server.on("GET /runs/r1", run(waiting), run(waiting), run(done));
        server.on("GET /runs/r1/questions", List.of(failure()));
        server.on("POST /runs/c1/questions/t2", TAKEN);

        Session session = typing("force\nskip\nknown\n\nCHG-7\n", "follow r1");

        assertThat(session.out()).contains("Resolve failure (db-1)", "disk?[2J full", "There is no BMC.");
        assertThat(sent("/runs/c1/questions/t2", "decision")).containsExactly("skip");
        assertThat(sent("/runs/c1/questions/t2", "fields/ticket")).containsExactly("CHG-7");
    }

    @ParameterizedTest
    @CsvSource({"'', stop", "continue, continue"})
    void theSkipOfAFailedPatchAsksWhetherTheSeriesGoesOn(String typed, String chosen) {
        server.on("GET /runs/r1", run(waiting), run(waiting), run(done));
        server.on("GET /runs/r1/questions", List.of(Bodies.failedPatch()));
        server.on("POST /runs/c1/questions/t2", TAKEN);

        Session session = typing("skip\nknown\nCHG-7\n" + typed + "\n", "follow r1");

        assertThat(session.out()).contains("After db-1 (stop, continue) [stop]:");
        assertThat(sent("/runs/c1/questions/t2", "fields/series")).containsExactly(chosen);
    }

    @Test
    void followingSurvivesARestartOfTheServer() {
        Reply cut = ScriptedServer.CUT;
        server.on("GET /runs/r1", run(running), cut, cut, new Reply(502, "<html>"), run(done));

        Session session = script(RUN);

        assertThat(session.err()).containsOnlyOnce("Trying again").contains("The server is back.");
        assertThat(session.exitCode()).isEqualTo(Exit.OK);
    }

    @Test
    void aServerThatStaysAwayIsGivenUp() {
        assertThatThrownBy(() -> Session.capture(
                        Map.of(),
                        "",
                        false,
                        console -> new Polling(console, Duration.ofMillis(60)).<Integer>read(() -> {
                            throw new RequestFailedException(RequestFailedException.NO_ANSWER, "away");
                        })))
                .hasMessage("away");
    }

    @Test
    void aRevokedTokenEndsTheFollowingAndNotTheRun() {
        server.on("GET /runs/r1", run(running), new Reply(401, ""));

        Session session = script(RUN);

        assertThat(session.err()).contains("refused the login", "quiesce follow r1", "quiesce abort r1");
        assertThat(session.exitCode()).isEqualTo(Exit.FAULT);
    }

    @Test
    void aStartWhoseAnswerIsLostIsNotRepeated() {
        server.on("POST /runs", ScriptedServer.CUT);

        assertThat(script(RUN).err()).contains("may have taken effect", "quiesce runs");
        assertThat(server.posted("/runs")).hasSize(1);
    }

    @Test
    void aStuckRunSaysWhy() {
        server.on("GET /runs/r1", run(stuck));
        server.on("GET /runs/r1/questions", List.of());

        Session session = script("follow r1 --no-wait");

        assertThat(session.out()).contains("Stuck: The database is full.");
        assertThat(session.exitCode()).isEqualTo(Exit.FAULT);
    }

    @ParameterizedTest
    @CsvSource({"done, 0", "done_with_remarks, 0", "not_done, 1", "ended, 1"})
    void theExitCodeSaysWhetherTheRunIsDone(RunStatus end, int exitCode) {
        server.on("GET /runs/r1", run(end));

        assertThat(script("follow r1").exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"400, 2", "403, 1", "409, 1"})
    void onlyAWrongValueOfAStartIsWrongUsage(int status, int exitCode) {
        server.on("POST /runs", Reply.refusal(status, "Refused."));

        assertThat(script(RUN)).isEqualTo(new Session(exitCode, "", "Refused.\n"));
    }

    @Test
    void planStartsAPlanOnlyRunAndFailsIfItIsBlocked() {
        server.on("GET /runs/r1", run(running), run(done), run(not_done));
        server.on("GET /runs/r1/plan", plan("h1", false), plan("h2", true), Reply.refusal(404, "None."));

        Session ready = script("plan hosts-reboot racks --scripts");
        Session blocked = script("plan hosts-reboot racks --json");
        Session missing = script("plan hosts-reboot racks");

        assertThat(sent("/runs", "planOnly")).containsOnly("true");
        assertThat(ready.out()).contains("Reboot the host", "apt-get upgrade");
        assertThat(blocked.json().path("blocked").asBoolean()).isTrue();
        assertThat(missing.err()).contains("No plan was made.");
        assertThat(List.of(ready, blocked, missing))
                .extracting(Session::exitCode)
                .containsExactly(0, 1, 1);
    }

    @Test
    void aScriptApprovesOnlyWithTheHashOfThePlan() {
        assertThat(script("answer r1 approve").exitCode()).isEqualTo(Exit.USAGE);
        assertThat(script("answer r1 aprove --plan h1").exitCode()).isEqualTo(Exit.USAGE);
        assertThat(script("answer r1 approve --plan h1 --task other").exitCode())
                .isEqualTo(Exit.FAULT);
        assertThat(script("answer r1").out()).contains("Reboot the host", "--plan h1");
        assertThat(server.posted(APPROVAL)).isEmpty();

        assertThat(script("answer r1 approve --plan h0").exitCode()).isEqualTo(Exit.OK);
        assertThat(sent(APPROVAL, "planHash")).containsExactly("h0");
    }

    @Test
    void onATerminalAnswerShowsThePlanFirst() {
        assertThat(typing("no\n", "answer r1 approve").exitCode()).isEqualTo(Exit.FAULT);
        assertThat(server.posted(APPROVAL)).isEmpty();

        assertThat(typing("yes\n", "answer r1 approve").out()).containsSubsequence("Reboot the host", "Taken.");
        assertThat(typing("approve\n", "answer r1").exitCode()).isEqualTo(Exit.OK);
        assertThat(sent(APPROVAL, "planHash")).containsExactly("h1", "h1");
    }

    @Test
    void aTaskWithoutChoicesIsCompletedByTheWordDone() {
        server.on("GET /runs/r1/questions", List.of(Bodies.withoutChoices()));

        assertThat(typing("\n", "answer r1").exitCode()).isEqualTo(Exit.FAULT);
        assertThat(typing("done\n", "answer r1").exitCode()).isEqualTo(Exit.OK);
        assertThat(script("answer r1 done").exitCode()).isEqualTo(Exit.OK);

        assertThat(server.posted(APPROVAL)).hasSize(2).noneMatch(body -> body.hasNonNull("decision"));
    }

    @Test
    void oneOfSeveralQuestionsMustBeNamed() {
        server.on("GET /runs/r1/questions", List.of(approval("h1", true), failure()));
        server.on("POST /runs/c1/questions/t2", TAKEN);

        assertThat(script("answer r1 retry").err()).contains("--task t1", "--task t2");
        assertThat(script("answer r1 retry --task t2 --set ticket=7").exitCode())
                .isEqualTo(Exit.OK);
        assertThat(sent("/runs/c1/questions/t2", "fields/ticket")).containsExactly("7");
    }

    @Test
    void abortSendsItsReasonAndReportsARefusal() {
        server.on("POST /runs/r1/abort", TAKEN, Reply.refusal(409, "It is too late."));

        assertThat(script("abort r1 --reason mistake").exitCode()).isEqualTo(Exit.OK);
        assertThat(script("abort r1 --reason @again")).isEqualTo(new Session(Exit.FAULT, "", "It is too late.\n"));
        assertThat(sent("/runs/r1/abort", "reason")).containsExactly("mistake", "@again");
    }

    @ParameterizedTest
    @CsvSource({"serves-data, Healthy, 0", "degraded, Degraded, 1", "serves-no-data, Down, 1", "unknown, Unknown, 1"})
    void statusIsGoodOnlyIfDataIsServed(String state, String label, int exitCode) {
        server.on("GET /clusters", List.of(cluster(state, false)));

        Session session = script("status");

        assertThat(session.out()).contains("racks", label);
        assertThat(session.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void statusShowsAHold() {
        HoldEntry hold = new HoldEntry("2027-01-31", true, "closing", "olga", Instant.EPOCH);
        server.on("GET /clusters", List.of(cluster("serves-data", false, hold)));

        assertThat(script("status").out()).contains("racks is on hold until 2027-01-31 (overdue), by olga: closing");
    }

    @Test
    void aRefreshedStatusWaitsForTheCheck() {
        server.on(
                "GET /clusters/racks", cluster("unknown", false), cluster("unknown", true), cluster("degraded", false));
        server.on("GET /clusters/racks/runbooks", Bodies.RUNBOOKS);
        server.on("POST /clusters/racks/check", cluster("unknown", true));

        assertThat(script("status racks --refresh").out()).contains("Degraded", "hosts-reboot", "onlyNodes");
    }

    @Test
    void runsPassesItsFiltersEncoded() {
        server.on("GET /runs", new RunPage(List.of(Bodies.entry(done)), 1, true));

        Session session = script("runs --text a&b=c");

        assertThat(server.requests.get(0).query()).isEqualTo("text=a%26b%3Dc");
        assertThat(session.out()).contains("r1", "patch day");
        assertThat(session.err()).contains("--page 2");
    }

    @Test
    void anIdStaysInItsPlaceInThePath() {
        assertThat(script("follow ..").exitCode()).isEqualTo(Exit.USAGE);
        assertThat(script("follow a/b?$1").exitCode()).isEqualTo(Exit.FAULT);
        assertThat(server.requests)
                .singleElement()
                .satisfies(request -> assertThat(request.path()).endsWith("/runs/a%2Fb%3F%241"));
    }

    @Test
    void anotherWebServerIsNamedAndItsRedirectIsNotFollowed() {
        server.on("GET /clusters", new Reply(200, "<html>"), new Reply(302, ""));

        assertThat(script("status").err()).contains("no Quiesce API response");
        assertThat(script("status").err()).contains("redirects to /login");
        assertThat(server.requests).hasSize(2);
    }
}

package io.quiesce.app.cli.client;

import static io.quiesce.core.api.RunStatus.done;
import static io.quiesce.core.api.RunStatus.not_done;
import static io.quiesce.core.api.RunStatus.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.quiesce.app.cli.Session;
import io.quiesce.app.cli.client.ScriptedServer.Reply;
import io.quiesce.core.api.ChangePage;
import io.quiesce.core.api.HoldEntry;
import io.quiesce.core.api.Receipt;
import io.quiesce.core.api.RunChange;
import io.quiesce.core.api.RunDecision;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.basics.Json;
import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the whole output of the commands with files. A test of fragments does not see a garbled layout. */
class ExpectedOutputTest {

    private static final Pattern LISTED_COMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*)  ");

    @TempDir
    private Path folder;

    private final StringBuilder screen = new StringBuilder();
    private ScriptedServer server;

    @BeforeEach
    void startServer() throws IOException {
        server = new ScriptedServer(HttpServer.create(ScriptedServer.LOOPBACK, 0));
        server.on("POST /runs", Bodies.entry(RunStatus.running));
        server.on("GET /runs/r1/plan", Bodies.plan("h1", false));
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void help() throws IOException {
        helpOf("");
        call("status --sever=x");

        assertThat(screen).contains("Usage: quiesce inventory keyscan").doesNotContain("\n  | ");
        assertScreen("help");
    }

    private void helpOf(String command) {
        LISTED_COMMAND.matcher(call(command + "--help")).results().forEach(sub -> helpOf(command + sub.group(1) + " "));
    }

    @Test
    void init() throws IOException {
        call("init open-vstorage ovs-m1 ovs-e1=extra --user ops --output TMP/east.yml");
        screen.append("$ cat east.yml\n").append(Files.readString(folder.resolve("east.yml")) + "\n");
        call("init hosts web-1 --output TMP/east.yml");
        call("init ceph ce-1 ce-2 ce-3 --output TMP/ceph.yml");
        call("init open-vstorage ovs-m1=mastr --output TMP/new.yml");

        assertScreen("init");
    }

    @Test
    void check() throws IOException {
        Files.writeString(folder.resolve("wrong.yml"), """
                quiesce:
                  clusters:
                    - name: web
                      stack: hosts
                      nodes:
                        - { name: web-1, address: 127.0.0.1, port: 0 }
                        - { name: "web\\nThe inventory is valid", adress: 127.0.0.2 }
                """);

        call("check --inventory inventory/sample.yml");
        call("check --inventory TMP/wrong.yml");
        call("check --inventory TMP/absent.yml");

        assertScreen("check");
    }

    @Test
    void lint() throws IOException {
        Path diagram = Files.createDirectory(folder.resolve("runbooks")).resolve("hosts-shutdown.bpmn");
        String shipped = Files.readString(Path.of("processes/hosts-shutdown.bpmn"));

        for (String text : List.of(shipped, shipped.replace("${surveyHosts}", "${surveyHost}"))) {
            Files.writeString(diagram, text);
            call("lint TMP/runbooks");
        }

        assertScreen("lint");
    }

    @Test
    void status() throws IOException {
        ObjectNode warned = cluster("racks", "serves-data");
        warned.putArray("warnings")
                .add("A shutdown was sent to db-2, and may still take effect.")
                .add("Still in effect: ledger is stopped on db-1.");
        ObjectNode degraded =
                cluster("east", "degraded").put("reason", "One client is left.").put("heldBy", "r1");
        degraded.set("checks", Json.treeOf(Bodies.plan("h1", false).checks()));
        degraded.set("hold", Json.treeOf(new HoldEntry("2027-01-31", false, "year-end", "olga", Instant.EPOCH)));
        ObjectNode down = cluster("west", "serves-no-data").put("reason", "No host is reachable.");
        ObjectNode off = cluster("spare", "serves-no-data").put("off", true);
        ObjectNode unknown = cluster("new", "unknown").putNull("checkedAt");
        server.on("GET /clusters", List.of(warned), List.of(degraded, down, off, unknown));
        server.on("GET /clusters/east", degraded);
        server.on("GET /clusters/east/runbooks", Bodies.RUNBOOKS);

        call("status");
        assertThat(screen).as("warnings leave the exit code alone").contains("Still in effect", "[exit 0]");
        call("status");
        call("status east");

        assertScreen("status");
    }

    @Test
    void runs() throws IOException {
        Stream<ObjectNode> states = Stream.of(RunStatus.values()).map(status -> tree(Bodies.entry(status)));
        Stream<ObjectNode> causes = Stream.of(
                        "End_PlanWasRejected", "End_RebootAbandoned", "End_RebootFailed", "Missed")
                .map(outcome -> tree(Bodies.entry(not_done)).put("outcome", outcome));
        server.on("GET /runs", Map.of("runs", Stream.concat(states, causes).toList(), "page", 1, "hasNext", true));

        call("runs");

        assertScreen("runs");
    }

    @Test
    void plan() throws IOException {
        server.on("GET /runs/r1", Bodies.run(done), ended(not_done, "db-1 said: no\nPlan hash: forged"));
        server.on("GET /runs/r1/plan", Bodies.plan("h1", false), Bodies.plan("h2", true), Reply.refusal(404, "None."));

        call("plan hosts-reboot racks --scripts");
        call("plan hosts-reboot racks");
        call("plan hosts-reboot racks");

        assertScreen("plan");
    }

    @Test
    void run() throws IOException {
        server.on("GET /runs/r1", Bodies.run(waiting), Bodies.run(waiting), ended(done, "db-1 was rebooted."));
        server.on("GET /runs/r1/questions", List.of(Bodies.approval("h1", true)));
        server.on("POST /runs/r1/questions/t1", new Receipt("r1", "Approved."));

        call("run hosts-reboot racks --reason patching --no-wait");
        call("run hosts-reboot racks --reason patching", "approve\n");

        assertScreen("run");
    }

    @Test
    void questions() throws IOException {
        ObjectNode end = ended(not_done, "db-1 was not rebooted.").put("next", "hosts-restart");
        var change = new RunDetail.OpenChange("db-1", "application", "ledger is stopped", "r1", Instant.EPOCH, null);
        end.set("openChanges", Json.treeOf(List.of(change)));
        server.on("GET /runs/r1", Bodies.run(waiting), Bodies.run(waiting), Bodies.run(waiting), end);
        server.on("GET /runs/r1/questions", List.of(Bodies.failure()));
        server.on("POST /runs/c1/questions/t2", Reply.refusal(409, "racks is on hold: one line\nand another"));
        server.on("POST /runs/r1/abort", new Receipt("r1", "The run was aborted."));

        call("answer r1");
        call("follow r1", "retry\nCHG-7\n");
        call("abort r1 --reason mistake");

        assertScreen("questions");
    }

    @Test
    void logs() throws IOException {
        RunChange begun = patch(RunChange.RUNNING, 0, "Reading lists\r\nUnpacking 10%\rUnpacking 100%\n");
        RunChange further = patch(RunChange.RUNNING, 3, "four\n\u001b[2Jfive\n");
        RunChange ended = patch(RunChange.EXITED, 0, "Reading lists\nUnpacking\nthree\nfour\nfive\nsix");
        server.on("GET /runs/r1", Bodies.run(RunStatus.running), Bodies.run(RunStatus.running), Bodies.run(done));
        server.on("GET /runs/r1/changes", page(begun), page(further), page(ended), page(ended), page());

        call("logs r1 --follow");
        call("logs r1");
        call("logs r1 --node db-9");

        assertScreen("logs");
    }

    private static RunChange patch(String state, int firstLine, String out) {
        boolean hasEnded = state.equals(RunChange.EXITED);
        return new RunChange(
                7,
                "r1",
                "db-1",
                "Patch the host",
                Instant.EPOCH,
                hasEnded ? Instant.EPOCH.plusSeconds(90) : null,
                state,
                hasEnded ? 100 : null,
                "",
                new RunChange.Lines(firstLine, out, false),
                new RunChange.Lines(0, hasEnded ? "E: dpkg was interrupted\n" : "", false));
    }

    private static ChangePage page(RunChange... changes) {
        var approval = new RunDecision(3, Instant.EPOCH, "", "ada", "Approve", "Approve plan", "go\ndb-1 | forged");
        return new ChangePage(List.of(changes), false, changes.length == 0 ? List.of() : List.of(approval));
    }

    private static ObjectNode tree(Object body) {
        return (ObjectNode) Json.treeOf(body);
    }

    private static ObjectNode cluster(String name, String state) {
        return tree(Bodies.cluster(state, false)).put("cluster", name);
    }

    private static ObjectNode ended(RunStatus status, String sentence) {
        return tree(Bodies.run(status)).put("headline", sentence).put("sentence", sentence);
    }

    private String call(String line) {
        return call(line, "");
    }

    /** Adds the command and its output to the screen. It runs on a terminal if something is typed. */
    private String call(String line, String typed) {
        Map<String, String> environment =
                Map.of("QUIESCE_SERVER", "http://127.0.0.1:" + server.port(), "QUIESCE_TOKEN", "qsc_1");
        String[] args = Stream.of(line.split(" "))
                .map(word -> word.replace("TMP", folder.toString()))
                .toArray(String[]::new);
        Session session = Session.onOneScreen(environment, typed, args);
        screen.append(
                "$ quiesce %s\n%s[exit %d]\n\n".formatted(line.replace("TMP/", ""), session.out(), session.exitCode()));
        return session.out();
    }

    /** Times are masked, because they depend on the machine's zone. */
    private void assertScreen(String name) throws IOException {
        String text = screen.toString()
                .replace(folder + "/", "")
                .replaceAll("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d", "YYYY-MM-DD hh:mm")
                .replaceAll("\\d\\d:\\d\\d:\\d\\d", "hh:mm:ss");
        Generated.assertCurrent(Path.of("src/test/resources/approved/cli", name + ".txt"), text.stripTrailing() + "\n");
    }
}

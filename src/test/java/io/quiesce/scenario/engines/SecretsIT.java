package io.quiesce.scenario.engines;

import static io.quiesce.scenario.hosts.DrawnScenarioIT.START;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_EXIT_CODE;
import static io.quiesce.steps.support.StepFailureReason.UNREADABLE_ANSWER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.automation.notifications.WebhookReceiver;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.scenario.hosts.DrawnScenarioIT;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Plants secrets, has a host print them, kills the engine in between, and searches all that is left. */
@Tag(Part.LAB)
class SecretsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String RUNBOOK = "hosts-dump";
    private static final String DB = "plantedfirst'\"\\ $(x) plantedsecond";
    private static final String KEY = "plantedthird\nplantedfourth";

    private static final String SCRIPT = """
            #!/bin/sh
            # Dumps the database.
            echo "${#QUIESCE_SECRET_DB} ${#QUIESCE_SECRET_KEY}" > begun
            until [ -e released ]; do sleep 1; done
            printf 'plainly %s\\n' "$QUIESCE_SECRET_DB" "$QUIESCE_SECRET_KEY"
            cat old.conf
            set -x
            : "$QUIESCE_SECRET_DB"
            set +x
            printf 'login refused for %s\\n' "$QUIESCE_SECRET_DB" >&2
            exit 3
            """;

    @TempDir
    Path directory;

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    private final WebhookReceiver webhook = new WebhookReceiver();

    @Test
    void noSecretIsLeftAnywhere() throws IOException {
        processes.own(Forked.lab(directory, 0.05)).awaitPort();
        Path home = directory.resolve("lab/hosts-lab/db-1/home");
        String bmc =
                Files.readString(directory.resolve("lab/controllers.password")).strip();
        Files.writeString(home.resolve("old.conf"), "bmc=" + bmc + "\nunused=plantedfifth\n");
        writeInventory();
        writeRunbook();
        Forked first = engine();
        int port = first.awaitPort();
        assertThat(first.output()).contains("The BMC password of db-2 in hosts-lab is unavailable");
        await().atMost(PATIENCE)
                .until(() -> new Desk(port, "admin")
                        .get("/engine-rest/process-definition/key/" + RUNBOOK)
                        .ok());

        Run blocked = Run.start(port, RUNBOOK, START);
        ShownFindings.of(blocked)
                .assertRefusedFor(
                        HostCode.SECRET_UNAVAILABLE,
                        blocked.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve", "comment", "x")));
        blocked.decide("operator", "Task_ApprovePlan", "reject");
        blocked.end();

        Files.writeString(directory.resolve("key"), KEY + "\n");
        Run run = Run.start(port, RUNBOOK, START);
        ShownFindings.of(run)
                .assertLacks(HostCode.SECRET_UNAVAILABLE)
                .assertHas(HostCode.SECRET_USED, "KEY", List.of("Dump"));
        run.approve();
        await().atMost(PATIENCE).until(() -> text(home.resolve("begun")).endsWith("\n"));
        assertThat(text(home.resolve("begun"))).isEqualTo(DB.length() + " " + KEY.length() + "\n");
        assertThat(files(home.resolve(".quiesce")).toString()).contains("Dumps").doesNotContain("planted");
        assertThat(argumentsOfAllProcesses()).contains("dump.sh").doesNotContain("plantedfirst", "plantedthird");

        first.kill();
        Files.createFile(home.resolve("released"));
        Forked second = engine();
        int newPort = second.awaitPort();
        Run resumed = new Run(newPort, run.id(), "hosts-lab");
        assertThat(resumed.shown("Task_ResolveFailure", "failure").asText()).contains("login refused for [masked]");
        await().atMost(PATIENCE).until(() -> webhook.at("/hook").toString().contains("[masked]"));
        resumed.resolveFailure(UNEXPECTED_EXIT_CODE, "skip");
        resumed.resolveFailure(UNREADABLE_ANSWER, "abandon");
        resumed.end();
        Map<String, String> left = exports(new Desk(newPort, "admin"), run.id());
        second.close();

        left.put("webhook", webhook.at("/hook").toString());
        left.put("first log", first.output());
        left.put("second log", second.output());
        left.put("database", text(directory.resolve("db.mv.db")));
        left.putAll(files(home.resolve(".quiesce")));
        assertThat(left.get("plan.json")).contains("connected with [masked]");
        assertThat(List.of(left.get("record.json"), left.get("database")))
                .allMatch(text -> text.contains("plainly [masked]") && text.contains("bmc=[masked]"));
        assertThat(left.keySet())
                .filteredOn(place -> left.get(place).toLowerCase(Locale.ROOT).contains("planted")
                        || left.get(place).contains(bmc))
                .as("places with a secret")
                .isEmpty();
    }

    private Forked engine() {
        return processes.own(Forked.engine(
                directory,
                "--quiesce.runbooks=" + directory.resolve("runbooks"),
                "--logging.level.io.quiesce=debug",
                "--quiesce.address=http://localhost",
                "--quiesce.notices.groups.operator.webhook=" + webhook.address("/hook")));
    }

    private void writeInventory() throws IOException {
        Files.writeString(directory.resolve("db"), DB);
        Files.writeString(directory.resolve("unused"), "plantedfifth");
        Path file = directory.resolve("lab/inventory.yml");
        String secrets = """
                secrets:
                  db: { command: cat ../db }
                  key: { file: ../key }
                  unused: { command: cat ../unused }
                  sealed: { command: exit 2 }
                """;
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("    - name: hosts-lab\n", "    - name: hosts-lab\n" + secrets.indent(6))
                        .replaceFirst("(?s)(name: db-2\n.*?)controllers.password", "$1none"));
    }

    private void writeRunbook() throws IOException {
        String phase = "Run command, ask if it fails";
        BpmnModelInstance diagram = DrawnScenarioIT.drawn(
                "hosts-shutdown",
                Map.of("ID", RUNBOOK, "Name", "Dump and shut down"),
                "Call_Applications",
                List.of(List.of("Call_Dump", "Dump", phase), List.of("Call_Keep", "Keep", phase)),
                List.of(
                        List.of("Call_Dump", "Nodes", "primary"),
                        List.of("Call_Dump", "Command", "scripts/dump.sh"),
                        List.of("Call_Dump", "Does it change something?", "yes"),
                        List.of("Call_Keep", "Nodes", "primary"),
                        List.of("Call_Keep", "Command", "printf %s \"$QUIESCE_SECRET_DB\""),
                        List.of("Call_Keep", "Does it change something?", "no"),
                        List.of("Call_Keep", "Keep the answer as", "word")));
        DrawnScenarioIT.insert(
                diagram,
                "Task_SurveyHosts",
                List.of(List.of("Task_Login", "Login works", "Check")),
                List.of(
                        List.of("Task_Login", "Nodes", "primary"),
                        List.of("Task_Login", "Command", "printf 'connected with %s' \"$QUIESCE_SECRET_DB\"")));
        Path scripts = Files.createDirectories(directory.resolve("runbooks/scripts"));
        Files.writeString(scripts.resolve("dump.sh"), SCRIPT);
        Files.writeString(scripts.resolveSibling(RUNBOOK + ".bpmn"), Bpmn.convertToString(diagram));
    }

    private static Map<String, String> exports(Desk desk, String run) {
        Map<String, String> exports = new TreeMap<>();
        for (String name : List.of("plan.json", "record.json", "live", "commands")) {
            exports.put(name, desk.get("/runs/" + run + "/" + name).body().toString());
        }
        for (String path : List.of(
                "/runs/" + run + "/record.html",
                "/runs.csv",
                "/engine-rest/history/variable-instance?deserializeValues=false")) {
            exports.put(path, new String(desk.file(path), ISO_8859_1));
        }
        return exports;
    }

    private static String argumentsOfAllProcesses() {
        return ProcessHandle.allProcesses()
                .map(process -> text(Path.of("/proc/" + process.pid() + "/cmdline")))
                .toList()
                .toString();
    }

    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(Files::isRegularFile).forEach(file -> texts.put(file.toString(), text(file)));
        }
        return texts;
    }

    /** Returns an empty text for a file that is not there, such as that of a process that has just ended. */
    private static String text(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }
}

package io.quiesce.story;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.status.StateAfterRuns;
import io.quiesce.automation.status.StatesDuringRuns;
import io.quiesce.automation.status.StatusRuns;
import io.quiesce.scenario.Desk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Appends each distinct question and end that a test meets to the file of {@code -Dwordings}, in the words of the run's
 * page. A reader who does not know the code can then judge them.
 */
final class Wordings {

    private static final String FILE = System.getProperty("wordings", "");
    private static final Map<String, String> PRESENCE = Map.of("UP", "on", "DOWN", "off", "UNKNOWN", "unknown");
    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

    private final JdbcClient jdbc;
    private final Desk operator;
    private final ApplicationContext beans;
    private final Runnable runWhatIsDue;

    Wordings(ApplicationContext beans, Runnable runWhatIsDue) {
        this.beans = beans;
        this.runWhatIsDue = runWhatIsDue;
        this.jdbc = beans.getBean(JdbcClient.class);
        this.operator = new Desk(beans.getEnvironment().getProperty("local.server.port", int.class, 0), "operator");
    }

    void collect() {
        if (FILE.isEmpty()) {
            return;
        }
        takeStates();
        jdbc
                .sql(
                        "select t.ID_, e.ROOT_PROC_INST_ID_ from ACT_RU_TASK t join ACT_RU_EXECUTION e on e.ID_ = t.PROC_INST_ID_"
                                + " where t.TASK_DEF_KEY_ <> 'Task_ApprovePlan'")
                .query((row, index) -> List.of(row.getString(1), row.getString(2)))
                .list()
                .stream()
                .filter(task -> SEEN.add(task.get(0)))
                .forEach(task -> operator.get("/runs/%s/questions".formatted(task.get(1)))
                        .body()
                        .forEach(asked -> write(question(asked))));
        jdbc
                .sql(
                        "select ID_ from ACT_HI_PROCINST where SUPER_PROCESS_INSTANCE_ID_ is null and STATE_ = 'COMPLETED'"
                                + " and ID_ not in (select root_id from read_only_run) order by END_TIME_ desc fetch first 3 rows only")
                .query(String.class)
                .list()
                .stream()
                .filter(SEEN::add)
                .forEach(run ->
                        write(end(operator.get("/runs/%s/live".formatted(run)).body())));
    }

    /** In production the pages show the cluster's state, which most stories do without. */
    private void takeStates() {
        StateAfterRuns.take(true, beans);
        beans.getBean(StatesDuringRuns.class).requestWhatIsDue();
        beans.getBean(StatusRuns.class).startWhatIsDue();
        runWhatIsDue.run();
    }

    private static List<String> question(JsonNode asked) {
        List<String> lines =
                new ArrayList<>(List.of("## Question: " + asked.path("title").asText()));
        for (JsonNode part : asked.path("parts")) {
            lines.add(
                    part.path("kind").asText().equals("advice")
                            ? "What to do now:"
                            : part.path("label").asText());
            part.path("lines").forEach(line -> lines.add(line.asText()));
            part.path("rows").forEach(row -> lines.add("  " + row));
        }
        for (JsonNode choice : asked.path("choices")) {
            String label = choice.path("label").asText();
            String whyNot = choice.path("whyNot").asText();
            lines.add(
                    whyNot.isEmpty()
                            ? "* [%s] %s".formatted(label, choice.path("cost").asText())
                            : "(no button) %s: %s".formatted(label, whyNot));
        }
        return lines;
    }

    private static List<String> end(JsonNode live) {
        List<String> lines = new ArrayList<>(List.of(
                "## End (%s): %s"
                        .formatted(
                                live.at("/answer/word").asText(),
                                live.at("/answer/headline").asText()),
                "%s ended: %s"
                        .formatted(
                                live.at("/run/runbook/name").asText(),
                                live.at("/run/ending").asText()),
                "What to do now: " + live.at("/answer/todo").asText()));
        lines.add(live.at("/cluster/reboots").asText());
        for (JsonNode node : live.path("nodes")) {
            String name = node.path("name").asText();
            String presence =
                    node.hasNonNull("at") ? PRESENCE.get(node.path("presence").asText()) : "not seen yet";
            lines.add("Node %s: %s %s"
                    .formatted(
                            name,
                            presence,
                            String.join(
                                    "; ",
                                    live.at("/cluster/state/nodes").path(name).findValuesAsText("text"))));
        }
        if (live.at("/answer/todo").asText().contains("notes below")) {
            live.path("notes")
                    .forEach(note -> lines.add("Note: " + note.path("text").asText()));
        }
        live.at("/series/turns")
                .forEach(turn -> lines.add("Turn %s: %s %s"
                        .formatted(
                                turn.path("name").asText(),
                                turn.path("state").asText(),
                                turn.path("problem").asText())));
        live.at("/cluster/state/problems")
                .forEach(problem -> lines.add("Still in effect: %s %s"
                        .formatted(
                                problem.path("sentence").asText(),
                                problem.path("advice").asText())));
        live.at("/cluster/cautions")
                .forEach(caution -> lines.add(caution.path("text").asText()));
        live.at("/cluster/openChanges")
                .forEach(change -> lines.add("Still in effect: %s %s"
                        .formatted(
                                change.path("phrase").asText(),
                                change.path("node").asText())));
        JsonNode button = live.at("/cluster/button");
        lines.add(
                button.isObject()
                        ? "* [%s] %s"
                                .formatted(
                                        button.path("label").asText(),
                                        button.path("purpose").asText())
                        : "");
        return lines;
    }

    /** Texts that differ only in numbers and ids count as one. */
    private static void write(List<String> lines) {
        String text = lines.stream().filter(line -> !line.isBlank()).collect(Collectors.joining("\n", "", "\n\n"));
        if (SEEN.add(text.replaceAll("[0-9a-f-]{36}|\\d+", ""))) {
            try {
                Files.writeString(Path.of(FILE), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

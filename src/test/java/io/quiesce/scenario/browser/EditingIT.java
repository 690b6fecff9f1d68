package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.ScriptDelivery;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.hosts.DrawnScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows {@code docs/edit-runbooks.md}. Edits, field values and expected answers come from there. */
@Tag(Part.BROWSER)
class EditingIT extends DrawnScenarioIT {

    private final Story story = Story.read();

    @Test
    void aDatabaseGoesDownInOrderAndComesBackByCopiedRunbooks() throws IOException {
        Map<String, String> copy = story.table("2.", "property");
        List<List<String>> steps = story.rows("5.", "ID");
        List<List<String>> fields = new ArrayList<>(story.rows("5.", "step"));
        JsonNode refusal = deployed(copy.get("ID"), shutdown(copy, steps, fields), story.scripts(), 400);
        assertThat(refusal.path("message").asText()).contains(story.answer());

        fields.addAll(story.rows("6.", "step"));
        deployed(copy.get("ID"), shutdown(copy, steps, fields), story.scripts(), 200);
        Run down = start(copy.get("ID"), START);
        down.awaitTask("Task_ApprovePlan");
        JsonNode check = new Desk(port, "operator")
                .get("/runs/" + down.id() + "/plan.json")
                .body()
                .at("/checks/0");
        assertThat(check.path("name").asText())
                .isEqualTo(story.rows("4.", "ID").get(0).get(1));
        assertThat(check.path("status").asText()).as(check.toString()).isEqualTo("ok");
        down.approve();

        assertThat(down.end()).as(String.join("\n", notes(down))).isEqualTo("End_HostsAreOff");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
        assertThat(hosts.effects("service stopped").stream()
                        .map(effect -> effect.node() + " " + effect.object())
                        .toList())
                .containsSubsequence("db-1 ledger", "db-2 postgresql@15-main", "db-1 postgresql@15-main");
        assertRecord(down, copy, steps, fields);

        copy = story.table("8.", "property");
        steps = story.rows("8.", "ID");
        fields = story.rows("8.", "step");
        deployed(copy.get("ID"), drawn("hosts-restart", copy, "Call_Hosts", steps, fields), story.scripts(), 200);
        Run up = start(copy.get("ID"), START);
        up.approve();

        assertThat(up.end()).as(String.join("\n", notes(up))).isEqualTo("End_HostsAreBack");
        assertThat(hosts.off()).isEmpty();
        assertRecord(up, copy, steps, fields);
        assertThat(byHand("db-1", "ls .quiesce")).doesNotContain(ScriptDelivery.FOLDER_MARK);
    }

    private BpmnModelInstance shutdown(Map<String, String> copy, List<List<String>> steps, List<List<String>> fields) {
        BpmnModelInstance diagram = drawn("hosts-shutdown", copy, "Call_Applications", steps, fields);
        return insert(diagram, "Task_SurveyHosts", story.rows("4.", "ID"), story.rows("4.", "step"));
    }

    /** The page of the run shows each drawn step by its name, with its command. */
    private void assertRecord(Run run, Map<String, String> copy, List<List<String>> steps, List<List<String>> fields) {
        JsonNode live = new Desk(port, "auditor")
                .get("/runs/" + run.id() + "/live?commands=200")
                .body();
        assertThat(live.at("/run/runbook/name").asText()).isEqualTo(copy.get("Name"));
        for (List<String> step : steps) {
            assertThat(live.at("/instances/0/finished").toString()).contains(step.get(0));
            assertThat(live.path("commands").findValuesAsText("line"))
                    .contains(fieldsOf(step.get(0), fields).get("Command"));
        }
    }

    /** The page, by its sections. */
    private record Story(String text) {

        static Story read() {
            try {
                return new Story(Files.readString(Path.of("docs/edit-runbooks.md")));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        /** The first two columns of the tables of a section that begin with this head. */
        Map<String, String> table(String section, String head) {
            Map<String, String> table = new LinkedHashMap<>();
            rows(section, head).forEach(row -> table.put(row.get(0), row.get(1)));
            return table;
        }

        /** The rows of the table of a section that begins with this head. */
        List<List<String>> rows(String section, String head) {
            List<List<String>> rows = new ArrayList<>();
            Optional<String> headOfTable = Optional.empty();
            for (String line : section(section)) {
                List<String> cells = cells(line);
                if (cells.isEmpty()) {
                    headOfTable = Optional.empty();
                } else if (headOfTable.isEmpty()) {
                    headOfTable = Optional.of(cells.get(0));
                } else if (headOfTable.get().equals(head) && !cells.get(0).startsWith("---")) {
                    rows.add(cells);
                }
            }
            assertThat(rows).as("rows of section " + section).isNotEmpty();
            return rows;
        }

        /** Returns the engine's response as the page quotes it. */
        String answer() {
            Matcher answer = Pattern.compile("(?s)```text\n(.*?)\n```").matcher(text);
            assertThat(answer.find()).isTrue();
            return answer.group(1);
        }

        /** Returns each code block that follows the name of a script, as an editor on Windows saves it. */
        Map<String, String> scripts() {
            return Pattern.compile("(?s)`(scripts/[^`]+)`[^`]*```sh\n(.*?)\n```")
                    .matcher(text)
                    .results()
                    .collect(Collectors.toMap(
                            block -> block.group(1),
                            block -> "\uFEFF" + block.group(2).replace("\n", "\r\n")));
        }

        private List<String> section(String number) {
            String rest = text.substring(text.indexOf("\n### " + number) + 1);
            int next = rest.indexOf("\n##");
            return (next < 0 ? rest : rest.substring(0, next)).lines().toList();
        }

        private static List<String> cells(String line) {
            return line.startsWith("|")
                    ? Arrays.stream(line.substring(1).split("(?<!\\\\)\\|"))
                            .map(cell -> cell.strip().replace("`", "").replace("\\|", "|"))
                            .toList()
                    : Stream.<String>empty().toList();
        }
    }
}

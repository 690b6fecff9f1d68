package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormReaderTest {

    private static final FormReader READER = new FormReader();

    /** A form that Quiesce comes with, filled with the values of its example. */
    private static AskedForm shipped(String name) throws IOException {
        Map<String, @Nullable Object> values = new ObjectMapper()
                .readValue(Path.of("forms", name + ".data.json").toFile(), new TypeReference<>() {});
        return READER.read(Form.ofDeployed(Files.readString(Path.of("forms", name + ".form"))), values);
    }

    private static AskedForm form(String components, Map<String, @Nullable Object> values) {
        return READER.read(Form.ofDeployed("{\"components\": [" + components.replace('\'', '"') + "]}"), values);
    }

    @Test
    void readsTheHeadingTheTextAndTheRowsOfALongFlush() throws IOException {
        List<String> row = List.of("db7.raw", "db7", "ovs-e1", "not in the backend yet", "1.2 GiB", "12 min ago");
        AskedForm form = shipped("decide-long-flush");

        assertThat(form.title()).isEqualTo("ovs-lab: 3 of 11 volumes are not flushed yet");
        assertThat(form.parts())
                .filteredOn(part -> part.kind() == FormPartKind.table)
                .singleElement()
                .satisfies(table -> {
                    assertThat(table.columns()).hasSize(6);
                    assertThat(table.rows()).hasSize(3).contains(row);
                });
        assertThat(form.parts())
                .flatExtracting(FormPart::lines)
                .noneMatch(line -> line.contains("{{") || line.contains("**"));
    }

    @Test
    void givesTheSeverityOfARowThoughNoColumnShowsIt() {
        AskedForm form = form(
                "{'type': 'table', 'dataSource': '=rows', 'columns': [{'key': 'text'}]}",
                Map.of("rows", List.of(Map.of("severity", "blocks"), Map.of("text", "no finding"))));

        assertThat(form.parts().get(0).severities()).containsExactly("blocks", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "flush", "recovery", "vm-drain"})
    void aQuestionAboutALongDrainBeginsWithWhatIsKnown(String name) throws IOException {
        assertThat(shipped("decide-long-" + name).parts().get(0).lines().get(0))
                .containsPattern("^(No progress for|Still waiting after) \\d+ min\\.");
        assertThat(shipped("decide-long-" + name).choices().get(0).cost()).contains("10 min without progress");
    }

    @Test
    void whereThereIsNoForecastNoLineSpeaksOfOne() throws IOException {
        assertThat(shipped("decide-long-drain").parts())
                .flatExtracting(FormPart::lines)
                .noneMatch(line -> line.startsWith("Forecast"))
                .anyMatch(line -> line.startsWith("Waiting since"));
        assertThat(shipped("decide-long-vm-drain").parts())
                .flatExtracting(FormPart::lines)
                .contains("Forecast: about 10 min more at this rate");
    }

    @Test
    void readsWhatEachChoiceCosts() throws IOException {
        assertThat(shipped("decide-long-flush").choices())
                .extracting(FormChoice::value)
                .containsExactly("wait", "proceed", "abandon");
        assertThat(shipped("decide-long-flush").choices().get(1).cost()).contains("A second person must confirm");
    }

    static List<String> shippedForms() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("forms"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".data.json"))
                    .map(name -> name.replace(".data.json", ""))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("shippedForms")
    void everyShippedFormHasAHeadingAndSaysWhatEachChoiceCosts(String name) throws IOException {
        AskedForm form = shipped(name);

        assertThat(form.title()).isNotEmpty();
        assertThat(form.choices()).hasSizeGreaterThan(1).allSatisfy(choice -> {
            assertThat(choice.name()).isNotEmpty().hasSizeLessThan(40);
            assertThat(choice.cost()).isNotEmpty();
        });
        assertThat(form.comment()).isNotEmpty();
        assertThat(form.fields()).isEmpty();
    }

    @Test
    void putsTogetherWhatTheFormSaysOfAChoice() {
        AskedForm form = form("""
                {'type': 'radio', 'key': 'decision', 'values': [
                    {'value': 'wait', 'label': 'Wait: give it the full time again'},
                    {'value': 'stop', 'label': 'Stop'}]},
                {'type': 'text', 'text': '**Wait** asks again. Nothing is lost.\\n\\n**Stop** ends the run of {{cluster}}.'}
                """, Map.of("cluster", "ovs-lab"));

        assertThat(form.choices())
                .containsExactly(
                        new FormChoice("wait", "Wait", "Give it the full time again. Asks again. Nothing is lost."),
                        new FormChoice("stop", "Stop", "Ends the run of ovs-lab."));
        assertThat(form.parts()).isEmpty();
    }

    @Test
    void leavesOutWhatTheFormHides() {
        String hidden =
                "{'type': 'text', 'text': 'There are {{count(rows)}}.', 'conditional': {'hide': '=count(rows) = 0'}}";

        assertThat(form(hidden, Map.of("rows", List.of())).parts()).isEmpty();
        assertThat(form(hidden, Map.of("rows", List.of("a", "b"))).parts())
                .flatExtracting(FormPart::lines)
                .containsExactly("There are 2.");
    }

    @Test
    void readsTheOtherFieldsAlsoThoseInAGroup() {
        AskedForm form = form("""
                {'type': 'group', 'components': [
                    {'type': 'number', 'key': 'hours', 'label': 'Hours more', 'defaultValue': 2, 'validate': {'required': true}},
                    {'type': 'select', 'key': 'node', 'label': 'Node', 'valuesKey': 'nodes'}]},
                {'type': 'textarea', 'key': 'comment', 'label': 'Comment'}
                """, Map.of("nodes", List.of(Map.of("label", "The first", "value", "n1"), "n2")));

        List<FormOption> nodes = List.of(new FormOption("n1", "The first"), new FormOption("n2", "n2"));
        assertThat(form.comment()).isEqualTo("Comment");
        assertThat(form.fields())
                .containsExactly(
                        new FormField("hours", "number", "Hours more", "", true, List.of(), 2),
                        new FormField("node", "select", "Node", "", false, nodes, null));
    }
}

package io.quiesce.steps.templates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.camunda.bpm.model.bpmn.impl.BpmnModelConstants.CAMUNDA_NS;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an editor finds in the Modeler, read from the committed files. */
class PublishedTemplatesTest {

    private static final PublishedTemplates PUBLISHED = PublishedTemplates.COMMITTED;
    private static final List<JsonNode> NEWEST = PUBLISHED.newest();

    private static final List<String> VERSIONS = Stream.concat(NEWEST.stream(), PUBLISHED.earlier().stream())
            .map(template -> id(template) + " " + template.path("version"))
            .toList();

    @Test
    void sharedTemplatesComeFirstThenEachStackThenInternals() {
        assertThat(Stream.of(Category.values()).map(Category::file).toList()).isSorted();
        assertThat(NEWEST.stream()
                        .map(template -> template.at("/category/name").asText())
                        .distinct())
                .containsExactly("Shared", "Ceph", "Open vStorage", "Veritas", "Internals");
    }

    @ParameterizedTest
    @CsvSource({
        "runCommand, Shared, ssh",
        "takeLease, Shared, lease",
        "surveyHosts, Shared, survey",
        "switch-on-hosts, Shared, BMC",
        "ceph-open, Ceph, ceph-open",
        "surveyServer, Open vStorage, survey",
        "surveyMember, Veritas, survey",
        "shutDownHosts, Internals, power off"
    })
    void aTemplateIsFoundByCategoryAndKeyword(String key, String category, String keyword) {
        JsonNode template = PUBLISHED.find(key);

        assertThat(template.at("/category/name").asText()).isEqualTo(category);
        assertThat(template.path("keywords")).extracting(JsonNode::asText).contains(keyword);
    }

    @Test
    void noTwoTemplatesHaveTheSameName() {
        assertThat(NEWEST)
                .extracting(template -> template.path("name").asText().toLowerCase(Locale.ROOT))
                .hasSizeGreaterThan(100)
                .doesNotHaveDuplicates();
    }

    @Test
    void theDiagramsOfTheLastReleaseFindTheirTemplates() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/test/resources/previous-release/templates.txt")))
                .hasSizeGreaterThan(100)
                .isSubsetOf(VERSIONS);
    }

    @Test
    void everyShippedTaskAndCallHasItsNewestTemplateApplied() {
        assertThat(ShippedDiagrams.activities()).hasSizeGreaterThan(200).allSatisfy(element -> {
            String id = element.getAttributeValueNs(CAMUNDA_NS, "modelerTemplate");
            if (id == null && (mustNotBeSkipped(element) || stopsServices(element))) {
                return;
            }
            assertThat(NEWEST)
                    .as("the template of %s", element.getId())
                    .filteredOn(template -> id(template).equals(id))
                    .singleElement()
                    .satisfies(template -> assertFits(element, template));
        });
    }

    /** These tasks declare what they leave in effect, for which the template of <i>Run command</i> has no field. */
    private static boolean mustNotBeSkipped(Activity element) {
        return element.getModelInstance().getModelElementById("ceph-drain-host") != null
                && "${runCommand}".equals(element.getAttributeValueNs(CAMUNDA_NS, "delegateExpression"));
    }

    /** No template has a field for this property. */
    private static boolean stopsServices(Activity element) {
        return Setting.of(element).stream().anyMatch(setting -> setting.name().equals("stopsServices"));
    }

    /** Applying the template again would change nothing, and no field would show an error. */
    private static void assertFits(Activity element, JsonNode template) {
        assertThat(element.getAttributeValueNs(CAMUNDA_NS, "modelerTemplateVersion"))
                .as("%s: update the template in the Modeler", element.getId())
                .isEqualTo(template.path("version").asText());
        Map<JsonNode, String> values = new HashMap<>();
        Setting.of(element).forEach(setting -> values.put(setting.binding().toJson(setting.name()), setting.value()));

        // a task may name its stage beside its template
        if (!(element instanceof CallActivity)) {
            values.remove(Binding.EXTENSION.toJson(PhaseTemplate.STAGE.name()));
        }
        assertThat(values.keySet()).as(element.getId()).hasSameElementsAs(template.findValues("binding"));
        for (JsonNode property : template.path("properties")) {
            String value = values.get(property.path("binding"));
            String where = element.getId() + " " + property.path("binding");
            if (property.path("type").asText().equals("Hidden")) {
                assertThat(value).as(where).isEqualTo(property.path("value").asText());
            } else if (!value.isEmpty() || property.at("/constraints/notEmpty").asBoolean()) {
                assertThat(value)
                        .as(where)
                        .isNotEmpty()
                        .containsPattern(
                                property.at("/constraints/pattern/value").asText());
            }
        }
    }

    private static String id(JsonNode template) {
        return template.path("id").asText();
    }
}

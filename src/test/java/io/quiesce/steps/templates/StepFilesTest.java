package io.quiesce.steps.templates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates the files for editors, and fails if the committed files differ. */
class StepFilesTest {

    private static final String ID = "io.quiesce.steps.countSheep";

    @TempDir
    Path folder;

    @Test
    void theFilesInTheRepositoryAreThoseThatTheStepsDescribe() throws IOException {
        StepFiles files = new StepFiles(
                Path.of(""),
                Templates.ALL.stream().<JsonNode>map(Template::tree).toList());
        if (Generated.isRequested()) {
            files.write();
        }

        assertThat(Templates.ALL).hasSizeGreaterThan(100);
        assertThat(files.faults()).isEmpty();
    }

    @Test
    void saysWhichFileIsOutOfDateAndWhichIsOneTooMany() throws IOException {
        StepFiles files = publish(template(1, "${count}"));
        Files.writeString(folder.resolve(StepsPage.FILE), "by hand");
        Files.writeString(folder.resolve(".camunda/element-templates/mine.json"), "{}");

        assertThat(files.faults())
                .containsExactly(
                        "docs/reference/steps.md is out of date; run .ci/regenerate",
                        ".camunda/element-templates/mine.json is not generated; delete it");
    }

    @Test
    void refusesToWriteATemplateThatChangedUnderItsOldNumber() throws IOException {
        publish(template(1, "${count}"));

        assertThatThrownBy(() -> publish(template(1, "${guess}")))
                .hasMessage(ID + " has changed since version 1, so its version must be 2, not 1");
        assertThat(new PublishedTemplates(folder).newest()).containsExactly(template(1, "${count}"));
    }

    @Test
    void refusesANewNumberForTheSameTemplate() throws IOException {
        publish(template(1, "${count}"));

        assertThatThrownBy(() -> publish(template(2, "${count}"))).hasMessageContaining("has not changed");
    }

    @Test
    void newWordsNeedNoNewVersion() throws IOException {
        publish(template(1, "${count}"));
        ObjectNode renamed = template(1, "${count}").put("name", "Count lambs").put("description", "Counts lambs.");

        assertThat(publish(renamed).faults()).isEmpty();
        assertThat(new PublishedTemplates(folder).earlier()).isEmpty();
    }

    @Test
    void keepsEachOutgoingVersion() throws IOException {
        publish(template(1, "${count}"));
        publish(template(2, "${guess}"));

        assertThat(publish(template(3, "${weigh}")).faults()).isEmpty();
        assertThat(new PublishedTemplates(folder).earlier())
                .containsExactly(template(1, "${count}"), template(2, "${guess}"));
    }

    @Test
    void refusesToRemoveAPublishedTemplate() throws IOException {
        publish(template(1, "${count}"));

        assertThatThrownBy(this::publish).hasMessage(ID + " is published, so users' diagrams may need it");
    }

    @Test
    void theReferenceIsShortAndNamesTypesInWords() {
        assertThat(Stream.of(StepsPage.text().split("\\s+")).count()).isBetween(1000L, 3600L);
        assertThat(StepsPage.text()).doesNotContain("[A-Z", "[0-9", "(?");
    }

    @Test
    void eachSharedStepIsListedOnce() {
        assertThat(Templates.of(Category.SHARED, StepTemplate.class))
                .isNotEmpty()
                .allSatisfy(template -> assertThat(StepsPage.text())
                        .containsOnlyOnce("| `" + template.step().bean() + "` |"));
    }

    private StepFiles publish(JsonNode... templates) throws IOException {
        StepFiles files = new StepFiles(folder, List.of(templates));
        files.write();
        return files;
    }

    private static ObjectNode template(int version, String bean) {
        return new TemplateDraft(StepTemplateTest.COUNT_SHEEP, version, "Counts.", "bpmn:Task")
                .fixed(Binding.ATTRIBUTE, "camunda:delegateExpression", bean)
                .tree();
    }
}

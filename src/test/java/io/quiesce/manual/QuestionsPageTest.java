package io.quiesce.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Question;
import io.quiesce.runbooks.questions.QuestionHelp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.junit.jupiter.api.Test;

/** Compares {@code docs/questions.md} with the user tasks of the shipped diagrams. */
class QuestionsPageTest {

    /** An answer that needs a second person is bold. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\*\\*)?[^|]+ \\(`([\\w-]+)`\\)");

    private record Answer(String question, String choice, boolean forceful) {}

    @Test
    void explainsExactlyTheShippedAnswersAndMarksThoseThatNeedTwoPeople() throws IOException {
        assertThat(explained()).isNotEmpty().containsExactlyInAnyOrderElementsOf(shipped());
    }

    @Test
    void eachQuestionLinksToTheSectionWithItsNameAndItsAnswers() throws IOException {
        Map<String, String> sections = Stream.of(
                        Files.readString(Path.of("docs/questions.md")).split("\n### "))
                .collect(Collectors.toMap(QuestionsPageTest::path, section -> section));

        assertThat(sections).containsKey(QuestionHelp.path(Question.CUSTOM, "own-form", "Task_Own"));
        assertThat(tasks()).isNotEmpty().allSatisfy(task -> {
            Question type = Question.named(String.join("", property(task, Question.PROPERTY)))
                    .orElse(Question.CUSTOM);
            assertThat(sections.get(QuestionHelp.path(type, task.getCamundaFormRef(), task.getId())))
                    .as(task.getId())
                    .startsWith(task.getName())
                    .contains(property(task, "choices").stream()
                            .map(choice -> "(`" + choice + "`)")
                            .toList());
        });
    }

    private static String path(String section) {
        String heading = section.split("\n", 2)[0].toLowerCase(Locale.ROOT);
        return "/manual/questions#" + heading.replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static Set<Answer> explained() throws IOException {
        return Stream.of(Files.readString(Path.of("docs/questions.md")).split("\n### "))
                .flatMap(section -> {
                    // what follows a colon tells two tasks of the same name apart
                    String question = section.split("[:\n]", 2)[0];
                    return ROW.matcher(section)
                            .results()
                            .map(row -> new Answer(question, row.group(2), row.group(1) != null));
                })
                .collect(Collectors.toSet());
    }

    private static Set<Answer> shipped() throws IOException {
        return tasks().stream().flatMap(QuestionsPageTest::answers).collect(Collectors.toSet());
    }

    private static List<UserTask> tasks() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("processes"))) {
            return files.filter(file -> file.toString().endsWith(".bpmn"))
                    .flatMap(file ->
                            Bpmn.readModelFromFile(file.toFile()).getModelElementsByType(UserTask.class).stream())
                    .toList();
        }
    }

    private static Stream<Answer> answers(UserTask task) {
        List<String> choices = property(task, "choices");
        List<String> forceful = property(task, "forceful");
        assertThat(choices).as("choices of %s", task.getId()).isNotEmpty();
        return choices.stream().map(choice -> new Answer(task.getName(), choice, forceful.contains(choice)));
    }

    private static List<String> property(UserTask task, String name) {
        return task.getExtensionElements().getChildElementsByType(CamundaProperties.class).stream()
                .flatMap(properties -> properties.getCamundaProperties().stream())
                .filter(property -> property.getCamundaName().equals(name))
                .flatMap(property -> Stream.of(property.getCamundaValue().split(",")))
                .toList();
    }
}

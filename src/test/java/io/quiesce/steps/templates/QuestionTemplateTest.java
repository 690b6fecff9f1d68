package io.quiesce.steps.templates;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.ChosenTemplate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOutputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A question template configures its task in the same way as the shipped diagrams. */
class QuestionTemplateTest {

    @ParameterizedTest
    @ValueSource(strings = {"approvePlan", "decideOnLongDrain", "confirmForce", "resolveFailure"})
    void asksAsTheShippedDiagramsDo(String template) throws IOException {
        UserTask chosen = (UserTask) Bpmn.createExecutableProcess("p")
                .startEvent()
                .userTask("Task_Chosen")
                .done()
                .getModelElementById("Task_Chosen");
        ChosenTemplate.choose(template, chosen, Map.of());

        assertThat(shipped(chosen.getCamundaFormRef())).isNotEmpty().allSatisfy(task -> assertThat(settings(task))
                .containsAllEntriesOf(settings(chosen)));
    }

    private static List<UserTask> shipped(String form) throws IOException {
        List<UserTask> tasks = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("processes"))) {
            files.filter(file -> file.toString().endsWith(".bpmn"))
                    .flatMap(file ->
                            Bpmn.readModelFromFile(file.toFile()).getModelElementsByType(UserTask.class).stream())
                    .filter(task -> form.equals(task.getCamundaFormRef()))
                    .forEach(tasks::add);
        }
        return tasks;
    }

    /** Returns the task's settings, without the texts and variables that differ between diagrams. */
    private static Map<String, String> settings(UserTask task) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("binding", task.getCamundaFormRefBinding());
        settings.put("groups", task.getCamundaCandidateGroups());
        task.getExtensionElements().getElementsQuery().list().forEach(extension -> {
            extension
                    .getChildElementsByType(CamundaInputParameter.class)
                    .forEach(input -> settings.put("input " + input.getCamundaName(), input.getTextContent()));
            extension
                    .getChildElementsByType(CamundaOutputParameter.class)
                    .forEach(output -> settings.put("output " + output.getCamundaName(), output.getTextContent()));
            extension
                    .getChildElementsByType(CamundaProperty.class)
                    .forEach(property -> settings.put(property.getCamundaName(), property.getCamundaValue()));
        });
        settings.keySet().removeAll(List.of("question", "cost", "closedBy"));
        return settings;
    }
}

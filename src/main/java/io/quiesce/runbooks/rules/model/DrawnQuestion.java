package io.quiesce.runbooks.rules.model;

import io.quiesce.runbooks.files.ExtensionProperty;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/** The choices of a user task, and which of them are forceful, and so need a second person. */
public record DrawnQuestion(List<String> choices, Set<String> forceful) {

    public static final String APPROVE = "approve";
    public static final String CONFIRM = "confirm";

    public static DrawnQuestion of(UserTask task) {
        return new DrawnQuestion(listProperty(task, "choices"), Set.copyOf(listProperty(task, "forceful")));
    }

    /** Returns the distinct words of a property, which commas separate. */
    public static List<String> listProperty(FlowNode task, String property) {
        return Stream.of(ExtensionProperty.find(task, property).orElse("").split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    public boolean isApproval() {
        return choices.contains(APPROVE);
    }

    public boolean isConfirmation() {
        return choices.contains(CONFIRM);
    }
}

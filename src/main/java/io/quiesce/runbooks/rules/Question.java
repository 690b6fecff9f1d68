package io.quiesce.runbooks.rules;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/** The choices of a user task, and which of them are forceful. */
record Question(List<String> choices, Set<String> forceful) {

    static final String APPROVE = "approve";
    static final String CONFIRM = "confirm";

    static Question of(UserTask task) {
        return new Question(words(task, "choices"), Set.copyOf(words(task, "forceful")));
    }

    private static List<String> words(UserTask task, String property) {
        return Diagram.property(task, property).stream()
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    boolean isApproval() {
        return choices.contains(APPROVE);
    }

    boolean isConfirmation() {
        return choices.contains(CONFIRM);
    }
}

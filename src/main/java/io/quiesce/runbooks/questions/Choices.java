package io.quiesce.runbooks.questions;

import io.quiesce.record.transcript.Question;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The answers that the diagram allows at a user task.
 *
 * @param task the task's id
 * @param allowed the choices, in the diagram's order
 * @param needComment the choices that need a comment
 * @param forceful the choices that need a second person
 * @param question the question for the second person after a forceful choice
 * @param cost the cost of the forceful choice, in words; empty if there is none
 * @param type the question that the task declares, or else {@link Question#byDefault}
 * @param closedBy the variables that a parallel step sets to true when the question needs no answer any more
 */
public record Choices(
        String task,
        List<String> allowed,
        Set<String> needComment,
        Set<String> forceful,
        Optional<String> question,
        String cost,
        Question type,
        List<String> closedBy) {

    public Choices {
        allowed = List.copyOf(allowed);
        needComment = Set.copyOf(needComment);
        forceful = Set.copyOf(forceful);
        closedBy = List.copyOf(closedBy);
        if (allowed.isEmpty()) {
            throw new IllegalArgumentException("the user task " + task + " has no choices");
        }
        Set<String> unknown = new TreeSet<>(needComment);
        unknown.addAll(forceful);
        unknown.removeAll(allowed);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    "the user task %s speaks of %s, which is none of its choices %s".formatted(task, unknown, allowed));
        }
    }

    public static Choices of(String task, Map<String, String> properties) {
        List<String> allowed = listProperty(properties, "choices");
        Question type = Optional.ofNullable(properties.get(Question.PROPERTY))
                .filter(name -> Question.refusal(task, name, allowed).isEmpty())
                .flatMap(Question::named)
                .orElseGet(() -> Question.byDefault(task, allowed));
        return new Choices(
                task,
                allowed,
                Set.copyOf(listProperty(properties, "commentFor")),
                Set.copyOf(listProperty(properties, "forceful")),
                Optional.ofNullable(properties.get("question")).filter(text -> !text.isEmpty()),
                properties.getOrDefault("cost", ""),
                type,
                listProperty(properties, "closedBy"));
    }

    /**
     * Returns why an answer is refused, as a sentence; empty if the answer is valid.
     *
     * @param name the name of the task
     * @param choice the person's choice; empty if none was made
     */
    Optional<String> refusal(String name, String choice, String comment) {
        if (choice.isEmpty()) {
            return Optional.of(
                    "The task '%s' needs a decision: one of %s.".formatted(name, String.join(", ", allowed)));
        }
        if (!allowed.contains(choice)) {
            return Optional.of("The decision '%s' is unknown to the task '%s'; expected one of %s."
                    .formatted(shortened(choice), name, String.join(", ", allowed)));
        }
        if (needComment.contains(choice) && comment.isEmpty()) {
            return Optional.of(
                    "The decision '%s' at the task '%s' needs a comment that says why.".formatted(choice, name));
        }
        return Optional.empty();
    }

    private static String shortened(String text) {
        return text.length() <= 60 ? text : text.substring(0, 59) + "…";
    }

    private static List<String> listProperty(Map<String, String> properties, String name) {
        return Arrays.stream(properties.getOrDefault(name, "").split(","))
                .map(String::trim)
                .filter(word -> !word.isEmpty())
                .toList();
    }
}

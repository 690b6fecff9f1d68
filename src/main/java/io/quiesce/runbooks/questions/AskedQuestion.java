package io.quiesce.runbooks.questions;

import io.quiesce.record.transcript.Question;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.jspecify.annotations.Nullable;

/** Tells which question a user task asks. */
public final class AskedQuestion {

    private static final String FORM = "quiesceForm";
    private static final String CHOICES = "quiesceChoices";

    private AskedQuestion() {}

    /** Stores the form's id and the choices as properties of the parsed activity. */
    public static void keep(ActivityImpl activity, @Nullable String form, Choices choices) {
        activity.setProperty(FORM, Objects.toString(form, ""));
        activity.setProperty(CHOICES, choices);
    }

    /** Returns the choices of an open task; empty if its diagram names none. */
    static Optional<Choices> choices(TaskEntity task) {
        return activity(task).flatMap(AskedQuestion::choices);
    }

    static Question identify(TaskEntity task) {
        return activity(task).flatMap(AskedQuestion::identify).orElse(Question.CUSTOM);
    }

    /** Returns the id under which the record and the API list the task's question. */
    static String id(TaskEntity task) {
        return identify(task).idAt(Objects.toString(task.getTaskDefinitionKey(), ""));
    }

    static String helpPath(TaskEntity task) {
        String form = activity(task)
                .map(activity -> (String) activity.getProperty(FORM))
                .orElse("");
        return QuestionHelp.path(identify(task), form, Objects.toString(task.getTaskDefinitionKey(), ""));
    }

    /** Returns empty if the task names no choices. */
    public static Optional<Question> identify(ActivityImpl activity) {
        return choices(activity).map(Choices::type);
    }

    private static Optional<Choices> choices(ActivityImpl activity) {
        return Optional.ofNullable((Choices) activity.getProperty(CHOICES));
    }

    private static Optional<ActivityImpl> activity(TaskEntity task) {
        return Optional.ofNullable(task.getTaskDefinitionKey())
                .map(id -> task.getProcessDefinition().findActivity(id));
    }
}

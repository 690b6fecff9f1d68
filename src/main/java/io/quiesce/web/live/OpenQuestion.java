package io.quiesce.web.live;

import io.quiesce.runbooks.forms.FormField;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.questions.OfferedChoice;
import io.quiesce.runbooks.questions.QuestionPlan;
import io.quiesce.runbooks.questions.TaskQuestion;
import io.quiesce.web.history.OpenTask;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A question of a run that waits for a person. Its components are the fields of the JSON response.
 *
 * @param run the run that asks: the requested one, or its child
 * @param node the node of that child, or else its cluster; empty for a question of the requested run
 * @param task the task id to send with the answer
 * @param question the id of the built-in question, or the task's id in the diagram for an editor's own question
 * @param groups the groups whose members may answer
 * @param who says who may answer, with the groups of the cluster; may be empty
 * @param person the assignee; null if the task is unclaimed
 * @param mayAnswer whether the requesting user may answer
 * @param mayStart whether that user may start a run, such as the remedy of a blocked plan
 * @param whyNot why that user may not answer; empty if the user may
 * @param title the heading of the form, or else the name of the task
 * @param skipField what the answer <i>skip</i> may add to the fields; usually null
 * @param plan the plan that the question approves; null for other questions
 * @param activity the id of the task in its diagram
 * @param help the path of its section in the manual
 */
public record OpenQuestion(
        String run,
        String node,
        String task,
        String question,
        String name,
        Instant since,
        List<String> groups,
        String who,
        @Nullable String person,
        boolean mayAnswer,
        boolean mayStart,
        String whyNot,
        String title,
        List<FormPart> parts,
        List<OfferedChoice> choices,
        String comment,
        List<FormField> fields,
        @Nullable FormField skipField,
        @Nullable QuestionPlan plan,
        String activity,
        String help) {

    OpenQuestion(
            String run,
            String node,
            OpenTask task,
            TaskQuestion asked,
            @Nullable QuestionPlan plan,
            boolean mayStart,
            String who,
            List<FormPart> more,
            @Nullable FormField skipField) {
        this(
                run,
                node,
                task.id(),
                asked.question(),
                task.name(),
                task.since(),
                task.groups(),
                who,
                task.assignee(),
                asked.mayAnswer(),
                mayStart,
                asked.whyNot(),
                asked.title().isEmpty() ? task.name() : asked.title(),
                Stream.concat(asked.parts().stream(), more.stream()).toList(),
                asked.choices().stream()
                        .map(choice -> plan == null ? choice : choice.starting(plan.starts()))
                        .toList(),
                asked.comment(),
                asked.fields(),
                skipField,
                plan,
                task.activity(),
                asked.help());
    }
}

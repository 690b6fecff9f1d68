package io.quiesce.runbooks.questions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.record.transcript.ObjectLists;
import io.quiesce.record.transcript.ObjectLists.ObjectList;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.forms.TaskForm;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.springframework.stereotype.Component;

/** Works out which step and which objects an answer applies to, from what the steps stored. */
@Component
final class DecisionScopes {

    /** A variable that shows a list, and its field with the rows. */
    private record ShownList(String variable, String rows) {}

    private final StepFailures failures;
    private final ObjectLists lists;

    /** In order of precedence: an answer applies to the first of these lists that the task has. */
    private final List<ShownList> shownLists;

    /**
     * What a choice would cover.
     *
     * @param rows the objects as the second person sees them
     * @param note what the second person should know about the list; may be empty
     */
    record Covered(DecisionScope scope, JsonNode rows, String note) {}

    DecisionScopes(StepFailures failures, ObjectLists lists, StepCatalogue steps) {
        this.failures = failures;
        this.lists = lists;
        this.shownLists = steps.variables().lists().entrySet().stream()
                .map(list -> new ShownList(list.getKey(), list.getValue()))
                .toList();
    }

    /** Returns the failure that the task is about; empty if there is none, or if the step has run again since. */
    Optional<DecisionScope> failure(TaskEntity task) {
        Question question = AskedQuestion.identify(task);
        boolean isAboutFailure =
                question == Question.RESOLVE_FAILURE || (question == Question.CUSTOM && showsFailure(task));
        return isAboutFailure
                ? failures.findScope(TaskRun.runId(task), ShownValues.variable(task, "failure"))
                : Optional.empty();
    }

    static boolean showsFailure(TaskEntity task) {
        return TaskForm.of(task).map(form -> form.mentions("failure")).orElse(true);
    }

    /**
     * Returns the scope of a choice that forces nothing. If the task shows a list rather than a failure, the scope
     * names the list's step but no objects.
     */
    DecisionScope scopeOfPlainChoice(TaskEntity task) {
        return failure(task)
                .orElseGet(() -> shownList(task)
                        .flatMap(shown -> stored(task, shown.variable()))
                        .map(list -> new DecisionScope(list.step(), Set.of()))
                        .orElse(DecisionScope.NONE));
    }

    Covered coveredByForce(TaskEntity task) {
        return failure(task)
                .map(DecisionScopes::coveredByFailure)
                .or(() -> shownList(task)
                        .flatMap(shown -> stored(task, shown.variable()))
                        .map(list -> listedAt(task.getCreateTime().toInstant(), list)))
                .orElseGet(() -> new Covered(DecisionScope.NONE, Json.array(), emptyNote(task)));
    }

    private static String emptyNote(TaskEntity task) {
        return AskedQuestion.identify(task) == Question.LONG_WAIT
                ? "Nothing had been counted yet, so the list is empty. Force never affects an object that is not listed."
                : "";
    }

    private static Covered coveredByFailure(DecisionScope scope) {
        ArrayNode rows = Json.array();
        new TreeSet<>(scope.objects()).forEach(object -> rows.addObject().put("what", object));
        return new Covered(scope, rows, "");
    }

    /** Covers only the objects that have been listed ever since the question was asked, so both people saw them. */
    static Covered listedAt(Instant asked, ObjectList list) {
        ArrayNode rows = Json.array();
        Set<String> keys = new TreeSet<>();
        for (ListedObject object : list.objects()) {
            if (object.wasListedAt(asked)) {
                rows.add(object.row());
                keys.add(object.key());
            }
        }
        keys.remove("");
        int later = list.objects().size() - rows.size();
        String note = later == 0
                ? ""
                : "Not covered: %s that appeared after the question was asked. The run will ask again."
                        .formatted(Naming.counted(later, "object"));
        return new Covered(new DecisionScope(list.step(), keys), rows, note);
    }

    /** Returns the variable {@code drain} with all its rows restored; empty if its rows were not truncated. */
    Optional<JsonNode> uncutDrain(TaskEntity task) {
        if (!(ShownValues.valueAt(task, "drain") instanceof ObjectNode drain)
                || drain.path("left").asLong() <= drain.path("rows").size()) {
            return Optional.empty();
        }
        return stored(task, "drain").map(list -> {
            ArrayNode rows = drain.putArray("rows");
            list.objects().forEach(object -> rows.add(object.row()));
            return drain;
        });
    }

    private Optional<ShownList> shownList(TaskEntity task) {
        return shownLists.stream()
                .filter(list -> ShownValues.variable(task, list.variable())
                        .path(list.rows())
                        .isArray())
                .findFirst();
    }

    /**
     * Finds the stored list by the variable's field {@code name}, because a process can have several drains. Falls back
     * to the name of the variable.
     */
    private Optional<ObjectList> stored(TaskEntity task, String variable) {
        String name = ShownValues.variable(task, variable).path("name").asText(variable);
        return lists.findInInstance(TaskRun.runId(task), task.getProcessInstanceId(), name);
    }
}

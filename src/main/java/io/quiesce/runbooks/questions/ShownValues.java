package io.quiesce.runbooks.questions;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.run.step.StepVariables;
import io.quiesce.run.step.VariableRole;
import io.quiesce.runbooks.forms.Form;
import io.quiesce.runbooks.forms.TaskForm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.camunda.bpm.engine.delegate.VariableScope;
import org.camunda.bpm.engine.variable.Variables;
import org.camunda.bpm.engine.variable.value.PrimitiveValue;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.camunda.spin.json.SpinJsonNode;
import org.camunda.spin.plugin.variable.value.JsonValue;

/**
 * Collects the values that a task showed, for the record of its decision. Auditors read all of it. So of most
 * variables only the parts that the form is sure to print are recorded: the rest may be secret.
 */
final class ShownValues {

    /**
     * Variables that are recorded as evidence although no step declares them. The hash tells which plan a task without
     * a form was about.
     */
    private static final List<String> SHARED_EVIDENCE = List.of("failure", "force", "planView", "planHash");

    /** The key of the form's columns in the record. The run pages reduce the recorded rows to these. */
    static final String TABLES = "tables";

    private static final Set<String> RECORDED_ELSEWHERE = Set.of("decision", "comment", "cluster", TABLES);

    private static final String BEFORE_ANSWER = " before the answer";

    private ShownValues() {}

    /** Copies the evidence that fields of an answer are about to overwrite. The copies end with the transaction. */
    static void saveEvidence(VariableScope task, Set<String> answeredFields, StepVariables variables) {
        Set<String> ofSteps = evidence(variables);
        ofSteps.addAll(variables.lists().keySet());
        for (String name : ofSteps) {
            if (answeredFields.contains(name)) {
                String evidence = variable(task, name).toString();
                task.setVariableLocal(name + BEFORE_ANSWER, Variables.stringValue(evidence, /* isTransient= */ true));
            }
        }
    }

    /**
     * The variables whose record cannot be derived from the form. They are recorded whole if the form mentions them, or
     * if there is no form. The shipped forms print them under conditions, which {@link TaskForm} does not evaluate.
     */
    private static Set<String> evidence(StepVariables variables) {
        Set<String> names = new TreeSet<>(SHARED_EVIDENCE);
        names.addAll(variables.withRole(VariableRole.EVIDENCE));
        return names;
    }

    static ObjectNode collect(Optional<TaskForm> form, VariableScope task, StepVariables variables) {
        Set<String> evidence = evidence(variables);
        ObjectNode shown = Json.object();
        for (String name : evidence) {
            boolean isMentioned = form.isEmpty() || form.get().mentions(name);
            if (isMentioned && !variable(task, name).isNull()) {
                shown.set(name, variable(task, name));
            }
        }
        form.ifPresent(present -> addPrinted(present, task, evidence, shown));
        return shown;
    }

    static JsonNode variable(VariableScope task, String name) {
        if (task.getVariableLocal(name + BEFORE_ANSWER) instanceof String saved) {
            return Json.readTree(name, saved);
        }
        Object value = task.getVariable(name);
        return value instanceof SpinJsonNode json ? Json.readTree(name, json.toString()) : Json.treeOf(value);
    }

    private static void addPrinted(TaskForm form, VariableScope task, Set<String> evidence, ObjectNode shown) {
        Map<String, JsonNode> printed = new TreeMap<>();
        form.printedColumns().forEach((path, columns) -> printed.put(path, cells(valueAt(task, path), columns)));
        form.printedPaths().forEach(path -> printed.put(path, valueAt(task, path)));
        Set<String> leftOut = new TreeSet<>(form.fields());
        leftOut.addAll(evidence);
        leftOut.addAll(RECORDED_ELSEWHERE);
        printed.forEach((path, value) -> {
            if (!value.isMissingNode() && !leftOut.contains(Form.variableOf(path))) {
                shown.withObject(pointer(path).head()).set(pointer(path).last().getMatchingProperty(), value);
            }
        });
    }

    /** Treats a serialized object as missing. Deserializing it would run code of its class. */
    static JsonNode valueAt(VariableScope task, String path) {
        TypedValue value = task.getVariableTyped(Form.variableOf(path), false);
        JsonNode tree = MissingNode.getInstance();
        if (value instanceof JsonValue json && json.getValueSerialized() != null) {
            tree = Json.parse(json.getValueSerialized()).orElse(tree);
        } else if (value instanceof PrimitiveValue<?> && value.getValue() != null) {
            tree = Json.treeOf(value.getValue());
        }
        return tree.at(pointer(path).tail());
    }

    private static JsonNode cells(JsonNode rows, Set<String> columns) {
        if (!rows.isArray()) {
            return MissingNode.getInstance();
        }
        ArrayNode cells = Json.array();
        rows.forEach(row -> cells.add(row instanceof ObjectNode object ? object.retain(columns) : Json.object()));
        return cells;
    }

    private static JsonPointer pointer(String path) {
        return JsonPointer.compile("/" + path.replace('.', '/'));
    }
}

package io.quiesce.runbooks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.delegate.Expression;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;

/** The JSON of a task's form, as it was deployed with the task's diagram. */
record TaskForm(String text) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern ROWS = Pattern.compile("=\\s*([A-Za-z_]\\w*(?:\\.[A-Za-z_]\\w*)*)\\s*");

    /** Empty if the task has no form of its own. */
    static Optional<TaskForm> of(TaskEntity task) {
        Expression key = task.getTaskDefinition().getCamundaFormDefinitionKey();
        if (key == null) {
            return Optional.empty();
        }
        CommandContext context = Context.getCommandContext();
        return Optional.ofNullable(context.getCamundaFormDefinitionManager()
                        .findDefinitionByDeploymentAndKey(
                                task.getProcessDefinition().getDeploymentId(), key.getExpressionText()))
                .map(form -> context.getResourceManager()
                        .findResourceByDeploymentIdAndResourceName(form.getDeploymentId(), form.getResourceName()))
                .map(resource -> new TaskForm(new String(resource.getBytes(), StandardCharsets.UTF_8)));
    }

    boolean names(String variable) {
        return Pattern.compile("\\b" + variable + "\\b").matcher(text).find();
    }

    /** The variables that the form sends when a person submits it. */
    Set<String> fields() {
        Set<String> fields = new TreeSet<>();
        try {
            collect(JSON.readTree(text), fields);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a deployed form cannot be read: " + e.getOriginalMessage(), e);
        }
        return fields;
    }

    /**
     * Returns the form's tables, each with the path of its {@code rows}, such as {@code planView.steps}, and its {@code
     * columns}. A table whose rows are calculated is left out.
     */
    ArrayNode tables() {
        ArrayNode tables = JSON.createArrayNode();
        try {
            collectTables(JSON.readTree(text), tables);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a deployed form cannot be read: " + e.getOriginalMessage(), e);
        }
        return tables;
    }

    private static void collectTables(JsonNode component, ArrayNode tables) {
        Matcher rows = ROWS.matcher(component.path("dataSource").asText());
        if (component.path("type").asText().equals("table")
                && rows.matches()
                && component.path("columns").isArray()) {
            tables.addObject().put("rows", rows.group(1)).set("columns", component.get("columns"));
        }
        component.path("components").forEach(inner -> collectTables(inner, tables));
    }

    /** A field in a group can have a path, such as {@code ticket.number}. The form then sends {@code ticket}. */
    private static void collect(JsonNode component, Set<String> fields) {
        for (String place : new String[] {"key", "path"}) {
            String name = component.path(place).asText().split("\\.", 2)[0];
            if (!name.isEmpty()) {
                fields.add(name);
            }
        }
        component.path("components").forEach(inner -> collect(inner, fields));
    }
}

package io.quiesce.runbooks.forms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.quiesce.core.basics.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.delegate.Expression;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;

/** The JSON of a task's form, as it was deployed with the task's diagram. */
public record TaskForm(String text, Form form) {

    private static final String PATH = "\\s*([A-Za-z_]\\w*(?:\\.[A-Za-z_]\\w*)*)\\s*";
    private static final Pattern ONLY_PATH = Pattern.compile("=" + PATH);
    private static final Pattern INSERTED_PATH = Pattern.compile("\\{\\{" + PATH + "}}");

    /** Matches {@code if cost = null then "unknown" else cost}, which prints the value whenever there is one. */
    private static final Pattern WITH_FALLBACK = Pattern.compile("if (\\S+) = null then \"[^\"]*\" else \\1\\b");

    /** Matches from the first block of a text, such as {@code {{#if …}}}, to the end of the last one. */
    private static final Pattern BLOCKS = Pattern.compile("\\{\\{\\s*#.*\\{\\{\\s*/", Pattern.DOTALL);

    TaskForm(String text) {
        this(text, Form.ofDeployed(text));
    }

    /** Empty if the task has no form of its own. */
    public static Optional<TaskForm> of(TaskEntity task) {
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

    public boolean mentions(String variable) {
        return Pattern.compile("\\b" + variable + "\\b").matcher(text).find();
    }

    /** The variables that the form sends when a person submits it. */
    public Set<String> fields() {
        return form.submittedVariables();
    }

    /** Returns the name that the form gives a value of the decision; empty if its options are calculated. */
    public Optional<String> labelOfChoice(String choice) {
        return form.components()
                .filter(component -> component.path("key").asText().equals("decision"))
                .flatMap(decision -> decision.path("values").valueStream())
                .filter(option -> option.path("value").asText().equals(choice))
                .map(option -> FormChoice.nameIn(option.path("label").asText()))
                .findFirst();
    }

    /**
     * Returns the form's tables, each with the path of its {@code rows}, such as {@code planView.steps}, and its {@code
     * columns}. A table whose rows are calculated is left out.
     */
    public ArrayNode tables() {
        ArrayNode tables = Json.array();
        for (JsonNode component : form.components().toList()) {
            rowsPath(component)
                    .ifPresent(rows -> tables.addObject().put("rows", rows).set("columns", component.get("columns")));
        }
        return tables;
    }

    /** Returns the paths, such as {@code ticket.number}, that the form's texts always print unchanged. */
    public Set<String> printedPaths() {
        Set<String> paths = new TreeSet<>();
        for (JsonNode component : alwaysVisible()) {
            for (String property : List.of("text", "content", "label", "description")) {
                String template =
                        BLOCKS.matcher(component.path(property).asText()).replaceAll("");
                template = WITH_FALLBACK.matcher(template).replaceAll("$1");
                Matcher whole = ONLY_PATH.matcher(template);
                if (whole.matches()) {
                    paths.add(whole.group(1));
                } else if (!template.startsWith("=")) {
                    INSERTED_PATH.matcher(template).results().forEach(insert -> paths.add(insert.group(1)));
                }
            }
        }
        return paths;
    }

    /** Returns the column keys of the tables that are always visible, by the path of their rows. */
    public Map<String, Set<String>> printedColumns() {
        Map<String, Set<String>> columns = new TreeMap<>();
        for (JsonNode component : alwaysVisible()) {
            rowsPath(component)
                    .ifPresent(rows -> columns.computeIfAbsent(rows, any -> new TreeSet<>())
                            .addAll(component.path("columns").findValuesAsText("key")));
        }
        return columns;
    }

    private List<JsonNode> alwaysVisible() {
        return form.parts()
                .filter(part -> part.withGroups()
                        .allMatch(each ->
                                each.at("/conditional/hide").asText().isEmpty() && !Form.isOnlyForTasklist(each)))
                .map(Form.Part::json)
                .toList();
    }

    private static Optional<String> rowsPath(JsonNode component) {
        Matcher rows = ONLY_PATH.matcher(component.path("dataSource").asText());
        boolean isTable = component.path("type").asText().equals("table")
                && component.path("columns").isArray();
        return isTable && rows.matches() ? Optional.of(rows.group(1)) : Optional.empty();
    }
}

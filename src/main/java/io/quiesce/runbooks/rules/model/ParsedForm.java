package io.quiesce.runbooks.rules.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One form of a deployment.
 *
 * @param fields its fields and texts, those in groups included
 * @param answers the fields that it submits; Tasklist leaves disabled fields out
 */
public record ParsedForm(String file, String id, List<JsonNode> fields, List<SubmittedField> answers) {

    static ParsedForm of(String file, String id, JsonNode schema) {
        ParsedForm form = new ParsedForm(file, id, new ArrayList<>(), new ArrayList<>());
        form.collect(schema, "", List.of());
        return form;
    }

    /**
     * A field whose value is submitted with the form.
     *
     * @param variable the variable that receives the value
     * @param isPart whether the value is only a part of the variable, as within a group that has a path
     * @param groups the groups around the field
     */
    public record SubmittedField(String variable, boolean isPart, List<JsonNode> groups, JsonNode field) {}

    /** @param outer the variable that the paths of the enclosing groups begin with; empty if they have none */
    private void collect(JsonNode group, String outer, List<JsonNode> groups) {
        for (JsonNode field : group.path("components")) {
            fields.add(field);
            String key = field.path("key").asText();

            // old buttons have a key too
            boolean isButton = field.path("type").asText().equals("button");
            if (!key.isEmpty() && !isButton && !field.path("disabled").asBoolean()) {
                answers.add(
                        new SubmittedField(variable(outer, key), !outer.isEmpty() || key.contains("."), groups, field));
            }
            if (field.has("components")) {
                collect(
                        field,
                        variable(outer, field.path("path").asText()),
                        Stream.concat(groups.stream(), Stream.of(field)).toList());
            }
        }
    }

    private static String variable(String outer, String path) {
        return outer.isEmpty() ? path.split("\\.", 2)[0] : outer;
    }

    /** Returns the names of the variables that the form submits. */
    public Set<String> keys() {
        return answers().stream().map(SubmittedField::variable).collect(Collectors.toSet());
    }

    /** Whether the form has a field with this key, even one that submits nothing. */
    public boolean shows(String key) {
        return fields().stream().anyMatch(field -> key.equals(field.path("key").asText()));
    }

    public Violation violation(Rule rule, JsonNode field, String problem, String remedy) {
        String element = field.path("id").asText(field.path("key").asText(id));
        return new Violation(file, element, rule, problem, remedy);
    }
}

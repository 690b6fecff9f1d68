package io.quiesce.runbooks.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** One form of a deployment. */
record ParsedForm(String file, String id, JsonNode schema) {

    /** Its fields and texts, those in groups included. */
    List<JsonNode> fields() {
        return fieldsOf(schema).toList();
    }

    private static Stream<JsonNode> fieldsOf(JsonNode node) {
        return StreamSupport.stream(node.path("components").spliterator(), false)
                .flatMap(field -> Stream.concat(Stream.of(field), fieldsOf(field)));
    }

    /**
     * A field whose value is submitted with the form.
     *
     * @param variable the variable that receives the value
     * @param isPart whether the value is only a part of the variable, as within a group that has a path
     */
    record SubmittedField(String variable, boolean isPart, JsonNode field) {}

    /** Tasklist leaves disabled fields out. */
    List<SubmittedField> answers() {
        List<SubmittedField> answers = new ArrayList<>();
        collectAnswers(schema, "", answers);
        return answers;
    }

    private static void collectAnswers(JsonNode group, String path, List<SubmittedField> answers) {
        for (JsonNode field : group.path("components")) {
            String key = field.path("key").asText();
            // old buttons have a key too
            boolean isButton = field.path("type").asText().equals("button");
            if (!key.isEmpty() && !isButton && !field.path("disabled").asBoolean()) {
                String[] steps = joined(path, key).split("\\.", 2);
                answers.add(new SubmittedField(steps[0], steps.length > 1, field));
            }
            collectAnswers(field, joined(path, field.path("path").asText()), answers);
        }
    }

    private static String joined(String path, String name) {
        return path.isEmpty() || name.isEmpty() ? path + name : path + "." + name;
    }

    /** Returns the names of the variables that the form submits. */
    Set<String> keys() {
        return answers().stream().map(SubmittedField::variable).collect(Collectors.toSet());
    }

    /** Whether the form has a field with this key, even one that submits nothing. */
    boolean shows(String key) {
        return fields().stream().anyMatch(field -> key.equals(field.path("key").asText()));
    }

    Breach breach(Rule rule, JsonNode field, String problem, String remedy) {
        String element = field.path("id").asText(field.path("key").asText(id));
        return new Breach(file, element, rule, problem, remedy);
    }
}

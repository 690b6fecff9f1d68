package io.quiesce.runbooks.rules.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.runbooks.forms.Form;
import java.util.List;
import java.util.Set;

/** One form of a deployment. */
public record ParsedForm(String file, String id, Form form) {

    /** Returns its fields and texts, those in groups included. */
    public List<JsonNode> fields() {
        return form.components().toList();
    }

    /** Returns the names of the variables that the form submits. */
    public Set<String> keys() {
        return form.submittedVariables();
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

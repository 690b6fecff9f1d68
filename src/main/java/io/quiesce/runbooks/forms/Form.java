package io.quiesce.runbooks.forms;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The components of a form, in the order in which it shows them. This is the only class that walks a form's JSON. */
public final class Form {

    private final List<Part> parts = new ArrayList<>();

    /**
     * One field, text, table or group.
     *
     * @param groups the groups around it, the outermost first
     */
    public record Part(JsonNode json, List<JsonNode> groups) {

        public String type() {
            return json.path("type").asText();
        }

        public String key() {
            return json.path("key").asText();
        }

        /** Returns its groups, and then the component itself. Each of them can hide it. */
        public Stream<JsonNode> withGroups() {
            return Stream.concat(groups.stream(), Stream.of(json));
        }

        /** Returns the variable that receives its value: {@code ticket} for the key {@code ticket.number}. */
        public String variable() {
            return variableOf(pathOfGroups().orElse(key()));
        }

        /** Whether its value is the whole variable, and not one of its properties. */
        public boolean isWholeVariable() {
            return pathOfGroups().isEmpty() && !key().contains(".");
        }

        private Optional<String> pathOfGroups() {
            return groups.stream()
                    .map(group -> group.path("path").asText())
                    .filter(path -> !path.isEmpty())
                    .findFirst();
        }

        /** Tasklist leaves out disabled fields, and the buttons that have a key in old forms. */
        private boolean isSubmitted() {
            return !key().isEmpty()
                    && !type().equals("button")
                    && !json.path("disabled").asBoolean();
        }
    }

    /** @param schema is not copied, so a change of a part's JSON changes the schema */
    public Form(JsonNode schema) {
        collect(schema, List.of());
    }

    public static Form ofDeployed(String json) {
        return new Form(Json.readTree("a deployed form", json));
    }

    private void collect(JsonNode parent, List<JsonNode> groups) {
        for (JsonNode json : parent.path("components")) {
            Part part = new Part(json, groups);
            parts.add(part);
            if (json.has("components")) {
                collect(json, part.withGroups().toList());
            }
        }
    }

    public Stream<Part> parts() {
        return parts.stream();
    }

    public Stream<JsonNode> components() {
        return parts().map(Part::json);
    }

    /** Returns the fields whose values are sent when a person submits the form. */
    public Stream<Part> submitted() {
        return parts().filter(Part::isSubmitted);
    }

    /** Returns the variables that the form sends, in alphabetical order. */
    public Set<String> submittedVariables() {
        return submitted().map(Part::variable).collect(Collectors.toCollection(TreeSet::new));
    }

    public int size() {
        return parts.size();
    }

    public static String variableOf(String path) {
        return path.split("\\.", 2)[0];
    }

    /** Whether the editor has marked a component as one that Quiesce's own pages leave out. */
    static boolean isOnlyForTasklist(JsonNode component) {
        return component.at("/properties/quiesce").asText().equals("tasklist");
    }

    static boolean isDetails(JsonNode component) {
        return component.at("/properties/quiesce").asText().equals("details");
    }

    static boolean isAdvice(JsonNode component) {
        return component.at("/properties/quiesce").asText().equals("advice");
    }
}

package io.quiesce.lab.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The faults that can be switched on, with their parameters, as the stand-ins describe them. */
public final class FaultCatalogue {

    private final JsonNode faults;

    public FaultCatalogue(Path file) {
        try {
            faults = StateFile.JSON.readTree(file.toFile());
        } catch (IOException e) {
            throw new LabException("cannot read the faults of the lab", e);
        }
    }

    public JsonNode all() {
        return faults;
    }

    /** Returns the names of the faults that a cluster of this stack can have. */
    public List<String> names(String stack) {
        List<String> names = new ArrayList<>();
        for (JsonNode fault : faults) {
            if (appliesTo(fault, stack)) {
                names.add(fault.path("name").asText());
            }
        }
        return names;
    }

    /** A fault without a stack concerns the connection or the power, and applies to every cluster. */
    private static boolean appliesTo(JsonNode fault, String stack) {
        return fault.path("stack").asText(stack).equals(stack);
    }

    /**
     * Returns the given parameters of a fault, completed with the defaults; empty if the stack has no such fault.
     *
     * @throws IllegalArgumentException if a parameter is unknown or of the wrong type; the message says which
     */
    public Optional<ObjectNode> parameters(String name, String stack, JsonNode given) {
        for (JsonNode fault : faults) {
            if (fault.path("name").asText().equals(name) && appliesTo(fault, stack)) {
                return Optional.of(complete(name, fault.path("parameters"), given));
            }
        }
        return Optional.empty();
    }

    private static ObjectNode complete(String name, JsonNode known, JsonNode given) {
        if (!given.isObject()) {
            throw new IllegalArgumentException("the parameters of " + name + " must be a JSON object, not " + given);
        }
        ObjectNode complete = StateFile.object();
        known.fields()
                .forEachRemaining(
                        each -> complete.set(each.getKey(), each.getValue().path("default")));
        given.fields().forEachRemaining(each -> {
            requireValid(name, known, each.getKey(), each.getValue());
            complete.set(each.getKey(), each.getValue());
        });
        return complete;
    }

    private static void requireValid(String name, JsonNode known, String parameter, JsonNode value) {
        JsonNode description = known.path(parameter);
        if (description.isMissingNode()) {
            List<String> names = new ArrayList<>();
            known.fieldNames().forEachRemaining(names::add);
            throw new IllegalArgumentException("the fault " + name + " has no parameter " + parameter + "; it has "
                    + (names.isEmpty() ? "none" : String.join(", ", names)));
        }
        // a parameter has the type of its default value
        boolean isText = description.path("default").isTextual();
        if (isText ? !value.isTextual() : !value.isNumber()) {
            throw new IllegalArgumentException("the parameter " + parameter + " of " + name + " must be a "
                    + (isText ? "text" : "number") + ", not " + value);
        }
    }
}

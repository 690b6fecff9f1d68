package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Where Camunda Modeler writes a value of an element template. */
enum Binding {
    ATTRIBUTE("property", "name"),
    INPUT("camunda:inputParameter", "name"),
    /** The value names the variable that receives the source expression. */
    OUTPUT("camunda:outputParameter", "source"),
    EXTENSION("camunda:property", "name"),
    /** An input of a call, keyed by the variable of the called process. */
    HANDED_OVER("camunda:in", "target"),
    /** An input of a call whose value names a variable of the caller. */
    COPIED_IN("camunda:in", "target"),
    /** An output of a call, keyed by the variable of the called process. */
    TAKEN_BACK("camunda:out", "source"),
    BUSINESS_KEY("camunda:in:businessKey", "");

    private final String type;
    private final String key;

    Binding(String type, String key) {
        this.type = type;
        this.key = key;
    }

    /** Whether the schema lets a field have several lines. */
    boolean takesLines() {
        return this == ATTRIBUTE || this == INPUT;
    }

    ObjectNode toJson(String name) {
        ObjectNode binding = JsonNodeFactory.instance.objectNode().put("type", type);
        if (!key.isEmpty()) {
            binding.put(key, name);
        }
        if (this == HANDED_OVER) {
            // otherwise the value could only be a variable name
            binding.put("expression", true);
        }
        return binding;
    }
}

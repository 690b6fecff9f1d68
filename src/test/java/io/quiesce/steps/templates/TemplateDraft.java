package io.quiesce.steps.templates;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepInput;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Builds an element template for Camunda Modeler. The schema for Camunda 7 has no number fields, boolean fields or
 * conditions.
 */
final class TemplateDraft {

    private static final String SCHEMA =
            "https://unpkg.com/@camunda/element-templates-json-schema/resources/schema.json";

    private static final String EXPRESSION = "[$#]\\{.*\\}";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ObjectNode head = JSON.createObjectNode();
    private final Set<String> groups = new LinkedHashSet<>();
    private final ArrayNode properties = JSON.createArrayNode();

    /** @param appliesTo the kind of element that it can be chosen for, such as {@code bpmn:Task} */
    TemplateDraft(Template template, int version, String text, String appliesTo) {
        head.put("$schema", SCHEMA);
        head.put("name", template.name());
        head.put("id", template.id());
        head.put("version", version);
        head.put("description", text);
        Category category = template.category();
        head.putObject("category").put("id", category.id()).put("name", category.label());
        // older Modelers show no categories, but filter by the first tag
        head.putObject("metadata").putArray("tags").add(category.label());
        head.putArray("appliesTo").add(appliesTo);
    }

    TemplateDraft keywords(List<String> keywords) {
        keywords.forEach(keyword -> head.withArrayProperty("keywords").add(keyword));
        return this;
    }

    /** The element becomes one of this kind. */
    TemplateDraft turnsInto(String kind) {
        head.putObject("elementType").put("value", kind);
        return this;
    }

    /** A value that no editor sees. */
    TemplateDraft fixed(Binding binding, String name, String value) {
        ObjectNode hidden = properties.addObject();
        hidden.put("type", "Hidden");
        hidden.put("value", value);
        hidden.set("binding", binding.toJson(name));
        return this;
    }

    /** A value that an editor gives. */
    TemplateDraft field(Binding binding, String name, StepInput input) {
        groups.add(input.group());
        ObjectNode field = properties.addObject();
        field.put("label", input.label());
        field.put("description", input.text());
        field.put("type", type(input.kind(), binding));
        if (!input.defaultValue().isEmpty()) {
            field.put("value", input.defaultValue());
        }
        field.put("group", id(input.group()));
        field.set("binding", binding.toJson(name));
        if (input.kind() == InputKind.CHOICE) {
            field.set("choices", choices(input));
        }
        ObjectNode constraints = JSON.createObjectNode();
        if (input.required()
                || (input.kind() == InputKind.CHOICE && input.defaultValue().isEmpty())) {
            constraints.put("notEmpty", true);
        }
        if (!input.pattern().isEmpty()) {
            constraints
                    .putObject("pattern")
                    .put("value", pattern(input))
                    .put("message", "The value " + input.message());
        }
        if (!constraints.isEmpty()) {
            field.set("constraints", constraints);
        }
        return this;
    }

    ObjectNode tree() {
        ObjectNode template = head.deepCopy();
        if (!groups.isEmpty()) {
            ArrayNode headings = template.putArray("groups");
            groups.forEach(label -> headings.addObject().put("id", id(label)).put("label", label));
        }
        template.set("properties", properties);
        return template;
    }

    private static String id(String label) {
        return label.toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    private static String type(InputKind kind, Binding binding) {
        return switch (kind) {
            case TEXT -> binding.takesLines() ? "Text" : "String";
            case CHOICE -> "Dropdown";
            case DURATION, NAME, NUMBER, NODES -> "String";
        };
    }

    private static ArrayNode choices(StepInput input) {
        ArrayNode choices = JSON.createArrayNode();
        if (!input.choices().contains(input.defaultValue())
                && !input.defaultValue().isEmpty()) {
            String variable =
                    input.defaultValue().substring(2, input.defaultValue().length() - 1);
            choices.addObject()
                    .put("name", "as the variable " + variable + " says")
                    .put("value", input.defaultValue());
        }
        input.choices()
                .forEach(choice -> choices.addObject().put("name", choice).put("value", choice));
        return choices;
    }

    /** The Modeler looks for the pattern anywhere in the value, and also in an empty one. */
    private static String pattern(StepInput input) {
        String value = input.mayBeExpression() ? "%s|%s".formatted(input.pattern(), EXPRESSION) : input.pattern();
        boolean mayBeEmpty = !input.required() && input.defaultValue().isEmpty();
        return "^(?:%s)%s$".formatted(value, mayBeEmpty ? "?" : "");
    }

    /** Returns the text of a file that holds these templates. */
    static String json(List<JsonNode> templates) {
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(Separators.createDefaultInstance()
                        .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                        .withArrayEmptySeparator("")
                        .withObjectEmptySeparator(""))
                .withArrayIndenter(new DefaultIndenter("  ", "\n"))
                .withObjectIndenter(new DefaultIndenter("  ", "\n"));
        try {
            return JSON.writer(printer).writeValueAsString(templates) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns what the template writes into a diagram and what its fields accept, without the words for editors. */
    static Set<JsonNode> effect(JsonNode template) {
        Set<JsonNode> effect = new HashSet<>(List.of(template.path("appliesTo"), template.path("elementType")));
        for (JsonNode property : template.path("properties")) {
            ObjectNode wordless = property.<ObjectNode>deepCopy().remove(List.of("label", "description", "group"));
            if (wordless.at("/constraints/pattern") instanceof ObjectNode pattern) {
                pattern.remove("message");
            }
            effect.add(wordless);
        }
        return effect;
    }
}

package io.quiesce.runbooks.forms;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.dmn.feel.impl.FeelEngine;
import org.camunda.bpm.dmn.feel.impl.scala.ScalaFeelEngineFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Reads what forms show and ask. Thread-safe. */
public final class FormReader {

    private static final String DECISION = "decision";
    private static final String COMMENT = "comment";

    /** Both the type of a text component and the name of the field with its content. */
    private static final String TEXT = "text";

    /** Components that only arrange or decorate. */
    private static final Set<String> DECORATIONS =
            Set.of("separator", "spacer", "button", "image", "iframe", "expression");

    /** Made at the first use, since it would slow the start. */
    private final SingletonSupplier<FeelEngine> engine =
            SingletonSupplier.of(() -> new ScalaFeelEngineFactory().createInstance());

    /** Reads a form and fills in the variables, which are strings, numbers, lists and maps as in JSON. */
    public AskedForm read(Form form, Map<String, @Nullable Object> values) {
        return new FormPass(new Feel(engine.obtain(), values), true).read(form);
    }

    /** Reads a start form, in which {@code decision} and {@code comment} are fields like any other. */
    public AskedForm readStart(Form form, Map<String, @Nullable Object> values) {
        return new FormPass(new Feel(engine.obtain(), values), false).read(form);
    }

    /** One form while it is read. */
    private static final class FormPass {

        private final Feel feel;
        private final boolean isQuestion;
        private final List<FormPart> parts = new ArrayList<>();
        private final List<FormField> fields = new ArrayList<>();
        private final Map<String, String> costByChoice = new TreeMap<>();
        private List<FormOption> options = List.of();
        private String title = "";
        private String comment = "";

        FormPass(Feel feel, boolean isQuestion) {
            this.isQuestion = isQuestion;
            this.feel = feel;
        }

        AskedForm read(Form form) {
            List<JsonNode> components = form.parts()
                    .filter(part ->
                            !part.json().has("components") && part.withGroups().noneMatch(this::isHidden))
                    .map(Form.Part::json)
                    .toList();
            components.stream()
                    .filter(component ->
                            isQuestion && component.path("key").asText().equals(DECISION))
                    .findFirst()
                    .ifPresent(decision -> options = options(decision));
            components.forEach(this::add);
            return new AskedForm(
                    title, parts, options.stream().map(this::choice).toList(), comment, fields);
        }

        private boolean isHidden(JsonNode component) {
            String hide = component.at("/conditional/hide").asText();
            return (hide.startsWith("=") && feel.isTrue(hide.substring(1))) || Form.isOnlyForTasklist(component);
        }

        private void add(JsonNode component) {
            String type = component.path("type").asText();
            switch (type) {
                case TEXT -> {
                    if (Form.isAdvice(component)) {
                        parts.add(new FormPart(
                                FormPartKind.advice,
                                "",
                                FormText.paragraphs(component.path(TEXT).asText(), feel)));
                    } else if (Form.isDetails(component)) {
                        parts.add(new FormPart(
                                FormPartKind.text,
                                "Details",
                                FormText.paragraphs(component.path(TEXT).asText(), feel)));
                    } else {
                        text(component.path(TEXT).asText());
                    }
                }
                case "html" -> output(component.path("content").asText());
                case "table" -> parts.add(table(component));
                default -> {
                    if (!DECORATIONS.contains(type)) {
                        field(component, type);
                    }
                }
            }
        }

        /** Adds a text component. The first component that begins with a heading gives the form its title. */
        private void text(String template) {
            List<String> names = options.stream()
                    .map(option -> FormChoice.nameIn(option.label()))
                    .toList();
            ChoiceExplanations text = ChoiceExplanations.of(template, names);
            text.choices().forEach(this::addCost);
            List<String> lines = new ArrayList<>(FormText.paragraphs(text.rest(), feel));
            if (title.isEmpty() && text.rest().startsWith("#") && !lines.isEmpty()) {
                title = lines.remove(0);
            }
            if (!lines.isEmpty()) {
                parts.add(new FormPart(FormPartKind.text, "", lines));
            }
        }

        /** Keeps what a text says about a choice. {@link #choice} later adds it to the cost of that choice. */
        private void addCost(String choice, String markup) {
            String cost = String.join(" ", FormText.paragraphs(markup, feel));
            // a value stays as it is, since it may begin with the name of a host
            costByChoice.merge(
                    choice, markup.startsWith("{{") ? cost : capitalized(cost), (one, more) -> one + " " + more);
        }

        /** Takes the first line as the label of the output, which is how the shipped forms are written. */
        private void output(String template) {
            List<String> lines = FormText.filled(template, feel).lines().toList();
            if (!lines.isEmpty()) {
                parts.add(new FormPart(FormPartKind.output, lines.get(0), lines.subList(1, lines.size())));
            }
        }

        private FormPart table(JsonNode table) {
            List<String> keys = new ArrayList<>();
            List<String> heads = new ArrayList<>();
            table.path("columns").forEach(column -> {
                keys.add(column.path("key").asText());
                heads.add(column.path("label").asText());
            });
            List<List<String>> rows = new ArrayList<>();
            List<String> severities = new ArrayList<>();
            if (feel.value(table.path("dataSource").asText().replaceFirst("^=", "")) instanceof Iterable<?> items) {
                for (Object item : items) {
                    Map<?, ?> row = item instanceof Map<?, ?> map ? map : Map.of();
                    rows.add(keys.stream().map(key -> Feel.asText(row.get(key))).toList());
                    severities.add(Feel.asText(row.get("severity")));
                }
            }
            return new FormPart(
                    FormPartKind.table,
                    FormText.filled(table.path("label").asText(), feel),
                    List.of(),
                    heads,
                    rows,
                    severities);
        }

        private void field(JsonNode field, String type) {
            String key = field.path("key").asText();
            String label = FormText.filled(field.path("label").asText(), feel);
            if (isQuestion && key.equals(COMMENT)) {
                comment = label;
            } else if (!key.isEmpty() && !(isQuestion && key.equals(DECISION))) {
                Object present = feel.values().get(key);
                fields.add(new FormField(
                        key,
                        type,
                        label,
                        FormText.filled(field.path("description").asText(), feel),
                        field.path("validate").path("required").asBoolean(),
                        options(field),
                        present == null ? initial(field.path("defaultValue")) : present));
            }
        }

        private static @Nullable Object initial(JsonNode value) {
            if (value.isNumber()) {
                return value.numberValue();
            }
            return value.isBoolean() ? (Object) value.asBoolean() : value.textValue();
        }

        /** Reads a field's options from the form itself, from a variable, or from an expression. */
        private List<FormOption> options(JsonNode field) {
            List<FormOption> options = new ArrayList<>();
            for (JsonNode value : field.path("values")) {
                if (!value.isNull()) {
                    options.add(new FormOption(
                            value.path("value").asText(), value.path("label").asText()));
                }
            }
            String source = field.has("valuesKey")
                    ? field.path("valuesKey").asText()
                    : field.path("valuesExpression").asText().replaceFirst("^=", "");
            if (!source.isEmpty() && feel.value(source) instanceof Iterable<?> items) {
                for (Object item : items) {
                    if (item instanceof Map<?, ?> option) {
                        options.add(new FormOption(Feel.asText(option.get("value")), Feel.asText(option.get("label"))));
                    } else if (item != null) {
                        options.add(new FormOption(Feel.asText(item), Feel.asText(item)));
                    }
                }
            }
            return options;
        }

        /** Splits a label of the form "name: cost". Adds to the cost what the form's texts say about the choice. */
        private FormChoice choice(FormOption option) {
            String name = FormChoice.nameIn(option.label());
            String afterName = option.label().substring(name.length());
            String inLabel = afterName.replaceFirst("^:", "").strip();
            String inTexts = costByChoice.getOrDefault(ChoiceExplanations.key(name), "");
            String cost = Stream.of(capitalized(inLabel), inTexts)
                    .filter(text -> !text.isEmpty())
                    .map(FormPass::sentence)
                    .collect(Collectors.joining(" "));
            return new FormChoice(option.value(), name, cost);
        }

        private static String capitalized(String text) {
            return text.isEmpty() ? text : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
        }

        private static String sentence(String text) {
            return text.matches("(?s).*[.!?:]") ? text : text + ".";
        }
    }
}

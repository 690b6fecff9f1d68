package io.quiesce.web.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.forms.AskedForm;
import io.quiesce.runbooks.forms.Form;
import io.quiesce.runbooks.forms.FormField;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.forms.FormReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A runbook's start form for one cluster. Pure.
 *
 * @param paragraphs the form's texts
 * @param fields all fields but the cluster
 */
public record StartForm(String cluster, List<String> paragraphs, List<StartField> fields) {

    public static final String CLUSTER = "cluster";

    private static final FormField PLAN_ONLY = new FormField(
            "planOnly",
            "checkbox",
            "Plan only",
            "Make the plan and stop. The run changes nothing and does not lock the cluster.",
            false,
            List.of(),
            false);

    private static final Set<String> TYPES = Set.of(
            "text", "textfield", "textarea", "number", "checkbox", "select", "radio", "group", "separator", "spacer");

    /** Settings of a component that need form-js, because they react to input or change what is sent. */
    private static final List<String> OF_FORM_JS = List.of(
            "/conditional/hide",
            "/valuesKey",
            "/path",
            "/readonly",
            "/disabled",
            "/serializeToString",
            "/validate/validationType");

    public StartForm {
        paragraphs = List.copyOf(paragraphs);
        fields = List.copyOf(fields);
    }

    /**
     * Reads a deployed form.
     *
     * @param given values that replace the form's defaults
     * @return empty if only Tasklist can show the form as its author meant it
     */
    static Optional<StartForm> read(FormReader reader, String json, String cluster, Map<String, String> given) {
        Form parsed = Form.ofDeployed(json);
        List<JsonNode> components = parsed.components().toList();
        if (!components.stream().allMatch(StartForm::isPlain)) {
            return Optional.empty();
        }
        Map<String, Map<String, String>> limits = new HashMap<>();
        components.forEach(component -> limits.put(component.path("key").asText(), limits(component)));
        Map<String, @Nullable Object> values = new HashMap<>(given);
        values.put(CLUSTER, cluster);
        AskedForm form = reader.readStart(parsed, values);
        Stream<String> texts = form.parts().stream().map(FormPart::lines).flatMap(List::stream);
        return Optional.of(new StartForm(
                cluster,
                Stream.concat(Stream.of(form.title()).filter(title -> !title.isEmpty()), texts)
                        .toList(),
                form.fields().stream()
                        .filter(field -> !field.key().equals(CLUSTER))
                        .map(field -> new StartField(field, limits.getOrDefault(field.key(), Map.of())))
                        .toList()));
    }

    private static boolean isPlain(JsonNode component) {
        String key = component.path("key").asText();
        boolean listsNodes = component.at("/properties/quiesce").asText().equals("nodes");
        return TYPES.contains(component.path("type").asText())
                && Form.variableOf(key).equals(key)
                && (listsNodes || !component.has("valuesExpression"))
                && OF_FORM_JS.stream().map(component::at).map(JsonNode::asText).allMatch(Set.of("", "false")::contains)
                && limits(component).values().stream().noneMatch(limit -> limit.startsWith("="));
    }

    private static Map<String, String> limits(JsonNode component) {
        Map<String, String> limits = new HashMap<>();
        component
                .path("validate")
                .properties()
                .forEach(entry -> limits.put(entry.getKey(), entry.getValue().asText()));
        return limits;
    }

    /** Adds the tick <i>Plan only</i>, unless the form has that field. */
    StartForm withPlanOnly() {
        if (fields.stream().anyMatch(each -> each.field().key().equals(PLAN_ONLY.key()))) {
            return this;
        }
        return new StartForm(
                cluster,
                paragraphs,
                Stream.concat(fields.stream(), Stream.of(new StartField(PLAN_ONLY, Map.of())))
                        .toList());
    }

    /** Returns the form with what a browser sent. It sends nothing for a box without a tick. */
    public StartForm filledWith(Map<String, String> sent) {
        return new StartForm(
                cluster,
                paragraphs,
                fields.stream()
                        .map(each -> each.showing(sent.getOrDefault(each.field().key(), "")))
                        .toList());
    }

    /**
     * Returns the start variables for what a browser sent.
     *
     * @throws RequestRefused if a value is wrong
     */
    public Map<String, @Nullable Object> variables(Map<String, String> sent) {
        Map<String, @Nullable Object> variables = new HashMap<>();
        variables.put(CLUSTER, cluster);
        for (StartField each : fields) {
            String key = each.field().key();
            variables.put(key, each.value(sent.getOrDefault(key, "")));
        }
        return variables;
    }
}

package io.quiesce.runbooks.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.runbooks.files.SizeCheck;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.ParsedForm;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;

/** Checks the FEEL expressions of forms with the engine's FEEL parser. */
final class FeelRules {

    private static final FeelEngineApi FEEL = FeelEngineBuilder.forJava().build();

    /** A short expression that reads no variable and has no loop, so that it is safe to evaluate here. */
    private static final Pattern CONSTANT = Pattern.compile("=(?:[\\s\\d=<>!()]|true|false|not|and|or){1,40}");

    private static final Pattern IN = Pattern.compile("\\bin\\b");
    private static final int UNITS_PER_CHARACTER = 40;

    private FeelRules() {}

    static List<Violation> unreadable(Contents contents) {
        // charge the budget for all expressions first, so that a refusal does not wait for the parser
        contents.forms().stream()
                .flatMap(form -> form.fields().stream())
                .flatMap(FeelRules::expressions)
                .forEach(text -> contents.budget().spend(cost(text)));
        List<Violation> violations = new ArrayList<>();
        for (ParsedForm form : contents.forms()) {
            form.fields()
                    .forEach(field -> expressions(field)
                            .filter(text ->
                                    !FEEL.parseExpression(text.substring(1)).isSuccess())
                            .forEach(text -> violations.add(form.violation(
                                    Rule.BROKEN_EXPRESSION,
                                    field,
                                    "The FEEL expression '%s' cannot be read.".formatted(text),
                                    "Correct it; FEEL compares with a single '='."))));
        }
        return violations;
    }

    /** Whether a setting of a field is true whatever the variables are. */
    static boolean isAlwaysTrue(JsonNode setting, WorkBudget budget) {
        String text = setting.asText();
        if (!CONSTANT.matcher(text).matches()) {
            return setting.booleanValue();
        }
        budget.spend(cost(text));
        return Boolean.TRUE.equals(FEEL.evaluateExpression(text.substring(1), Map.<String, Object>of())
                .result());
    }

    /** The parser backtracks: each level of brackets behind the operator {@code in} doubles its work. */
    private static long cost(String text) {
        long doublings = Math.min(
                SizeCheck.bracketDepth(text), IN.matcher(text).results().count());
        return ((long) UNITS_PER_CHARACTER * text.length()) << doublings;
    }

    /** Returns the field's strings that begin with an equals sign, which form-js treats as expressions. */
    private static Stream<String> expressions(JsonNode field) {
        List<String> found = new ArrayList<>();
        collect(field, found);
        return found.stream();
    }

    private static void collect(JsonNode node, List<String> found) {
        if (node.isTextual() && node.asText().startsWith("=")) {
            found.add(node.asText());
        }
        for (Map.Entry<String, JsonNode> property : node.properties()) {
            if (!property.getKey().equals("components")) {
                collect(property.getValue(), found);
            }
        }
    }
}

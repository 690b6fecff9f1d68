package io.quiesce.runbooks.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;

/** Checks that expressions parse: in diagrams with the engine's parser, in forms with its FEEL parser. */
final class ExpressionRules {

    private static final FeelEngineApi FEEL = FeelEngineBuilder.forJava().build();

    private ExpressionRules() {}

    static Stream<Breach> brokenExpression(Contents contents) {
        List<Breach> breaches = new ArrayList<>();
        for (Diagram diagram : contents.diagrams().values()) {
            diagram.all(FlowElement.class)
                    .flatMap(element -> ofElement(diagram, element))
                    .forEach(breaches::add);
            diagram.all(FlowElement.class)
                    .flatMap(element -> ofConditions(diagram, element))
                    .forEach(breaches::add);
        }
        for (ParsedForm form : contents.forms()) {
            form.fields().stream().flatMap(field -> ofField(form, field)).forEach(breaches::add);
        }
        return breaches.stream();
    }

    private static Stream<Breach> ofElement(Diagram diagram, FlowElement element) {
        return Stream.concat(Expressions.of(diagram, element).stream(), Expressions.ofMappings(element))
                .flatMap(text -> ofExpression(diagram, element, text));
    }

    private static Stream<Breach> ofExpression(Diagram diagram, FlowElement element, String text) {
        Expressions.ParsedExpression read = Expressions.read(text);
        if (read.callsMethod()) {
            return Stream.of(diagram.breach(
                    Rule.FOREIGN_CODE,
                    element,
                    "The expression %s calls a method.".formatted(text),
                    "Compare variables only; what has to be computed is a step's work."));
        }
        return read.fault().stream()
                .map(fault -> diagram.breach(
                        Rule.BROKEN_EXPRESSION,
                        element,
                        "The expression %s cannot be read: %s.".formatted(text, fault),
                        "Write it as ${variable} or ${variable == 'value'}."));
    }

    /** A condition must be exactly one expression. Anything else yields a string, and the engine needs a boolean. */
    private static Stream<Breach> ofConditions(Diagram diagram, FlowElement element) {
        return Expressions.conditionsOf(element)
                .filter(condition -> !Expressions.isScript(condition))
                .map(condition -> condition.getTextContent().strip())
                .filter(text -> Expressions.read(text).fault().isEmpty() && !Expressions.isOne(text))
                .map(text -> diagram.breach(
                        Rule.BROKEN_EXPRESSION,
                        element,
                        "The condition '%s' is a text, neither true nor false.".formatted(text),
                        "Write all of it into one expression: ${variable} or ${variable == 'value'}."));
    }

    private static Stream<Breach> ofField(ParsedForm form, JsonNode field) {
        return expressions(field)
                .filter(text -> !FEEL.parseExpression(text.substring(1)).isSuccess())
                .map(text -> form.breach(
                        Rule.BROKEN_EXPRESSION,
                        field,
                        "The FEEL expression '%s' cannot be read.".formatted(text),
                        "Correct it; FEEL compares by a single '='."));
    }

    /** Returns the field's strings that begin with an equals sign, which form-js treats as expressions. */
    private static Stream<String> expressions(JsonNode field) {
        if (field.isTextual() && field.asText().startsWith("=")) {
            return Stream.of(field.asText());
        }
        return field.properties().stream()
                .filter(property -> !property.getKey().equals("components"))
                .flatMap(property -> expressions(property.getValue()));
    }
}

package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.w3c.dom.Element;

/** Checks that the expressions of diagrams parse, and that they keep to {@code AllowedAccess}. */
final class ExpressionRules {

    private ExpressionRules() {}

    static Stream<Violation> brokenExpression(Contents contents) {
        List<Violation> violations = new ArrayList<>();
        for (Diagram diagram : contents.diagrams().values()) {
            diagram.all(FlowElement.class)
                    .flatMap(element -> checkElement(diagram, element))
                    .forEach(violations::add);
            diagram.all(FlowElement.class)
                    .flatMap(element -> checkConditions(diagram, element))
                    .forEach(violations::add);
        }
        contents.read()
                .roots()
                .forEach((file, root) -> Expressions.childrenOf(root).stream()
                        .flatMap(element -> outsideFlow(file, element))
                        .forEach(violations::add));
        violations.addAll(FeelRules.unreadable(contents));
        return violations.stream();
    }

    private static Stream<Violation> checkElement(Diagram diagram, FlowElement element) {
        return Stream.concat(Expressions.findInElement(diagram, element).stream(), Expressions.findInMappings(element))
                .flatMap(text -> checkExpression(diagram.file(), element.getId(), text));
    }

    private static Stream<Violation> outsideFlow(String file, Element element) {
        return Expressions.findInAttributes(element).stream()
                .flatMap(text -> checkExpression(file, element.getAttribute("id"), text));
    }

    private static Stream<Violation> checkExpression(String file, String element, String text) {
        Expressions.ParsedExpression read = Expressions.read(text);
        return Stream.concat(
                read.violation().stream()
                        .map(violation -> new Violation(
                                file,
                                element,
                                Rule.FOREIGN_CODE,
                                "The expression %s %s.".formatted(text, violation),
                                "Only compare variables. Compute values in a step.")),
                read.fault().stream()
                        .map(fault -> new Violation(
                                file,
                                element,
                                Rule.BROKEN_EXPRESSION,
                                "The expression %s cannot be read: %s.".formatted(text, fault),
                                "Write it as ${variable} or ${variable == 'value'}.")));
    }

    /** A condition must be exactly one expression. Anything else yields a string, and the engine needs a boolean. */
    private static Stream<Violation> checkConditions(Diagram diagram, FlowElement element) {
        return Expressions.conditionsOf(element)
                .filter(condition -> !Expressions.isScript(condition))
                .map(condition -> condition.getTextContent().strip())
                .filter(text -> Expressions.read(text).fault().isEmpty() && !Expressions.isSingleExpression(text))
                .map(text -> diagram.violation(
                        Rule.BROKEN_EXPRESSION,
                        element,
                        "The condition '%s' evaluates to text, not to true or false.".formatted(text),
                        "Write it as one expression: ${variable} or ${variable == 'value'}."));
    }
}

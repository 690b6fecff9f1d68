package io.quiesce.runbooks.rules.model;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.impl.juel.AstEval;
import org.camunda.bpm.impl.juel.Builder;
import org.camunda.bpm.impl.juel.Tree;
import org.camunda.bpm.impl.juel.TreeBuilderException;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.ConditionalEventDefinition;
import org.camunda.bpm.model.bpmn.instance.Expression;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Finds the expressions of an element, and parses them with the engine's parser. */
public final class Expressions {

    /** Child elements to skip: flows, properties (never evaluated), and mappings (checked separately). */
    private static final Set<String> NOT_OWN = Set.of("properties", "inputOutput", "out", "incoming", "outgoing");

    private Expressions() {}

    /**
     * A parsed expression.
     *
     * @param variables the names that it looks up
     * @param fault the parse error, if any
     * @param violation what it does beyond {@link AllowedAccess}, if anything
     */
    public record ParsedExpression(Set<String> variables, Optional<String> fault, Optional<String> violation) {}

    public static boolean quotes(String text, String word) {
        return text.contains('"' + word + '"') || text.contains("'" + word + "'");
    }

    public static boolean isPlain(String text) {
        return !text.contains("${") && !text.contains("#{");
    }

    /** Returns the name if the expression is nothing but one name, like the reference to a step. */
    public static Optional<String> soleName(String text) {
        return StepReference.bean(text);
    }

    public static ParsedExpression read(String text) {
        try {
            Tree tree = new Builder(Builder.Feature.METHOD_INVOCATIONS).build(text);
            Set<String> variables = new LinkedHashSet<>();
            tree.getIdentifierNodes().forEach(identifier -> variables.add(identifier.getName()));
            return new ParsedExpression(variables, Optional.empty(), AllowedAccess.violation(tree.getRoot()));
        } catch (TreeBuilderException unreadable) {
            return new ParsedExpression(
                    Set.of(), Optional.of(String.valueOf(unreadable.getMessage())), Optional.empty());
        }
    }

    /** Returns the expressions in the attributes of an element outside the flow, such as a process or a message. */
    public static List<String> findInAttributes(Element element) {
        List<String> found = new ArrayList<>();
        // the name of a process is never evaluated, but that of a message or a signal is
        gatherAttributes(element, Set.of("message", "signal").contains(element.getLocalName()), found);
        return found;
    }

    /** Returns an element's expressions, except its mappings, its delegate expression and those of nested elements. */
    public static List<String> findInElement(Diagram diagram, FlowElement element) {
        List<String> found = new ArrayList<>();
        gather(diagram.xmlOf(element), true, element instanceof UserTask, found);
        return found;
    }

    private static void gatherAttributes(Element element, boolean withName, List<String> found) {
        for (int i = 0; i < element.getAttributes().getLength(); i++) {
            Node attribute = element.getAttributes().item(i);
            String name = String.valueOf(attribute.getLocalName());
            if (!name.equals("delegateExpression") && (withName || !name.equals("name"))) {
                add(attribute.getNodeValue(), found);
            }
        }
    }

    private static void gather(Element element, boolean top, boolean ofUserTask, List<String> found) {
        gatherAttributes(element, ofUserTask, found);
        List<Element> children = childrenOf(element);
        if (children.isEmpty() && (!top || ofUserTask)) {
            add(element.getTextContent(), found);
        }
        children.stream()
                .filter(child -> isOwn(child, top, ofUserTask))
                .forEach(child -> gather(child, false, ofUserTask, found));
    }

    private static boolean isOwn(Element child, boolean top, boolean ofUserTask) {
        String name = String.valueOf(child.getLocalName());
        return !NOT_OWN.contains(name)
                && (ofUserTask || !name.equals("documentation"))
                && !(top && child.hasAttribute("id") && isFlowElement(name));
    }

    /** In a sub-process, a child with an id is a flow element unless it is a loop, event definition or expression. */
    private static boolean isFlowElement(String name) {
        return !name.endsWith("LoopCharacteristics")
                && !name.endsWith("EventDefinition")
                && !name.endsWith("Expression");
    }

    public static List<Element> childrenOf(Element element) {
        List<Element> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) {
                children.add(child);
            }
        }
        return children;
    }

    private static void add(String text, List<String> found) {
        if (!isPlain(text)) {
            found.add(text.strip());
        }
    }

    /** Whether the whole text is a single expression. Only then does the value keep its type. */
    public static boolean isSingleExpression(String text) {
        return new Builder(Builder.Feature.METHOD_INVOCATIONS).build(text).getRoot() instanceof AstEval;
    }

    /** Returns the conditions of a sequence flow or of a conditional event. */
    public static Stream<Expression> conditionsOf(BaseElement element) {
        return element instanceof SequenceFlow flow
                ? Stream.ofNullable(flow.getConditionExpression())
                : element.getChildElementsByType(ConditionalEventDefinition.class).stream()
                        .flatMap(event -> Stream.ofNullable(event.getCondition()));
    }

    public static Stream<String> conditionTexts(SequenceFlow flow) {
        return conditionsOf(flow).map(condition -> condition.getTextContent().strip());
    }

    public static Stream<String> variablesOf(SequenceFlow flow) {
        return conditionTexts(flow).flatMap(text -> read(text).variables().stream());
    }

    /** Whether a condition is a script, inline or in a resource, rather than an expression. */
    public static boolean isScript(Expression condition) {
        return condition.getAttributeValue("language") != null;
    }

    /** Returns the expressions in an element's input and output parameters, and in a call's out mappings. */
    public static Stream<String> findInMappings(BaseElement element) {
        return Stream.concat(
                        Diagram.parameters(element).map(ModelElementInstance::getTextContent),
                        Diagram.extensions(element, CamundaOut.class).map(CamundaOut::getCamundaSourceExpression))
                .filter(Objects::nonNull)
                .map(String::strip)
                .filter(text -> !isPlain(text));
    }
}

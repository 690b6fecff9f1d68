package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.AllowedMarkup;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/** Checks every element and attribute of a diagram file against {@link AllowedMarkup}. */
final class MarkupRules {

    /** These tasks need code to run. A pool that is not executable may show them. */
    private static final Set<String> DRAWING_ONLY = Set.of("sendTask", "scriptTask", "businessRuleTask");

    /** The parents of the elements that an editor can select in the Modeler. */
    private static final Set<String> CONTAINERS =
            Set.of("definitions", "collaboration", "process", "subProcess", "transaction", "adHocSubProcess");

    private final String file;
    private final List<Violation> violations = new ArrayList<>();

    private MarkupRules(String file) {
        this.file = file;
    }

    static Stream<Violation> foreignCode(Contents contents) {
        return contents.read().roots().entrySet().stream().flatMap(root -> {
            MarkupRules rules = new MarkupRules(root.getKey());
            rules.check(root.getValue(), "", false);
            return rules.violations.stream();
        });
    }

    private void check(Element element, String outerOwner, boolean inDrawing) {
        String name = element.getLocalName();
        String owner =
                CONTAINERS.contains(String.valueOf(element.getParentNode().getLocalName()))
                                && element.hasAttribute("id")
                        ? element.getAttribute("id")
                        : outerOwner;
        if (!AllowedMarkup.allowsElement(namespaceOf(element), name) && !(inDrawing && DRAWING_ONLY.contains(name))) {
            refuse(owner, "the element <%s>".formatted(element.getTagName()));
            return;
        }
        NamedNodeMap attributes = element.getAttributes();
        for (int i = 0; i < attributes.getLength(); i++) {
            Node attribute = attributes.item(i);
            String value = attribute.getNodeValue();
            if (!AllowedMarkup.allowsAttribute(name, namespaceOf(attribute), attribute.getLocalName(), value)) {
                refuse(owner, "the attribute %s=\"%s\"".formatted(attribute.getNodeName(), value));
            }
        }
        boolean isDrawing = inDrawing
                || (name.equals("process")
                        && element.getAttribute("isExecutable").equals("false"));
        Expressions.childrenOf(element).forEach(child -> check(child, owner, isDrawing));
    }

    private static String namespaceOf(Node node) {
        return Objects.requireNonNullElse(node.getNamespaceURI(), "");
    }

    private void refuse(String owner, String what) {
        violations.add(new Violation(
                file,
                owner,
                Rule.FOREIGN_CODE,
                "It has %s, which is not allowed: a diagram runs no code but the steps.".formatted(what),
                "Remove it, and use the step that does this work."));
    }
}

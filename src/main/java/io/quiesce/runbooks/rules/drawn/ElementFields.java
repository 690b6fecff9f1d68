package io.quiesce.runbooks.rules.drawn;

import io.quiesce.runbooks.rules.model.Expressions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.util.StringUtils;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Lists the XML of a diagram's element as named values, without what applying a template adds. Pure. */
final class ElementFields {

    /** Several fields of an element can have the same name, such as those of two listeners. */
    record Field(String name, String value) {}

    private static final Set<String> IGNORED_ATTRIBUTES =
            Set.of("id", "default", "modelerTemplate", "modelerTemplateVersion", "modelerTemplateIcon");
    private static final Set<String> IGNORED_CHILDREN = Set.of("incoming", "outgoing");
    private static final Set<String> WRAPPERS = Set.of("extensionElements/inputOutput", "extensionElements/properties");

    /** The other children of a process or sub-process are elements of their own. */
    private static final Set<String> PARTS_OF_SCOPE =
            Set.of("documentation", "extensionElements", "multiInstanceLoopCharacteristics");

    /** By parent and element. The engine ignores these in any other place, so there they must have another name. */
    private static final Map<String, String> WORDS = Map.of(
            "extensionElements/in", "input",
            "extensionElements/out", "output",
            "inputOutput/inputParameter", "input parameter",
            "inputOutput/outputParameter", "output parameter",
            "properties/property", "extension property");

    private ElementFields() {}

    static List<Field> of(Element element) {
        List<Field> fields = new ArrayList<>(List.of(new Field("type", element.getLocalName())));
        attributes(element).forEach((name, value) -> fields.add(new Field(name, value)));
        boolean isScope = Set.of("process", "subProcess", "transaction").contains(element.getLocalName());
        Expressions.childrenOf(element).stream()
                .filter(child -> !isScope || PARTS_OF_SCOPE.contains(child.getLocalName()))
                .forEach(child -> collect("", child, fields));
        return fields;
    }

    private static void collect(String prefix, Element element, List<Field> fields) {
        String kind = element.getLocalName();
        // a template always writes its properties, even the empty ones
        if (IGNORED_CHILDREN.contains(kind)
                || (kind.equals("property") && element.getAttribute("value").isBlank())) {
            return;
        }
        boolean isWrapper = kind.equals("extensionElements") || WRAPPERS.contains(place(element));
        String inner = isWrapper ? prefix : addOwnFields(prefix, element, fields);
        Expressions.childrenOf(element).forEach(child -> collect(inner, child, fields));
    }

    /** Returns the prefix for the names of its children. That is shortened, because each of them repeats it. */
    private static String addOwnFields(String prefix, Element element, List<Field> fields) {
        String kind = element.getLocalName();
        Map<String, String> attributes = attributes(element);
        String identity = attributes.remove(attributes.containsKey("target") ? "target" : "name");
        String name = prefix + WORDS.getOrDefault(place(element), kind) + (identity == null ? "" : " " + identity);
        String value = switch (kind) {
            case "property" -> attributes.remove("value");
            case "in", "out" -> attributes.remove("sourceExpression");
            default -> null;
        };
        String text = Expressions.childrenOf(element).isEmpty()
                ? element.getTextContent().strip()
                : "";
        fields.add(new Field(name, value == null ? text : value));
        String inner = StringUtils.truncate(name) + ": ";
        attributes.forEach((attribute, content) -> fields.add(new Field(inner + attribute, content)));
        return inner;
    }

    private static String place(Element element) {
        return element.getParentNode().getLocalName() + "/" + element.getLocalName();
    }

    private static Map<String, String> attributes(Element element) {
        Map<String, String> attributes = new TreeMap<>();
        for (int i = 0; i < element.getAttributes().getLength(); i++) {
            Node attribute = element.getAttributes().item(i);
            String name = Objects.requireNonNullElse(attribute.getLocalName(), attribute.getNodeName());
            if (!IGNORED_ATTRIBUTES.contains(name) && !attribute.getNodeName().matches("xmlns.*|xsi:type")) {
                attributes.put(name, attribute.getNodeValue());
            }
        }
        if (element.getLocalName().equals("in") && attributes.containsKey("source")) {
            // a template writes the same mapping as an expression
            attributes.putIfAbsent("sourceExpression", "${%s}".formatted(attributes.remove("source")));
        }
        return attributes;
    }
}

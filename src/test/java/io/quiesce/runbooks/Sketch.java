package io.quiesce.runbooks;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/**
 * An editable diagram without its layout. As in the Modeler, flows follow the elements that they connect. Elements are
 * found by their kind.
 */
public final class Sketch {

    static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";
    public static final String CAMUNDA = "http://camunda.org/schema/1.0/bpmn";

    private final Document document;
    private int made;

    private Sketch(Document document) {
        this.document = document;
        // new ids must not collide with those of an earlier edit
        this.made = list(document.getDocumentElement(), "*").size();
    }

    public static Sketch of(String text) {
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newInstance();
            parsers.setNamespaceAware(true);
            return new Sketch(parsers.newDocumentBuilder()
                    .parse(new InputSource(
                            new StringReader(text.replaceAll("(?s)<bpmndi:BPMNDiagram.*</bpmndi:BPMNDiagram>", "")
                                    .replaceAll("<bpmn:(incoming|outgoing)>[^<]*</bpmn:\\1>", "")))));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    public String text() {
        try {
            StringWriter text = new StringWriter();
            TransformerFactory.newInstance()
                    .newTransformer()
                    .transform(new DOMSource(document), new StreamResult(text));
            return text.toString();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    // ---- queries

    Element process() {
        return all("process").get(0);
    }

    /** The elements of BPMN with one of these names, in their order. */
    public List<Element> all(String... names) {
        Set<String> wanted = Set.of(names);
        return list(document.getDocumentElement(), "*").stream()
                .filter(element -> BPMN.equals(element.getNamespaceURI()) && wanted.contains(element.getLocalName()))
                .toList();
    }

    private static List<Element> list(Element top, String name) {
        List<Element> found = new ArrayList<>();
        NodeList nodes = top.getElementsByTagNameNS("*", name);
        for (Node node = nodes.item(0); node != null; node = nodes.item(found.size())) {
            found.add((Element) node);
        }
        return found;
    }

    /** The element with the same id as one of another sketch of the same diagram. */
    public Element same(Element other) {
        if (other.hasAttribute("id")) {
            return byId(id(other));
        }
        // such as a timeDuration
        return list(same((Element) other.getParentNode()), other.getLocalName()).get(0);
    }

    public Element byId(String id) {
        return list(document.getDocumentElement(), "*").stream()
                .filter(element -> id.equals(element.getAttribute("id")))
                .findFirst()
                .orElseThrow();
    }

    public static String id(Element element) {
        return element.getAttribute("id");
    }

    /** Returns the element's step, called process or form, or else its tag name. */
    public static String kind(Element element) {
        return Stream.of(
                        element.getAttributeNS(CAMUNDA, "delegateExpression").replaceAll("[${}]", ""),
                        element.getAttribute("calledElement"),
                        element.getAttributeNS(CAMUNDA, "formRef"))
                .filter(word -> !word.isEmpty())
                .findFirst()
                .orElseGet(element::getLocalName);
    }

    /** Returns the element's kind, a flow's condition, or a gateway's first outgoing condition. */
    public String label(Element element) {
        if (element.getLocalName().equals("exclusiveGateway")) {
            return out(element).stream()
                    .map(this::label)
                    .filter(text -> !text.equals("otherwise"))
                    .findFirst()
                    .orElse("otherwise");
        }
        if (!element.getLocalName().equals("sequenceFlow")) {
            return kind(element);
        }
        // the documentation of a flow comes before its condition
        String condition =
                element.getTextContent().replaceFirst("(?s)^[^$]*", "").strip().replaceAll("[${}]", "");
        return condition.isEmpty() ? "otherwise" : condition;
    }

    public static boolean isActivity(Element element) {
        return element.getLocalName().endsWith("Task")
                || element.getLocalName().equals("callActivity")
                || element.getLocalName().equals("subProcess")
                        && !"true".equals(element.getAttribute("triggeredByEvent"));
    }

    public static boolean has(Element element, String child) {
        return !list(element, child).isEmpty();
    }

    public static List<Element> within(Element element, String name) {
        return list(element, name);
    }

    public static Optional<String> property(Element element, String name) {
        return list(element, "property").stream()
                .filter(property -> property.getAttribute("name").equals(name))
                .map(property -> property.getAttribute("value"))
                .findFirst();
    }

    public static List<String> choices(Element task) {
        return property(task, "choices")
                .map(list -> Arrays.stream(list.split(",")).map(String::strip).toList())
                .orElse(List.of());
    }

    public List<Element> out(Element node) {
        return flows("sourceRef", node);
    }

    public List<Element> in(Element node) {
        return flows("targetRef", node);
    }

    private List<Element> flows(String end, Element node) {
        return all("sequenceFlow").stream()
                .filter(flow -> flow.getAttribute(end).equals(id(node)))
                .toList();
    }

    public Element target(Element flow) {
        return byId(flow.getAttribute("targetRef"));
    }

    public Element source(Element flow) {
        return byId(flow.getAttribute("sourceRef"));
    }

    /** Where the only flow out of an element leads. */
    public Optional<Element> next(Element node) {
        List<Element> out = out(node);
        return out.size() == 1 ? Optional.of(target(out.get(0))) : Optional.empty();
    }

    boolean isDefault(Element flow) {
        return source(flow).getAttribute("default").equals(id(flow));
    }

    // ---- edits

    public void lead(Element flow, Element target) {
        flow.setAttribute("targetRef", id(target));
    }

    public Element connect(Element from, Element to) {
        Element flow = add(from, "sequenceFlow", "Flow");
        flow.setAttribute("sourceRef", id(from));
        flow.setAttribute("targetRef", id(to));
        return flow;
    }

    /** A new element in the scope of another one. */
    public Element add(Element beside, String name, String id) {
        Element element = document.createElementNS(BPMN, "bpmn:" + name);
        element.setAttribute("id", id + "_" + ++made);
        beside.getParentNode().insertBefore(element, beside);
        return element;
    }

    /** An element drawn once more, as copying and pasting does. */
    public Element copy(Element element, Element beside) {
        Element copy = (Element) document.importNode(element, true);
        copy.setAttribute("id", id(element) + "_" + ++made);
        beside.getParentNode().insertBefore(copy, beside);
        return copy;
    }

    /** Lets a failure of a task end the run, as {@code docs/edit-runbooks.md} teaches. */
    public Element caught(Element task) {
        Element event = add(task, "boundaryEvent", "Boundary_New");
        event.setAttribute("attachedToRef", id(task));
        error(event);
        Element end = add(task, "endEvent", "End_New");
        connect(event, end);
        return task;
    }

    /** Puts an element onto a flow. */
    public void insert(Element flow, Element element) {
        Element target = target(flow);
        lead(flow, element);
        connect(element, target);
    }

    public void insertBefore(Element node, Element element) {
        in(node).forEach(flow -> lead(flow, element));
        connect(element, node);
    }

    /** Takes out an element with one flow out, and joins its neighbours. */
    public void takeOut(Element node) {
        Element next = next(node).orElseThrow();
        in(node).forEach(flow -> lead(flow, next));
        erase(node);
    }

    /** Deletes an element, its boundary events and their flows. */
    public void erase(Element node) {
        all("boundaryEvent").stream()
                .filter(event -> event.getAttribute("attachedToRef").equals(id(node)))
                .forEach(this::erase);
        out(node).forEach(Sketch::delete);
        in(node).forEach(Sketch::delete);
        delete(node);
    }

    public static void delete(Node node) {
        node.getParentNode().removeChild(node);
    }

    /** Swaps two neighbours. */
    public void swap(Element first, Element second) {
        Element behind = next(second).orElseThrow();
        in(first).forEach(flow -> lead(flow, second));
        lead(out(second).get(0), first);
        lead(out(first).get(0), behind);
    }

    /** Makes two neighbours run in parallel. */
    public void beside(Element first, Element second) {
        Element behind = next(second).orElseThrow();
        Element fork = add(first, "parallelGateway", "Fork");
        Element join = add(first, "parallelGateway", "Join");
        // several ways may lead here, and a fork would wait for all of them
        Element meet = add(first, "exclusiveGateway", "Meet");
        in(first).forEach(flow -> lead(flow, meet));
        connect(meet, fork);
        connect(fork, first);
        connect(fork, second);
        Element over = add(first, "exclusiveGateway", "Over");
        connect(over, join);
        // boundary events of the first element that led to the second must lead to the join
        all("boundaryEvent").stream()
                .filter(event -> event.getAttribute("attachedToRef").equals(id(first)))
                .flatMap(event -> out(event).stream())
                .filter(flow -> target(flow).equals(second))
                .forEach(flow -> lead(flow, over));
        lead(out(first).get(0), over);
        lead(out(second).get(0), join);
        connect(join, behind);
    }

    /** Puts a text element before all others within an element. */
    public void first(Element element, String name, String text) {
        Element child = document.createElementNS(BPMN, "bpmn:" + name);
        child.setTextContent(text);
        element.insertBefore(child, element.getFirstChild());
    }

    /** Gives an element another id, also where others name it. */
    public void rename(Element element, String id) {
        String old = id(element);
        for (Element other : list(document.getDocumentElement(), "*")) {
            for (String reference : List.of("sourceRef", "targetRef", "attachedToRef", "id")) {
                if (other.getAttribute(reference).equals(old)) {
                    other.setAttribute(reference, id);
                }
            }
        }
    }

    public void timer(Element event, String duration) {
        Element definition = document.createElementNS(BPMN, "bpmn:timerEventDefinition");
        Element time = document.createElementNS(BPMN, "bpmn:timeDuration");
        time.setAttributeNS("http://www.w3.org/2001/XMLSchema-instance", "xsi:type", "bpmn:tFormalExpression");
        time.setTextContent(duration);
        definition.appendChild(time);
        event.appendChild(definition);
    }

    public void error(Element event) {
        event.appendChild(document.createElementNS(BPMN, "bpmn:errorEventDefinition"));
    }

    /** Copies the escalation of another end event to this one. */
    public void escalate(Element end, Element definition) {
        Element same = (Element) definition.cloneNode(true);
        same.removeAttribute("id");
        end.appendChild(same);
    }

    /** Writes a text beside an element, and connects the two. */
    public void annotate(Element element, String text) {
        Node scope = element.getParentNode();
        Element annotation = document.createElementNS(BPMN, "bpmn:textAnnotation");
        annotation.setAttribute("id", "Annotation_New");
        Element words = document.createElementNS(BPMN, "bpmn:text");
        words.setTextContent(text);
        annotation.appendChild(words);
        scope.appendChild(annotation);
        Element line = document.createElementNS(BPMN, "bpmn:association");
        line.setAttribute("id", "Association_New");
        line.setAttribute("sourceRef", id(element));
        line.setAttribute("targetRef", "Annotation_New");
        scope.appendChild(line);
    }

    /** Changes the type of an element, as the wrench in the Modeler does. */
    public void turnInto(String name, Element element) {
        document.renameNode(element, BPMN, "bpmn:" + name);
    }

    public void terminate(Element end) {
        end.appendChild(document.createElementNS(BPMN, "bpmn:terminateEventDefinition"));
    }

    /** Draws a sub-process around an element. */
    public void wrap(Element element) {
        Element around = add(element, "subProcess", "SubProcess_New");
        in(element).forEach(flow -> lead(flow, around));
        out(element).forEach(flow -> flow.setAttribute("sourceRef", id(around)));
        around.appendChild(element);
        Element start = add(element, "startEvent", "Start_New");
        connect(start, element);
        connect(element, add(element, "endEvent", "End_New"));
        all("boundaryEvent").stream()
                .filter(event -> event.getAttribute("attachedToRef").equals(id(element)))
                .forEach(event -> event.setAttribute("attachedToRef", id(around)));
    }

    public void condition(Element flow, String text) {
        Element condition = document.createElementNS(BPMN, "bpmn:conditionExpression");
        condition.setAttributeNS("http://www.w3.org/2001/XMLSchema-instance", "xsi:type", "bpmn:tFormalExpression");
        condition.setTextContent(text);
        flow.appendChild(condition);
    }

    /** Adds a step. The parameters alternate between name and value. */
    public Element step(Element beside, String bean, String... parameters) {
        Element task = add(beside, "serviceTask", "Task_New");
        task.setAttributeNS(CAMUNDA, "camunda:delegateExpression", "${" + bean + "}");
        task.setAttributeNS(CAMUNDA, "camunda:asyncBefore", "true");
        if (parameters.length > 0) {
            Element extensions = document.createElementNS(BPMN, "bpmn:extensionElements");
            Element mapping = document.createElementNS(CAMUNDA, "camunda:inputOutput");
            for (int i = 0; i < parameters.length; i += 2) {
                Element input = document.createElementNS(CAMUNDA, "camunda:inputParameter");
                input.setAttribute("name", parameters[i]);
                input.setTextContent(parameters[i + 1]);
                mapping.appendChild(input);
            }
            extensions.appendChild(mapping);
            task.appendChild(extensions);
        }
        return task;
    }
}

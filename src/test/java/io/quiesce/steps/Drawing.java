package io.quiesce.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.web.util.HtmlUtils;

/** Draws a process of the shared steps from left to right. Each element is connected to the one drawn before it. */
public final class Drawing {

    private final String id;
    private final StringBuilder xml = new StringBuilder();
    private int made;
    private String last = "";

    /** The attributes and the content of the next flow. */
    private String flowEnd = "/>";

    private String flowId = "";

    public Drawing(String id) {
        this.id = id;
        node("startEvent", "", "");
    }

    public String id() {
        return id;
    }

    public Drawing read(String line, String... inputs) {
        return command(line, "no", inputs);
    }

    public Drawing change(String line, String... inputs) {
        return command(line, "yes", inputs);
    }

    private Drawing command(String line, String acts, String... inputs) {
        List<String> all = new ArrayList<>(List.of("nodes", "p1", "command", line, "acts", acts));
        all.addAll(List.of(inputs));
        return step("runCommand", all.toArray(String[]::new));
    }

    /** @param inputs names and values in turn */
    public Drawing step(String bean, String... inputs) {
        String mapping = pairs("<c:inputParameter name='%s'>%s</c:inputParameter>", inputs);
        node(
                "serviceTask",
                "c:delegateExpression='${%s}'".formatted(bean),
                inputs.length == 0 ? "" : extension("<c:inputOutput>" + mapping + "</c:inputOutput>"));
        return this;
    }

    /** @param inputs names and values in turn */
    public Drawing call(String phase, String... inputs) {
        String mapping = "<c:in businessKey='#{execution.processBusinessKey}'/>"
                + "<c:in source='drainLimit' target='drainLimit'/>"
                + pairs("<c:in target='%s' sourceExpression='%s'/>", inputs)
                        .replace("<c:in target='keepAs' sourceExpression=", "<c:out source='keptAnswer' target=");
        node(
                "callActivity",
                "calledElement='%s' c:calledElementBinding='deployment'".formatted(phase),
                extension(mapping));
        return this;
    }

    /** Takes the cluster lock, as the test has told that delegate. */
    public Drawing lock() {
        return step("delegateAsTold");
    }

    public Drawing survey() {
        return step("surveyHosts", "off", "yes");
    }

    /** What follows runs if the answer is {@code approve}. */
    public Drawing approval() {
        ask("Task_ApprovePlan", "approve,reject");
        String gateway = node("exclusiveGateway", "", "");
        when("${decision == 'reject'}").node("endEvent", "", "");
        last = gateway;
        return when("${decision == 'approve'}");
    }

    public Drawing ask(String task, String choices) {
        String properties = "<c:properties><c:property name='choices' value='%s'/></c:properties>".formatted(choices);
        add(task, "userTask", "c:candidateGroups='operator'", extension(properties));
        return this;
    }

    /** Draws an exclusive gateway whose default flow leads to {@code otherwise}. No flow has a label. */
    public Drawing branch(String condition, Consumer<Drawing> then, Consumer<Drawing> otherwise) {
        String fallback = newId("Flow");
        String split = node("exclusiveGateway", "name='Needed?' default='%s'".formatted(fallback), "");
        then.accept(when(condition));
        String join = node("exclusiveGateway", "", "");
        last = split;
        flowId = fallback;
        otherwise.accept(this);
        return connect(join);
    }

    /** @param join the type of the gateway at which the branches meet */
    public Drawing parallel(String join, Consumer<Drawing> one, Consumer<Drawing> other) {
        String fork = node("parallelGateway", "name='Fork'", "");
        one.accept(this);
        String meeting = node(join, "", "");
        last = fork;
        other.accept(this);
        return connect(meeting);
    }

    /** Draws {@code body}, and as long as the condition holds {@code wayBack} and {@code body} again. */
    public Drawing loop(Consumer<Drawing> body, String condition, Consumer<Drawing> wayBack) {
        String join = node("exclusiveGateway", "", "");
        body.accept(this);
        String exit = newId("Flow");
        String split = node("exclusiveGateway", "name='Again?' default='%s'".formatted(exit), "");
        // the exit is drawn first, as if the editor had added the way back later
        flowId = exit;
        String behind = node("exclusiveGateway", "", "");
        last = split;
        wayBack.accept(when(condition));
        connect(join);
        last = behind;
        return this;
    }

    /** Draws a sequential multi-instance sub-process. */
    public Drawing times(int count, Consumer<Drawing> body) {
        String loop = "<multiInstanceLoopCharacteristics isSequential='true'><loopCardinality>%d</loopCardinality>"
                + "</multiInstanceLoopCharacteristics>";
        node("subProcess", "", loop.formatted(count) + inner("", body));
        return this;
    }

    /** Draws an event sub-process that the message {@code Abort} starts. */
    public Drawing onAbort(Consumer<Drawing> body) {
        String content = inner("<messageEventDefinition messageRef='Message_Abort'/>", body);
        xml.append("<subProcess id='%s' triggeredByEvent='true'>%s</subProcess>".formatted(newId("Handler"), content));
        return this;
    }

    /** Lets the run go on through {@code handler} if the last activity fails. */
    public Drawing orElse(Consumer<Drawing> handler) {
        String activity = last;
        String join = node("exclusiveGateway", "", "");
        last = "";
        node("boundaryEvent", "attachedToRef='%s'".formatted(activity), "<errorEventDefinition/>");
        handler.accept(this);
        return connect(join);
    }

    /** Ends the process, and returns its file. */
    public String text() {
        return """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                    xmlns:c="http://camunda.org/schema/1.0/bpmn" targetNamespace="test">
                  <message id="Message_Abort" name="Abort"/>
                  <process id="%s" isExecutable="true" c:historyTimeToLive="P1D">%s<endEvent id="End"/>%s</process>
                </definitions>""".formatted(id, xml, flow("Flow_End", "End"));
    }

    private String inner(String trigger, Consumer<Drawing> body) {
        int from = xml.length();
        List<String> outer = List.of(last, flowId, flowEnd);
        last = "";
        flowId = "";
        flowEnd = "/>";
        node("startEvent", "name='Begun'", trigger);
        body.accept(this);
        node("endEvent", "", "");
        String content = xml.substring(from);
        xml.setLength(from);
        last = outer.get(0);
        flowId = outer.get(1);
        flowEnd = outer.get(2);
        return content;
    }

    private Drawing when(String condition) {
        flowEnd = "><conditionExpression>%s</conditionExpression></sequenceFlow>".formatted(escaped(condition));
        return this;
    }

    private String node(String type, String attributes, String content) {
        return add(newId(type), type, attributes, content);
    }

    private String add(String element, String type, String attributes, String content) {
        xml.append("<%s id='%s' %s>%s</%s>".formatted(type, element, attributes, content, type));
        connect(element);
        return element;
    }

    private Drawing connect(String target) {
        if (!last.isEmpty()) {
            xml.append(flow(newId("Flow"), target));
        }
        last = target;
        flowId = "";
        flowEnd = "/>";
        return this;
    }

    private String flow(String unlessNamed, String target) {
        return "<sequenceFlow id='%s' sourceRef='%s' targetRef='%s'%s"
                .formatted(flowId.isEmpty() ? unlessNamed : flowId, last, target, flowEnd);
    }

    private String newId(String prefix) {
        return prefix + "_" + ++made;
    }

    private static String extension(String content) {
        return "<extensionElements>" + content + "</extensionElements>";
    }

    private static String pairs(String format, String... namesAndValues) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            text.append(format.formatted(namesAndValues[i], escaped(namesAndValues[i + 1])));
        }
        return text.toString();
    }

    private static String escaped(String text) {
        return HtmlUtils.htmlEscape(text, "UTF-8");
    }
}

package io.quiesce.steps.templates;

import static org.camunda.bpm.model.bpmn.impl.BpmnModelConstants.CAMUNDA_NS;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.xml.instance.DomElement;

/** One value of a task or call, in the terms of a template's {@link Binding}. */
record Setting(Binding binding, String name, String value) {

    private static final List<String> CAMUNDA_ATTRIBUTES = List.of(
            "delegateExpression",
            "calledElementBinding",
            "asyncBefore",
            "formRef",
            "formRefBinding",
            "candidateGroups");

    /** Returns all that a template can write into the element, in the order of the file. */
    static List<Setting> of(Activity element) {
        List<Setting> settings = new ArrayList<>();
        settings.add(new Setting(Binding.ATTRIBUTE, "calledElement", element.getAttributeValue("calledElement")));
        CAMUNDA_ATTRIBUTES.forEach(name -> settings.add(
                new Setting(Binding.ATTRIBUTE, "camunda:" + name, element.getAttributeValueNs(CAMUNDA_NS, name))));
        settings.removeIf(setting -> Objects.isNull(setting.value()));
        if (element.getExtensionElements() != null) {
            collect(element.getExtensionElements().getDomElement(), settings);
        }
        return settings;
    }

    private static void collect(DomElement parent, List<Setting> settings) {
        for (DomElement xml : parent.getChildElements()) {
            String name = xml.getAttribute("name");
            switch (xml.getLocalName()) {
                case "inputOutput", "properties" -> collect(xml, settings);
                case "inputParameter" -> settings.add(new Setting(Binding.INPUT, name, xml.getTextContent()));
                case "outputParameter" -> settings.add(new Setting(Binding.OUTPUT, xml.getTextContent(), name));
                case "property" -> settings.add(new Setting(Binding.EXTENSION, name, orEmpty(xml, "value")));
                case "in" -> settings.add(inMapping(xml));
                case "out" ->
                    settings.add(new Setting(Binding.TAKEN_BACK, xml.getAttribute("source"), orEmpty(xml, "target")));
                default -> throw new AssertionError("no template of ours writes " + xml.getLocalName());
            }
        }
    }

    private static Setting inMapping(DomElement xml) {
        if (xml.hasAttribute("businessKey")) {
            return new Setting(Binding.BUSINESS_KEY, "", xml.getAttribute("businessKey"));
        }
        return xml.hasAttribute("source")
                ? new Setting(Binding.COPIED_IN, xml.getAttribute("target"), xml.getAttribute("source"))
                : new Setting(Binding.HANDED_OVER, xml.getAttribute("target"), orEmpty(xml, "sourceExpression"));
    }

    /** The model reads an empty attribute as null. */
    private static String orEmpty(DomElement xml, String attribute) {
        return Objects.requireNonNullElse(xml.getAttribute(attribute), "");
    }
}

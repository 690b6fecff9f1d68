package io.quiesce.runbooks;

import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.util.xml.Element;

/** Reads the Camunda extension properties of a diagram element, by name. */
final class ElementProperties {

    private ElementProperties() {}

    static Map<String, String> read(Element element) {
        Map<String, String> properties = new TreeMap<>();
        for (Element extensions : element.elements("extensionElements")) {
            for (Element list : extensions.elementsNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, "properties")) {
                for (Element property : list.elementsNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, "property")) {
                    properties.put(property.attribute("name"), property.attribute("value"));
                }
            }
        }
        return properties;
    }
}

package io.quiesce.steps.templates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.camunda.bpm.model.bpmn.impl.BpmnModelConstants.CAMUNDA_NS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.ExtensionElements;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputOutput;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOutputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Applies an element template and its field values to a diagram, as Camunda Modeler does. */
public final class ChosenTemplate {

    private final BaseElement element;

    private ChosenTemplate(BaseElement element) {
        this.element = element;
    }

    /**
     * Applies a template to the element.
     *
     * @param name the template's name, or the last part of its id
     * @param fields the typed values by label; other fields keep the template's defaults
     */
    public static void choose(String name, BaseElement element, Map<String, String> fields) {
        JsonNode template = PublishedTemplates.COMMITTED.find(name);
        Map<String, String> open = new TreeMap<>(fields);
        element.setAttributeValueNs(
                CAMUNDA_NS, "modelerTemplate", template.path("id").asText());
        element.setAttributeValueNs(
                CAMUNDA_NS, "modelerTemplateVersion", template.path("version").asText());
        for (JsonNode property : inOrder(template.path("properties"))) {
            String typed = open.remove(property.path("label").asText());
            String value = typed == null ? property.path("value").asText() : typed;
            assertThat(value.isEmpty() && property.at("/constraints/notEmpty").asBoolean())
                    .as("%s shows that '%s' must not be empty", element.getId(), property.path("label"))
                    .isFalse();
            if (!value.isEmpty()) {
                assertThat(value)
                        .as("what %s shows for '%s'", element.getId(), property.path("label"))
                        .containsPattern(
                                property.at("/constraints/pattern/value").asText());
            }
            new ChosenTemplate(element).write(property.path("binding"), value);
        }
        assertThat(open).as("fields that the template does not have").isEmpty();
    }

    /** The Modeler writes the output mappings of a call after its input mappings. */
    private static List<JsonNode> inOrder(JsonNode properties) {
        return StreamSupport.stream(properties.spliterator(), false)
                .sorted(Comparator.comparing(
                        property -> property.at("/binding/type").asText().equals("camunda:out")))
                .toList();
    }

    private void write(JsonNode binding, String value) {
        String name = binding.path("name").asText();
        switch (binding.path("type").asText()) {
            case "property" -> {
                if (name.startsWith("camunda:")) {
                    element.setAttributeValueNs(CAMUNDA_NS, name.substring("camunda:".length()), value);
                } else {
                    element.setAttributeValue(name, value);
                }
            }
            case "camunda:inputParameter" -> {
                CamundaInputParameter input =
                        addChild(extension(CamundaInputOutput.class), CamundaInputParameter.class);
                input.setCamundaName(name);
                input.setTextContent(value);
            }
            case "camunda:outputParameter" -> {
                CamundaOutputParameter output =
                        addChild(extension(CamundaInputOutput.class), CamundaOutputParameter.class);
                output.setCamundaName(value);
                output.setTextContent(binding.path("source").asText());
            }
            case "camunda:property" -> {
                CamundaProperty property = addChild(extension(CamundaProperties.class), CamundaProperty.class);
                property.setCamundaName(name);
                property.setCamundaValue(value);
            }
            case "camunda:in:businessKey" ->
                addChild(extensions(), CamundaIn.class).setCamundaBusinessKey(value);
            case "camunda:in" -> {
                CamundaIn in = addChild(extensions(), CamundaIn.class);
                assertThat(binding.path("expression").asBoolean()).isTrue();
                in.setCamundaSourceExpression(value);
                in.setCamundaTarget(binding.path("target").asText());
            }
            case "camunda:out" -> {
                CamundaOut out = addChild(extensions(), CamundaOut.class);
                out.setCamundaSource(binding.path("source").asText());
                out.setCamundaTarget(value);
            }
            default -> throw new AssertionError("no template of ours writes " + binding);
        }
    }

    private ExtensionElements extensions() {
        if (element.getExtensionElements() == null) {
            element.setExtensionElements(element.getModelInstance().newInstance(ExtensionElements.class));
        }
        return element.getExtensionElements();
    }

    private <T extends ModelElementInstance> T extension(Class<T> type) {
        return extensions().getChildElementsByType(type).stream()
                .findFirst()
                .orElseGet(() -> addChild(extensions(), type));
    }

    private static <T extends ModelElementInstance> T addChild(ModelElementInstance parent, Class<T> type) {
        T child = parent.getModelInstance().newInstance(type);
        parent.addChildElement(child);
        return child;
    }
}

package io.quiesce.runbooks.files;

import static org.assertj.core.api.Assertions.assertThat;

import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExtensionElements;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.junit.jupiter.api.Test;

class ExtensionPropertyTest {

    /** Camunda Modeler writes a name without a value. */
    @Test
    void aPropertyWithoutAValueDoesNotCountAsFilled() {
        EndEvent end = Bpmn.createProcess().startEvent().endEvent("End").done().getModelElementById("End");
        assertThat(ExtensionProperty.find(end, "nextName")).isEmpty();
        CamundaProperty property = end.getModelInstance().newInstance(CamundaProperty.class);
        property.setCamundaName("nextName");
        CamundaProperties properties = end.getModelInstance().newInstance(CamundaProperties.class);
        properties.addChildElement(property);
        end.setExtensionElements(end.getModelInstance().newInstance(ExtensionElements.class));
        end.getExtensionElements().addChildElement(properties);

        assertThat(ExtensionProperty.find(end, "nextName")).contains("");
        assertThat(ExtensionProperty.findNonBlank(end, "nextName")).isEmpty();
        property.setCamundaValue("Switch on again");
        assertThat(ExtensionProperty.findNonBlank(end, "nextName")).contains("Switch on again");
    }
}

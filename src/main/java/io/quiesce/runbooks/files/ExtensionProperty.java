package io.quiesce.runbooks.files;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;

/** Reads what an editor has written under <i>Extension properties</i> of an element. */
public final class ExtensionProperty {

    private ExtensionProperty() {}

    /** Returns the property's value; empty if the property is missing or the editor has left its value blank. */
    public static Optional<String> findNonBlank(BaseElement element, String name) {
        return find(element, name).filter(value -> !value.isBlank());
    }

    /** Returns the property's value, which may be an empty string; empty if the property is missing. */
    public static Optional<String> find(BaseElement element, String name) {
        return Stream.ofNullable(element.getExtensionElements())
                .flatMap(extensions -> extensions.getChildElementsByType(CamundaProperties.class).stream())
                .flatMap(list -> list.getCamundaProperties().stream())
                .filter(property -> name.equals(property.getCamundaName()))
                .map(property -> Objects.requireNonNullElse(property.getCamundaValue(), ""))
                .findFirst();
    }
}

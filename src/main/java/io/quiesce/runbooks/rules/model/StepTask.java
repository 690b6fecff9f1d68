package io.quiesce.runbooks.rules.model;

import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** A service task, with the diagram that holds it and the step that it runs. */
public record StepTask(Diagram diagram, ServiceTask task, StepDescription step) {

    public Violation violation(Rule rule, String problem, String remedy) {
        return diagram.violation(rule, task, problem, remedy);
    }

    /** Returns the text that the task gives to each input of its step, in the file's order. Leaves out blank ones. */
    Map<StepInput, String> filledInputs() {
        Map<StepInput, String> filled = new LinkedHashMap<>();
        Diagram.inputs(task).forEach((name, parameter) -> {
            Optional<String> text = text(parameter).filter(value -> !value.isBlank());
            if (text.isPresent()) {
                step.input(name).ifPresent(input -> filled.put(input, text.get()));
            }
        });
        return filled;
    }

    /** The text of a parameter; none if it is a script, a list or a map. */
    public static Optional<String> text(ModelElementInstance input) {
        return input.getDomElement().getChildElements().isEmpty()
                ? Optional.of(input.getTextContent())
                : Optional.empty();
    }
}

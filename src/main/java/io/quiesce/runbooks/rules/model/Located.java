package io.quiesce.runbooks.rules.model;

import org.camunda.bpm.model.bpmn.instance.BaseElement;

/** An element, with the diagram that holds it. */
public record Located<T extends BaseElement>(Diagram diagram, T element) {

    public Violation violation(Rule rule, String problem, String remedy) {
        return diagram.violation(rule, element, problem, remedy);
    }
}

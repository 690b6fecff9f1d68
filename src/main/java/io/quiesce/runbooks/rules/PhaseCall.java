package io.quiesce.runbooks.rules;

import org.camunda.bpm.model.bpmn.instance.CallActivity;

/** A call activity, with the diagram that holds it. */
record PhaseCall(Diagram diagram, CallActivity activity) {

    Breach breach(Rule rule, String problem, String remedy) {
        return diagram.breach(rule, activity, problem, remedy);
    }
}

package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.execution.catalogue.StepDescription;

/** The element template of a step: the bean and the transaction are fixed, each input is a field. */
record ElementTemplate(StepDescription step) {

    /** The only step that runs in the transaction that starts the run. */
    private static final String TAKE_LEASE = "takeLease";

    ObjectNode tree() {
        TemplateDraft draft = new TemplateDraft(
                        step.template(), step.version(), step.name(), description(), "bpmn:Task")
                .turnsInto("bpmn:ServiceTask")
                .fixed(Binding.ATTRIBUTE, "camunda:delegateExpression", "${" + step.bean() + "}");
        if (!step.bean().equals(TAKE_LEASE)) {
            draft.fixed(Binding.ATTRIBUTE, "camunda:asyncBefore", "true");
        }
        step.inputs().stream()
                .filter(input -> !input.variable())
                .forEach(input -> draft.field(Binding.INPUT, input.name(), input));
        return draft.tree();
    }

    private String description() {
        StringBuilder text = new StringBuilder(step.text());
        if (step.destructive()) {
            text.append(" It acts on hosts: Take lease has to come before it on every path.");
        }
        if (step.raisesStepFailed()) {
            text.append(" Raises StepFailed, which a boundary event has to catch.");
        }
        if (!step.sets().isEmpty()) {
            text.append(" Sets ")
                    .append(String.join(", ", step.sets().keySet()))
                    .append('.');
        }
        return text.append(" More in docs/steps.md.").toString();
    }
}

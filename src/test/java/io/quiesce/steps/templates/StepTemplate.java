package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.StepDescription;

/** The element template of a step: the bean and the transaction are fixed, each input is a field. */
record StepTemplate(StepDescription step, Category category) implements Template {

    /** The only step that runs in the transaction that starts the run. */
    private static final String TAKE_LEASE = "takeLease";

    @Override
    public String id() {
        return idOf(step);
    }

    @Override
    public String name() {
        return step.name();
    }

    @Override
    public ObjectNode tree() {
        TemplateDraft draft = new TemplateDraft(this, step.version(), description(), "bpmn:Task")
                .keywords(step.keywords())
                .turnsInto("bpmn:ServiceTask")
                .fixed(Binding.ATTRIBUTE, "camunda:delegateExpression", "${" + step.bean() + "}");
        if (!step.bean().equals(TAKE_LEASE)) {
            draft.fixed(Binding.ATTRIBUTE, "camunda:asyncBefore", "true");
        }

        step.inputs().stream()
                .filter(input -> !input.variable())
                .forEach(input -> draft.field(Binding.INPUT, input.name(), input));
        if (step.bean().equals(SharedSteps.RUN_CHECK)) {
            ChangeFields.OF_CHECK.forEach(field -> draft.field(Binding.EXTENSION, field.name(), field));
        }
        return draft.tree();
    }

    private String description() {
        StringBuilder text = new StringBuilder(step.text());
        if (step.destructive()) {
            text.append(" It changes hosts: Lock cluster must come before it on every path.");
        }
        if (step.raisesStepFailed()) {
            text.append(" Raises StepFailed, which a boundary event has to catch.");
        }
        if (!step.sets().isEmpty()) {
            text.append(" Sets ")
                    .append(String.join(", ", step.sets().keySet()))
                    .append('.');
        }
        return text.toString();
    }

    /** Returns the id of a step's element template. */
    static String idOf(StepDescription step) {
        return "io.quiesce.steps." + step.bean();
    }
}

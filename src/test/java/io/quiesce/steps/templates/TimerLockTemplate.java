package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.run.step.StepDescription;
import java.util.List;
import java.util.stream.Stream;

/**
 * <i>Lock cluster</i> with fields for what a start form would give. It is a template of its own, because a template
 * writes each of its inputs, and an input hides the start variable of the same name.
 */
record TimerLockTemplate(StepDescription step) implements Template {

    @Override
    public String id() {
        return StepTemplate.idOf(step) + "ForTimer";
    }

    @Override
    public String name() {
        return step.name() + " for a timer";
    }

    @Override
    public Category category() {
        return Category.SHARED;
    }

    @Override
    public ObjectNode tree() {
        String text = "The first task after a timer start event, which has no start form. It works like " + step.name()
                + ", with the values of its fields.";
        TemplateDraft draft = new TemplateDraft(this, 1, text, "bpmn:Task")
                .keywords(List.of("lease", "start", "schedule", "plan only"))
                .turnsInto("bpmn:ServiceTask")
                .fixed(Binding.ATTRIBUTE, "camunda:delegateExpression", "${" + step.bean() + "}");
        Stream.of("cluster", "reason", "node", "planOnly")
                .forEach(name ->
                        draft.field(Binding.INPUT, name, step.input(name).orElseThrow()));
        return draft.tree();
    }
}

package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepInput;
import java.util.List;

/**
 * The element template of a question to people.
 *
 * @param key the last part of its id
 * @param text describes the person's task and the elements that the editor must draw with the question
 * @param settings what the task holds; the groups, the answer's variable and the texts for people become fields
 *
 */
record QuestionTemplate(Category category, String key, int version, String name, String text, List<Setting> settings)
        implements Template {

    static final String PREFIX = "io.quiesce.questions.";
    static final String GROUPS = "camunda:candidateGroups";

    private static final String GROUP_LIST = "[A-Za-z0-9][A-Za-z0-9._-]*(,[A-Za-z0-9][A-Za-z0-9._-]*)*";

    @Override
    public String id() {
        return PREFIX + key;
    }

    List<String> choices() {
        return List.of(value(Binding.EXTENSION, "choices").split(","));
    }

    /** The variable that gateways read. */
    String answer() {
        return value(Binding.OUTPUT, "${decision}");
    }

    private String value(Binding binding, String setting) {
        return settings.stream()
                .filter(one -> one.binding() == binding && one.name().equals(setting))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Override
    public ObjectNode tree() {
        String description = "%s Answers: %s.".formatted(text, String.join(", ", choices()));
        TemplateDraft draft = new TemplateDraft(this, version, description, "bpmn:UserTask");

        settings.forEach(setting -> add(setting, draft));
        return draft.tree();
    }

    private void add(Setting setting, TemplateDraft draft) {
        Binding binding = setting.binding();
        String name = setting.name();
        if (name.equals(GROUPS) && !choices().contains("confirm")) {
            String message = "is not a list of groups such as operator,approver";
            draft.field(
                    binding,
                    name,
                    field(setting, "Answer", "Who may answer", "Groups, separated by commas.", GROUP_LIST, message));
        } else if (binding == Binding.OUTPUT) {
            String help = "A gateway reads it, such as ${%s == '%s'}."
                    .formatted(answer(), choices().get(0));
            draft.field(
                    binding,
                    name,
                    field(setting, "Answer", "Keep the answer as", help, PhaseTemplate.NAME, PhaseTemplate.NO_NAME));
        } else if (name.equals("question") && binding == Binding.INPUT) {
            String help = "One sentence that can be answered with yes or no. ${name} stands for a variable, such as an "
                    + "answer that an earlier step has kept.";
            draft.field(binding, name, text(setting, "Question", help));
        } else if (name.equals("question")) {
            draft.field(binding, name, text(setting, "What is to be confirmed?", "The second person reads this."));
        } else if (name.equals("cost")) {
            draft.field(binding, name, text(setting, "Risk", "What can be lost by the forced choice."));
        } else {
            draft.fixed(binding, name, setting.value());
        }
    }

    private static StepInput text(Setting setting, String label, String help) {
        return field(setting, "Question", label, help, "", "");
    }

    private static StepInput field(
            Setting setting, String group, String label, String help, String pattern, String message) {
        return new StepInput(
                setting.name(),
                label,
                help,
                InputKind.TEXT,
                group,
                true,
                false,
                pattern,
                message,
                setting.value(),
                List.of(),
                false);
    }
}

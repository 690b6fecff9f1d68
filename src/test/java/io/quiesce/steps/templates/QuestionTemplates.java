package io.quiesce.steps.templates;

import static io.quiesce.steps.templates.Category.INTERNALS;
import static io.quiesce.steps.templates.Category.OPEN_VSTORAGE;
import static io.quiesce.steps.templates.Category.SHARED;
import static io.quiesce.steps.templates.Category.VERITAS;

import java.util.List;
import org.camunda.bpm.model.bpmn.instance.Activity;

/** Lists the templates of questions. Each configures its task as the first shipped task that uses it. */
final class QuestionTemplates {

    private static final String AFTER_FAILURE = "Draw it after a boundary event that catches StepFailed.";

    static final List<QuestionTemplate> ALL = List.of(
            shared(
                    "approvePlan",
                    2,
                    "Approve plan",
                    "A person reads the plan and approves or rejects it. Draw the pre-flight checks before it."),
            shared(
                    "confirmForce",
                    2,
                    "Confirm force",
                    "A second person, an approver, confirms or refuses what the first wants to force. Draw it after "
                            + "each forceful answer."),
            shared(
                    "resolveFailure",
                    2,
                    "Resolve failure",
                    "A person sees the node, the command and its output, and says how to go on. " + AFTER_FAILURE),
            shared(
                    "resolveOrAbandon",
                    1,
                    "Resolve failure without skip",
                    "Use it instead of Resolve failure where later steps rely on the one that failed."),
            askPerson(),
            shipped(OPEN_VSTORAGE, "confirmForceBoot", 1, "Confirm forced boot of RabbitMQ"),
            shipped(OPEN_VSTORAGE, "confirmForceOff", 1, "Confirm forced power-off"),
            shipped(OPEN_VSTORAGE, "confirmPowerOn", 1, "Confirm power-on with a second copy"),
            shipped(OPEN_VSTORAGE, "decideAboutRabbitMq", 2, "Decide about RabbitMQ"),
            shipped(OPEN_VSTORAGE, "decideOnLongFlush", 2, "Decide on long flush"),
            shipped(OPEN_VSTORAGE, "decideOnRunningVirtualMachines", 2, "Decide on running virtual machines"),
            shipped(OPEN_VSTORAGE, "resolveFailedPowerOn", 1, "Resolve failed power-on"),
            shipped(OPEN_VSTORAGE, "resolveServices", 1, "Resolve services"),
            shipped(OPEN_VSTORAGE, "reviewDifferences", 1, "Review differences"),
            shipped(OPEN_VSTORAGE, "switchOnByHand", 2, "Switch on by hand"),
            shipped(VERITAS, "decideOnBusyMounts", 1, "Decide on busy mounts"),
            shipped(VERITAS, "decideOnClusterStart", 1, "Decide on cluster that does not form"),
            shipped(VERITAS, "decideOnLongRecovery", 1, "Decide on long recovery"),
            shipped(VERITAS, "decideOnOpenVolumes", 2, "Decide on open volumes"),
            shipped(VERITAS, "decideOnPuttingBack", 1, "Decide on putting back"),
            shipped(VERITAS, "decideOnSlowGroup", 1, "Decide on slow service group"),
            shipped(INTERNALS, "confirmGoingOn", 1, "Confirm skipping a failed poll or check"),
            shipped(INTERNALS, "decideOnLongWait", 2, "Decide on long wait"),
            shipped(INTERNALS, "resolveCommand", 1, "Resolve failed command"),
            shipped(INTERNALS, "resolveFailedCheck", 2, "Resolve failed check"),
            shipped(INTERNALS, "resolveFailedReboot", 2, "Resolve failed patch or reboot"),
            shipped(INTERNALS, "confirmKill", 1, "Confirm killing a patch"),
            shipped(INTERNALS, "resumeSeries", 1, "Resume series"),
            shipped(INTERNALS, "resolveFailedPoll", 3, "Resolve failed poll"));

    private QuestionTemplates() {}

    private static QuestionTemplate shared(String key, int version, String name, String text) {
        Activity task = ShippedDiagrams.using(QuestionTemplate.PREFIX + key);
        return new QuestionTemplate(SHARED, key, version, name, text, Setting.of(task));
    }

    private static QuestionTemplate shipped(Category category, String key, int version, String name) {
        Activity task = ShippedDiagrams.using(QuestionTemplate.PREFIX + key);
        return new QuestionTemplate(
                category, key, version, name, ShippedDiagrams.documentation(task), Setting.of(task));
    }

    private static QuestionTemplate askPerson() {
        List<Setting> settings = List.of(
                new Setting(Binding.ATTRIBUTE, "camunda:formRef", "ask-a-person"),
                new Setting(Binding.ATTRIBUTE, "camunda:formRefBinding", "deployment"),
                new Setting(Binding.ATTRIBUTE, QuestionTemplate.GROUPS, "operator,approver"),
                new Setting(Binding.INPUT, "decision", ""),
                new Setting(Binding.INPUT, "comment", ""),
                new Setting(Binding.INPUT, "cluster", "${execution.processBusinessKey}"),
                new Setting(Binding.INPUT, "question", ""),
                new Setting(Binding.OUTPUT, "${decision}", "personDecision"),
                new Setting(Binding.EXTENSION, "questionType", "custom"),
                new Setting(Binding.EXTENSION, "choices", "yes,no"));
        String text = "A person answers your Question with yes or no.";
        return new QuestionTemplate(SHARED, "askPerson", 2, "Ask a person", text, settings);
    }
}

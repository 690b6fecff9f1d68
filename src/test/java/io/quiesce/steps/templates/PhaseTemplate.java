package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.InputHelp;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;

/**
 * The element template for calling a phase that any runbook may use. The call passes the inputs that the phase's steps
 * read from their caller.
 *
 * @param process the id of the phase, and of its file
 * @param outcome the variable that gateways read
 * @param texts help texts by input name, which replace texts that only fit the step's own task
 * @param more further inputs, which the forms of the phase show
 */
record PhaseTemplate(
        String process,
        int version,
        String outcome,
        List<String> keywords,
        Map<String, String> texts,
        List<StepInput> more)
        implements Template {

    static final String PREFIX = "io.quiesce.phases.";
    static final String OUTCOME = "outcome";
    static final String NAME = "[A-Za-z][A-Za-z0-9_]{0,63}";
    static final String NO_NAME = "is not a name of letters, digits and '_' that begins with a letter";

    /** Any call may name its column on the page of a series. */
    static final StepInput STAGE = new StepInput(
            "stage",
            "Stage",
            "A short label, such as Drain. It becomes a column on the page of a series.",
            InputKind.TEXT,
            "Series",
            false,
            false,
            "",
            "",
            "",
            List.of(),
            false);

    private static final String WAITING = "Waiting";
    private static final String SERIES = "roll-nodes";
    private static final String SITE = "run-tiers";
    private static final String LIMIT = "drainLimit";

    static final List<PhaseTemplate> ALL = List.of(
            new PhaseTemplate(
                    "run-command",
                    5,
                    "commandOutcome",
                    List.of("ssh", "shell", "script", "read-only", "retry"),
                    Map.of(),
                    List.of()),
            onHosts("shut-down-hosts", 2, "hostsOutcome", "shutdown", "power off"),
            onHosts("switch-on-hosts", 2, "hostsOutcome", "power on", "boot", "BMC", "IPMI", "Redfish"),
            onHosts("download-patches", 1, "downloadOutcome", "patch", "update", "fetch", "mirror"),
            onHosts("reboot-nodes", 1, "rebootOutcome", "restart", "patch", "update", "kernel"),
            onHosts("stop-applications", 2, "applicationsOutcome", "halt", "service"),
            onHosts("start-applications", 2, "applicationsOutcome", "service"),
            new PhaseTemplate(
                    "wait-until",
                    4,
                    "waitOutcome",
                    List.of("poll", "drain", "timeout"),
                    Map.of(),
                    List.of(cost("Risk of continuing early", WAITING))),
            new PhaseTemplate(
                    SERIES,
                    1,
                    "seriesOutcome",
                    List.of("rolling", "series", "loop", "for each host", "one at a time"),
                    Map.of(),
                    List.of()),
            new PhaseTemplate(SITE, 1, "seriesOutcome", List.of("site", "tier", "series"), Map.of(), List.of()),
            new PhaseTemplate(
                    "run-check",
                    3,
                    "checkOutcome",
                    List.of("gate", "monitoring plugin", "health"),
                    Map.of(),
                    List.of(cost("Risk of skipping", "Outcome"))));

    private static StepInput cost(String label, String group) {
        return new StepInput(
                "cost",
                label,
                "People read this when the run asks them how to go on.",
                InputKind.TEXT,
                group,
                true,
                false,
                "",
                "",
                "What it costs depends on what follows.",
                List.of(),
                false);
    }

    private static PhaseTemplate onHosts(String process, int version, String outcome, String... keywords) {
        return new PhaseTemplate(
                process, version, outcome, List.of(keywords), Map.of("nodes", InputHelp.NODES), List.of());
    }

    static StepInput outcomeField(String variable, String text) {
        return new StepInput(
                OUTCOME,
                "Keep the outcome as",
                text,
                InputKind.TEXT,
                "Outcome",
                true,
                false,
                NAME,
                NO_NAME,
                variable,
                List.of(),
                false);
    }

    @Override
    public String id() {
        return PREFIX + process;
    }

    @Override
    public String name() {
        return phase().getName();
    }

    @Override
    public Category category() {
        return Category.SHARED;
    }

    String text() {
        return ShippedDiagrams.documentation(phase());
    }

    private Process phase() {
        return diagram().getModelElementById(process);
    }

    private BpmnModelInstance diagram() {
        return ShippedDiagrams.of(process);
    }

    @Override
    public ObjectNode tree() {
        String description = "%s Outcomes: %s.".formatted(text(), String.join(", ", outcomes()));
        TemplateDraft draft = new TemplateDraft(this, version, description, "bpmn:CallActivity")
                .keywords(keywords)
                .fixed(Binding.ATTRIBUTE, "calledElement", process)
                .fixed(Binding.ATTRIBUTE, "camunda:calledElementBinding", "deployment")
                .fixed(Binding.ATTRIBUTE, "camunda:asyncBefore", "true")
                .fixed(Binding.BUSINESS_KEY, "", "#{execution.processBusinessKey}")
                .field(
                        Binding.TAKEN_BACK,
                        OUTCOME,
                        outcomeField(outcome, "A gateway can read it, such as ${%s == 'done'}.".formatted(outcome)));
        if (process.equals(SERIES) || process.equals(SITE)) {
            // tells a rejected plan from an abandoned series
            draft.fixed(Binding.TAKEN_BACK, "planDecision", "planDecision");
        }
        for (StepInput input : inputs()) {
            if (input.name().equals(CallActivityInputs.KEEP_AS)) {
                draft.field(Binding.TAKEN_BACK, CallActivityInputs.ANSWER, input);
            } else {
                draft.field(Binding.HANDED_OVER, input.name(), input);
            }
        }
        draft.field(Binding.EXTENSION, STAGE.name(), STAGE);
        effects().forEach(field -> draft.field(Binding.EXTENSION, field.name(), field));
        return draft.tree();
    }

    private List<StepInput> effects() {
        return switch (process) {
            case "run-command" -> ChangeFields.OF_COMMAND;
            case "run-check" -> ChangeFields.OF_CHECK;
            case "wait-until" -> List.of(ChangeFields.CLEARS);
            default -> List.of();
        };
    }

    List<String> outcomes() {
        return diagram().getModelElementsByType(CamundaProperty.class).stream()
                .map(CamundaProperty::getCamundaValue)
                .filter(value -> value != null && value.startsWith("outcome="))
                .map(value -> value.substring("outcome=".length()))
                .distinct()
                .toList();
    }

    /** The engine refuses a call with an empty input mapping, so each value is required but those that Quiesce drops. */
    List<StepInput> inputs() {
        Map<String, StepInput> inputs = new LinkedHashMap<>();
        diagram().getModelElementsByType(ServiceTask.class).stream()
                .map(task -> task.getCamundaDelegateExpression().replaceAll("[${}]", ""))
                .flatMap(bean -> Templates.STEPS.find(bean).stream())
                .map(StepDescription::inputs)
                .flatMap(List::stream)
                .filter(StepInput::ofCall)
                .forEach(input -> inputs.putIfAbsent(input.name(), required(input)));
        more.forEach(input -> inputs.put(input.name(), input));
        if (Bpmn.convertToString(diagram()).contains("${" + LIMIT + "}")) {
            inputs.put(LIMIT, limit());
        }
        return List.copyOf(inputs.values());
    }

    private static StepInput limit() {
        StepInput ofStart = Templates.STEPS
                .find("takeLease")
                .flatMap(step -> step.input(LIMIT))
                .orElseThrow();
        return new StepInput(
                LIMIT,
                ofStart.label(),
                "After this time the run asks a person. ${drainLimit} is the limit that the run was started with.",
                ofStart.kind(),
                WAITING,
                true,
                false,
                ofStart.pattern(),
                ofStart.message(),
                "${" + LIMIT + "}",
                List.of(),
                false);
    }

    private StepInput required(StepInput input) {
        return new StepInput(
                input.name(),
                input.label(),
                texts.getOrDefault(input.name(), input.text()),
                input.kind(),
                input.group(),
                !CallActivityInputs.MAY_BE_EMPTY.contains(input.name())
                        && !input.name().equals(CallActivityInputs.KEEP_AS),
                false,
                input.pattern(),
                input.message(),
                input.defaultValue(),
                input.choices(),
                false);
    }
}

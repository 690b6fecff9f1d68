package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.execution.api.InputKind;
import io.quiesce.execution.catalogue.StepCatalogue;
import io.quiesce.execution.catalogue.StepDescription;
import io.quiesce.execution.catalogue.StepInput;
import java.nio.file.Path;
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
record PhaseTemplate(String process, int version, String outcome, Map<String, String> texts, List<StepInput> more) {

    static final String NAME = "[A-Za-z][A-Za-z0-9_]{0,63}";
    static final String NO_NAME = "is not a name of letters, digits and '_' that begins with a letter";

    private static final String WAITING = "Waiting";
    private static final String LIMIT = "drainLimit";

    private static final Map<String, String> HOSTS = Map.of(
            "nodes",
            "Which hosts are meant. all: every node of the cluster. node: the one that a person chose at the start. You can "
                    + "also write roles of the inventory and names, separated by commas.");

    static final List<PhaseTemplate> ALL = List.of(
            new PhaseTemplate("run-command", 2, "commandOutcome", Map.of(), List.of()),
            new PhaseTemplate("shut-down-hosts", 1, "hostsOutcome", HOSTS, List.of()),
            new PhaseTemplate("switch-on-hosts", 1, "hostsOutcome", HOSTS, List.of()),
            new PhaseTemplate("stop-applications", 1, "applicationsOutcome", HOSTS, List.of()),
            new PhaseTemplate("start-applications", 1, "applicationsOutcome", HOSTS, List.of()),
            new PhaseTemplate(
                    "wait-until",
                    2,
                    "waitOutcome",
                    Map.of(),
                    List.of(new StepInput(
                            "cost",
                            "What does it cost to go on too early?",
                            "People read this when the run asks them how to go on.",
                            InputKind.TEXT,
                            WAITING,
                            true,
                            false,
                            "",
                            "",
                            "What it costs depends on what follows.",
                            List.of(),
                            false))));

    ObjectNode tree(StepCatalogue catalogue) {
        BpmnModelInstance diagram =
                Bpmn.readModelFromFile(Path.of("processes", process + ".bpmn").toFile());
        Process phase = diagram.getModelElementById(process);
        TemplateDraft draft = new TemplateDraft(
                        "io.quiesce.phases." + process,
                        version,
                        phase.getName(),
                        "%s Outcomes: %s. More in processes/README.md."
                                .formatted(
                                        phase.getDocumentations()
                                                .iterator()
                                                .next()
                                                .getTextContent(),
                                        String.join(", ", outcomes(diagram))),
                        "bpmn:CallActivity")
                .fixed(Binding.ATTRIBUTE, "calledElement", process)
                .fixed(Binding.ATTRIBUTE, "camunda:calledElementBinding", "deployment")
                .fixed(Binding.ATTRIBUTE, "camunda:asyncBefore", "true")
                .fixed(Binding.BUSINESS_KEY, "", "#{execution.processBusinessKey}")
                .field(
                        Binding.TAKEN_BACK,
                        "outcome",
                        new StepInput(
                                "outcome",
                                "Keep the outcome as",
                                "A gateway can read it, such as ${%s == 'done'}.".formatted(outcome),
                                InputKind.TEXT,
                                "Outcome",
                                true,
                                false,
                                NAME,
                                NO_NAME,
                                outcome,
                                List.of(),
                                false));
        handedOver(diagram, catalogue).values().forEach(input -> draft.field(Binding.HANDED_OVER, input.name(), input));
        return draft.tree();
    }

    private static List<String> outcomes(BpmnModelInstance diagram) {
        return diagram.getModelElementsByType(CamundaProperty.class).stream()
                .map(CamundaProperty::getCamundaValue)
                .filter(value -> value.startsWith("outcome="))
                .map(value -> value.substring("outcome=".length()))
                .distinct()
                .toList();
    }

    /** The engine refuses a call with an empty input mapping, so each value is required. */
    private Map<String, StepInput> handedOver(BpmnModelInstance diagram, StepCatalogue catalogue) {
        Map<String, StepInput> inputs = new LinkedHashMap<>();
        diagram.getModelElementsByType(ServiceTask.class).stream()
                .map(task -> task.getCamundaDelegateExpression().replaceAll("[${}]", ""))
                .flatMap(bean -> catalogue.find(bean).stream())
                .map(StepDescription::inputs)
                .flatMap(List::stream)
                .filter(StepInput::ofCall)
                .forEach(input -> inputs.putIfAbsent(input.name(), required(input)));
        more.forEach(input -> inputs.put(input.name(), input));
        if (Bpmn.convertToString(diagram).contains("${" + LIMIT + "}")) {
            inputs.put(
                    LIMIT,
                    limit(catalogue
                            .find("takeLease")
                            .flatMap(step -> step.input(LIMIT))
                            .orElseThrow()));
        }
        return inputs;
    }

    private static StepInput limit(StepInput ofStart) {
        return new StepInput(
                LIMIT,
                ofStart.label(),
                "After this time the run asks a person, such as PT2H. ${drainLimit} is the limit that the run was started with.",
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
                true,
                false,
                input.pattern(),
                input.message(),
                input.defaultValue(),
                input.choices(),
                false);
    }
}

package io.quiesce.runbooks.rules.model;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepInput;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.files.FileText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.StartEvent;

/**
 * The conditions that a runbook's files place on its start.
 *
 * @param fields the variables that its start form submits
 * @param nodes the names and roles of nodes that are fixed in its diagrams
 * @param steps the bean names of its steps, with those of its phases
 * @param takesBatches whether its variable {@code node} may name several nodes
 */
public record StartConditions(Set<String> fields, List<FixedNodes> nodes, Set<String> steps, boolean takesBatches) {

    public StartConditions {
        fields = Set.copyOf(fields);
        nodes = List.copyOf(nodes);
        steps = Set.copyOf(steps);
    }

    /** A selection of nodes that is written in a diagram. */
    public record FixedNodes(String process, String step, String nodes) {}

    /** Reads the conditions from all files of the runbook's deployment. */
    public static StartConditions of(String runbook, Map<String, FileText> files, StepCatalogue steps) {
        Contents contents = Contents.of(files, steps);
        return Optional.ofNullable(contents.diagrams().get(runbook))
                .map(diagram -> new StartConditions(
                        fields(contents, diagram),
                        nodes(contents, diagram),
                        steps(contents, diagram),
                        takesBatches(diagram)))
                .orElseGet(() -> new StartConditions(Set.of(), List.of(), Set.of(), false));
    }

    private static boolean takesBatches(Diagram runbook) {
        return ExtensionProperty.find(runbook.process(), "batches").equals(Optional.of("true"));
    }

    private static Set<String> fields(Contents contents, Diagram runbook) {
        return runbook.childrenOf(runbook.process(), StartEvent.class)
                .flatMap(start -> Stream.ofNullable(start.getCamundaFormRef()))
                .flatMap(form -> contents.submittedBy(form).stream())
                .collect(Collectors.toSet());
    }

    private static Set<String> steps(Contents contents, Diagram runbook) {
        return contents.reachedFrom(runbook).stream()
                .flatMap(diagram -> contents.stepsOf(diagram).stream())
                .map(use -> use.step().bean())
                .collect(Collectors.toSet());
    }

    private static List<FixedNodes> nodes(Contents contents, Diagram runbook) {
        List<FixedNodes> nodes = new ArrayList<>();
        for (Diagram diagram : contents.reachedFrom(runbook)) {
            for (StepTask use : contents.stepsOf(diagram)) {
                Diagram.inputs(use.task()).forEach((name, parameter) -> {
                    Optional<InputKind> kind = use.step().input(name).map(StepInput::kind);
                    String text = parameter.getTextContent();
                    if (kind.equals(Optional.of(InputKind.NODES)) && !text.isBlank()) {
                        nodes.add(new FixedNodes(diagram.id(), use.task().getId(), text));
                    }
                });
            }
        }
        return nodes;
    }

    /** Returns a refusal if a step names a node that the cluster does not have. */
    public Optional<String> refusal(Cluster cluster) {
        for (FixedNodes fixed : nodes) {
            Optional<String> why = NodeSelector.unknownNodes(fixed.nodes(), cluster);
            if (why.isPresent()) {
                return Optional.of("The step '%s' in the diagram of '%s' is for other nodes. %s"
                        .formatted(fixed.step(), fixed.process(), why.get()));
            }
        }
        return Optional.empty();
    }
}

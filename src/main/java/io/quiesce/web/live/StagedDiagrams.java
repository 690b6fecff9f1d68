package io.quiesce.web.live;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.web.live.Stages.Kind;
import io.quiesce.web.live.Stages.Stage;
import io.quiesce.web.visitor.Visitor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.engine.repository.ProcessDefinitionQuery;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.springframework.stereotype.Component;

/** Reads the {@link Stages} from a deployed runbook and the phases that it calls. Thread-safe. */
@Component
final class StagedDiagrams {

    private static final Map<String, Kind> KINDS = Map.of("${patchHosts}", Kind.PATCH, "${rebootHosts}", Kind.REBOOT);

    private final RepositoryService repository;
    private final IdentityService identity;

    /** A definition never changes. */
    private final Map<String, Stages> byDefinition = new ConcurrentHashMap<>();

    StagedDiagrams(RepositoryService repository, IdentityService identity) {
        this.repository = repository;
        this.identity = identity;
    }

    /** Returns no stages if the definition was deleted. */
    Stages readStages(String definitionId) {
        return byDefinition.computeIfAbsent(
                definitionId,
                id -> Visitor.bypassingRights(identity, () -> {
                    Walk walk = new Walk();
                    first(definitions().processDefinitionId(id)).ifPresent(walk::process);
                    return new Stages(List.copyOf(walk.stages.values()), walk.labels, walk.names);
                }));
    }

    private ProcessDefinitionQuery definitions() {
        return repository.createProcessDefinitionQuery();
    }

    private static Optional<ProcessDefinition> first(ProcessDefinitionQuery query) {
        return query.listPage(0, 1).stream().findFirst();
    }

    /** Follows the flows breadth first, so that a stage comes after those that lead to it. */
    private final class Walk {

        private final Map<String, Stage> stages = new LinkedHashMap<>();
        private final Map<String, String> labels = new HashMap<>();
        private final Map<String, String> names = new HashMap<>();
        private final Set<String> walked = new HashSet<>();

        void process(ProcessDefinition definition) {
            if (!walked.add(definition.getId())) {
                return;
            }
            try (InputStream diagram = repository.getProcessModel(definition.getId())) {
                var model = DiagramText.read(FileText.of(diagram.readAllBytes()).text());
                model.getModelElementsByType(FlowNode.class).stream()
                        .filter(node -> node.getName() != null)
                        .forEach(node -> names.putIfAbsent(node.getId(), node.getName()));
                if (model.getModelElementById(definition.getKey()) instanceof Process process) {
                    scope(process, definition);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the diagram " + definition.getId() + " cannot be read", e);
            }
        }

        private void scope(ModelElementInstance scope, ProcessDefinition definition) {
            List<FlowNode> reached = new ArrayList<>(scope.getChildElementsByType(StartEvent.class));
            for (int next = 0; next < reached.size(); next++) {
                FlowNode node = reached.get(next);
                visit(node, definition);
                scope.getChildElementsByType(SequenceFlow.class).stream()
                        .filter(flow -> node.equals(flow.getSource()) && !reached.contains(flow.getTarget()))
                        .forEach(flow -> reached.add(flow.getTarget()));
            }
        }

        private void visit(FlowNode node, ProcessDefinition definition) {
            ExtensionProperty.findNonBlank(node, "stage").ifPresent(label -> {
                String step =
                        node instanceof ServiceTask task ? String.valueOf(task.getCamundaDelegateExpression()) : "";
                labels.put(node.getId(), label);
                stages.merge(
                        label,
                        new Stage(label, KINDS.getOrDefault(step, Kind.OTHER), node.getId()),
                        (known, further) -> known.kind() == further.kind()
                                ? known
                                : new Stage(label, Kind.OTHER, known.activity()));
            });
            if (node instanceof SubProcess) {
                scope(node, definition);
            } else if (node instanceof CallActivity call && call.getCalledElement() != null) {
                String key = call.getCalledElement();
                first(definitions().processDefinitionKey(key).deploymentId(definition.getDeploymentId()))
                        .or(() -> first(definitions().processDefinitionKey(key).latestVersion()))
                        .ifPresent(this::process);
            }
        }
    }
}

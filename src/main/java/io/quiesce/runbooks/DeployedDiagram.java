package io.quiesce.runbooks;

import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.DrawnAct;
import io.quiesce.work.StepCatalogue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Reads what the diagrams of a run do on hosts. A deployment never changes, so its files are read once. Thread-safe. */
@Component
public final class DeployedDiagram {

    private final ObjectProvider<RuntimeService> runtime;
    private final ObjectProvider<RepositoryService> repository;
    private final StepCatalogue steps;
    private final Map<String, Drawn> read = new ConcurrentHashMap<>();

    DeployedDiagram(
            ObjectProvider<RuntimeService> runtime, ObjectProvider<RepositoryService> repository, StepCatalogue steps) {
        this.runtime = runtime;
        this.repository = repository;
        this.steps = steps;
    }

    /**
     * A runbook as it was deployed.
     *
     * @param name its display name
     * @param acts its steps that act on hosts, in the order of the flows
     */
    public record Drawn(String name, List<DrawnAct> acts) {
        public Drawn {
            acts = List.copyOf(acts);
        }
    }

    /**
     * Returns the runbook of an active run.
     *
     * @throws IllegalStateException if there is no such run
     */
    public Drawn of(String rootId) {
        String definitionId =
                definitionOf(rootId).orElseThrow(() -> new IllegalStateException("there is no run " + rootId));
        return read.computeIfAbsent(definitionId, this::read);
    }

    /** Returns the id of a run's process definition; empty if the run is not active. */
    Optional<String> definitionOf(String rootId) {
        var query = runtime.getObject().createProcessInstanceQuery().processInstanceId(rootId);
        return Optional.ofNullable(query.singleResult()).map(ProcessInstance::getProcessDefinitionId);
    }

    /** Returns the files that were deployed with a process definition, by their names. */
    Map<String, FileText> filesOf(String definitionId) {
        RepositoryService deployed = repository.getObject();
        String deployment = deployed.getProcessDefinition(definitionId).getDeploymentId();
        Map<String, FileText> files = new TreeMap<>();
        deployed.getDeploymentResources(deployment)
                .forEach(file -> files.put(file.getName(), FileText.of(file.getBytes())));
        return files;
    }

    private Drawn read(String definitionId) {
        ProcessDefinition definition = repository.getObject().getProcessDefinition(definitionId);
        return new Drawn(
                definition.getName() == null ? definition.getKey() : definition.getName(),
                DrawnAct.of(definition.getKey(), filesOf(definitionId), steps));
    }
}

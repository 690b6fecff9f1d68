package io.quiesce.runbooks;

import io.quiesce.runbooks.rules.DrawnAct;
import io.quiesce.work.StepCatalogue;
import java.util.List;
import java.util.Map;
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
        ProcessInstance run = runtime.getObject()
                .createProcessInstanceQuery()
                .processInstanceId(rootId)
                .singleResult();
        if (run == null) {
            throw new IllegalStateException("there is no run " + rootId);
        }
        return read.computeIfAbsent(run.getProcessDefinitionId(), this::read);
    }

    private Drawn read(String definitionId) {
        ProcessDefinition definition = repository.getObject().getProcessDefinition(definitionId);
        return new Drawn(
                definition.getName() == null ? definition.getKey() : definition.getName(),
                DrawnAct.of(
                        definition.getKey(),
                        DeployedFiles.of(repository.getObject(), definition.getDeploymentId()),
                        steps));
    }
}

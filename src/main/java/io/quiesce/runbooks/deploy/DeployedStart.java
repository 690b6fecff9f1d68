package io.quiesce.runbooks.deploy;

import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook.Outline;
import io.quiesce.runbooks.rules.model.StartConditions;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.stereotype.Component;

/**
 * Reads the start conditions of a runbook from its deployed files. Caches them, because a deployment never changes.
 * Thread-safe; must be called within an engine command.
 */
@Component
public final class DeployedStart {

    private final StepCatalogue steps;
    private final Map<String, StartConditions> read = new ConcurrentHashMap<>();
    private final Map<String, Boolean> withPlan = new ConcurrentHashMap<>();

    DeployedStart(StepCatalogue steps) {
        this.steps = steps;
    }

    public StartConditions conditionsFor(ProcessDefinition runbook) {
        return read.computeIfAbsent(
                runbook.getId(), any -> StartConditions.of(runbook.getKey(), files(runbook.getDeploymentId()), steps));
    }

    /** Whether the runbook makes a plan and has a person approve it. */
    public boolean hasPlan(ProcessDefinition runbook) {
        return withPlan.computeIfAbsent(runbook.getId(), any -> {
            Outline outline = DrawnRunbook.of(runbook.getKey(), files(runbook.getDeploymentId()), Map.of(), steps)
                    .outline();
            return outline.hasPreflight() && outline.hasApproval();
        });
    }

    /** Reads without an authorization check. A person who may start a runbook needs no right to read its files. */
    private static Map<String, FileText> files(String deployment) {
        Map<String, FileText> files = new TreeMap<>();
        for (ResourceEntity resource :
                Context.getCommandContext().getResourceManager().findResourcesByDeploymentId(deployment)) {
            files.put(resource.getName(), FileText.of(resource.getBytes()));
        }
        return files;
    }
}

package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.deploy.ReleasedEdits.Origin;
import java.util.List;
import java.util.Objects;
import org.camunda.bpm.engine.repository.DeploymentWithDefinitions;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A deployment that the engine has parsed, but not yet written.
 *
 * @param person null if Quiesce deploys from a folder
 */
record NewDeployment(
        DeploymentWithDefinitions deployment,
        RunbookContent content,
        @Nullable String person) {

    /** Returns those of its versions that now wait for a release, because they replace a released edit. */
    List<Replacement> protect(ReleasedEdits released) {
        return Objects.requireNonNullElse(deployment.getDeployedProcessDefinitions(), List.<ProcessDefinition>of())
                .stream()
                .flatMap(version -> released.protect(version, content, origin(version)).stream())
                .toList();
    }

    /** A folder's deployment is named after its runbook. */
    private Origin origin(ProcessDefinition version) {
        if (person != null) {
            return Origin.EDITOR;
        }
        if (!version.getKey().equals(deployment.getName())) {
            return Origin.CALLER;
        }
        return DeploymentSource.SHIPPED.sourceName().equals(deployment.getSource()) ? Origin.UPGRADE : Origin.EDITOR;
    }
}

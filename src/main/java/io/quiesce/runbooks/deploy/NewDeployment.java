package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.deploy.ReleasedEdits.Origin;
import io.quiesce.runbooks.files.FileText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A deployment that the engine has parsed, but not yet written.
 *
 * @param person null if Quiesce deploys from a folder
 */
record NewDeployment(DeploymentEntity deployment, @Nullable String person) {

    /** Returns those of its versions that now wait for a release, because they replace a released edit. */
    List<Replacement> protect(ReleasedEdits released) {
        Map<String, FileText> files = new TreeMap<>();
        deployment.getResources().forEach((name, file) -> files.put(name, FileText.of(file.getBytes())));
        RunbookContent content = new RunbookContent(files);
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

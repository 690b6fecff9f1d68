package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.folder.FileSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.repository.CandidateDeployment;
import org.camunda.bpm.engine.repository.DeploymentHandler;
import org.camunda.bpm.engine.repository.Resource;

/**
 * Corrects the engine's duplicate filter, which Camunda Modeler always turns on. The engine compares only the files that
 * were sent. The same diagram must still be deployed again if it would get newer shipped files or inventory lists, or
 * if another version has replaced it.
 */
public final class UploadDuplicates implements DeploymentHandler {

    private final DeploymentHandler engine;
    private final VersionHistory history;
    private final StartForms startForms;

    /** The engine makes a handler for each upload, and asks it about each file. */
    private final Map<String, Boolean> upToDate = new HashMap<>();

    public UploadDuplicates(DeploymentHandler engine, VersionHistory history, StartForms startForms) {
        this.engine = engine;
        this.history = history;
        this.startForms = startForms;
    }

    @Override
    public boolean shouldDeployResource(Resource sent, Resource existing) {
        return engine.shouldDeployResource(sent, existing)
                || !upToDate.computeIfAbsent(existing.getDeploymentId(), this::isUpToDate);
    }

    private boolean isUpToDate(String deploymentId) {
        List<String> runbooks = new FileSet(history.findResources(deploymentId)).runbooks();
        return runbooks.stream()
                .allMatch(runbook -> history.findCurrent(runbook)
                        .filter(version -> version.deploymentId().equals(deploymentId))
                        .filter(version ->
                                history.findFiles(version).stream().noneMatch(file -> isStale(file, runbooks)))
                        .isPresent());
    }

    private boolean isStale(DeployedFile deployed, List<String> runbooks) {
        String text = deployed.file().text();
        return deployed.status() == DeployedFile.Status.OUTDATED
                || (deployed.file().kind() == FileKind.FORM
                        && !startForms.filled(text, runbooks).equals(text));
    }

    @Override
    public String determineDuplicateDeployment(CandidateDeployment candidate) {
        return engine.determineDuplicateDeployment(candidate);
    }

    @Override
    public Set<String> determineDeploymentsToResumeByProcessDefinitionKey(String[] keys) {
        return engine.determineDeploymentsToResumeByProcessDefinitionKey(keys);
    }

    @Override
    public Set<String> determineDeploymentsToResumeByDeploymentName(CandidateDeployment candidate) {
        return engine.determineDeploymentsToResumeByDeploymentName(candidate);
    }
}

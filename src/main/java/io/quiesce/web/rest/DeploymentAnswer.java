package io.quiesce.web.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.quiesce.runbooks.deploy.Replacement;
import io.quiesce.runbooks.release.Replacements;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.List;
import org.camunda.bpm.engine.rest.dto.repository.DeploymentWithDefinitionsDto;

/** Adds the field {@code warnings} to the engine's answer if a deployment replaces a released edit. */
final class DeploymentAnswer implements ContainerResponseFilter {

    public record WithWarnings(@JsonUnwrapped DeploymentWithDefinitionsDto deployment, List<Warning> warnings) {}

    /** @param release the path of the page on which an approver releases the version */
    public record Warning(String message, String runbook, List<String> removedSteps, String release) {

        static Warning of(Replacement replacement) {
            return new Warning(
                    replacement.sentence(),
                    replacement.runbook(),
                    replacement.replaced().removedSteps(),
                    "/releases/" + replacement.digest());
        }
    }

    private final Replacements replacements;

    DeploymentAnswer(Replacements replacements) {
        this.replacements = replacements;
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getEntity() instanceof DeploymentWithDefinitionsDto deployment
                && deployment.getDeployedProcessDefinitions() != null) {
            List<Warning> warnings = deployment.getDeployedProcessDefinitions().keySet().stream()
                    .flatMap(version -> replacements.find(version).stream())
                    .map(Warning::of)
                    .toList();
            if (!warnings.isEmpty()) {
                response.setEntity(new WithWarnings(deployment, warnings));
            }
        }
    }
}

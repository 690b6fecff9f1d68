package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.camunda.bpm.engine.impl.persistence.deploy.Deployer;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ResourceEntity;

/**
 * Prepares each file for the engine: UTF-8, a file extension that it knows, and no schema locations. The engine would
 * load those schemas, while all later deployments wait.
 *
 * <p>After a restart the engine reads its old deployments again. Some are older than this class, so their files are
 * converted too. The copies in the database stay unchanged.
 */
public final class EngineFiles implements Deployer {

    @Override
    public void deploy(DeploymentEntity deployment) {
        Set<String> names = new HashSet<>(deployment.getResources().keySet());
        deployment.getResources().values().forEach(resource -> {
            FileText content = FileText.of(resource.getBytes());
            FileKind kind = FileKind.of(resource.getName(), content.text());
            if (content.fault().isPresent()) {
                return;
            }
            if (kind == FileKind.FORM) {
                write(resource, content.text());
            } else if (kind == FileKind.DIAGRAM) {
                write(resource, DiagramText.forParser(content.text()));
            }
            if (deployment.isNew()) {
                resource.setName(kind.nameForEngine(resource.getName(), names));
                names.add(resource.getName());
            }
        });
    }

    private static void write(ResourceEntity resource, String text) {
        resource.setBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}

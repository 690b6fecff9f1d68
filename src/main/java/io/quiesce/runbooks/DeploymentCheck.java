package io.quiesce.runbooks;

import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.Breach;
import io.quiesce.runbooks.rules.DeploymentRules;
import io.quiesce.runbooks.rules.Rule;
import io.quiesce.runbooks.rules.Submission;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.camunda.bpm.engine.impl.persistence.deploy.Deployer;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.springframework.stereotype.Component;

/**
 * Checks every deployment against the rules, wherever it comes from. The engine calls this deployer first, within the
 * deployment's transaction, so a refusal leaves nothing behind.
 *
 * <p>After a restart the engine reads old deployments again, and the check lets them pass. A new rule must not stop a
 * run that is under way.
 */
@Component
final class DeploymentCheck implements Deployer {

    private static final Set<Rule> INCOMPLETE = Set.of(Rule.MISSING_PROCESS, Rule.MISSING_FORM);

    private final DeploymentRules rules;
    private final ShippedFiles shipped;

    DeploymentCheck(DeploymentRules rules, ShippedFiles shipped) {
        this.rules = rules;
        this.shipped = shipped;
    }

    /** Throws {@link DeploymentRefused} if a new deployment breaks a rule. */
    @Override
    public void deploy(DeploymentEntity deployment) {
        // the engine also calls this method when it reloads an old deployment
        if (!deployment.isNew()) {
            return;
        }
        Map<String, FileText> files = new TreeMap<>();
        deployment.getResources().forEach((name, resource) -> files.put(name, FileText.of(resource.getBytes())));
        List<Breach> breaches =
                new ArrayList<>(rules.breaches(new Submission(files, Optional.ofNullable(deployment.getTenantId()))));
        breaches.addAll(EngineFaults.in(deployment, files, breaches));
        if (!breaches.isEmpty()) {
            boolean incomplete = breaches.stream().map(Breach::rule).anyMatch(INCOMPLETE::contains);
            throw new DeploymentRefused(breaches, incomplete ? neededBeside(files) : List.of());
        }
    }

    /** Returns the shipped files that the deployment lacks and its runbooks need, directly or through calls. */
    private List<String> neededBeside(Map<String, FileText> files) {
        Map<String, FolderFileContent> given = new TreeMap<>();
        files.forEach((name, file) -> {
            if (FileKind.of(name, file.text()) != FileKind.OTHER) {
                given.put(name, new FolderFileContent.DecodedText(file.text(), ""));
            }
        });
        return shipped.completing(new FolderFiles(Path.of(""), given)).runbooks().stream()
                .flatMap(found -> found.runbook().resources().keySet().stream()
                        .filter(file -> !found.files().containsKey(file)))
                .distinct()
                .sorted()
                .toList();
    }
}

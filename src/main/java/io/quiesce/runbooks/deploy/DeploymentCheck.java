package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.LimitExceededException;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.SizeCheck;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.LocalSyntax;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.ScriptStack;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.refusals.DeploymentRefusedException;
import io.quiesce.runbooks.rules.DeploymentRules;
import io.quiesce.runbooks.rules.LimitRules;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.persistence.deploy.Deployer;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.camunda.bpm.engine.repository.ResourceTypes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks every deployment against the rules, wherever it comes from. The engine calls this deployer first, within the
 * deployment's transaction, so a refusal leaves nothing behind.
 *
 * <p>After a restart the engine reads old deployments again, and the check lets them pass. A new rule must not stop a
 * run that is under way.
 */
@Component
public final class DeploymentCheck implements Deployer {

    /** After these violations nothing reads the files again, so that the refusal comes quickly. */
    private static final Logger log = LoggerFactory.getLogger(DeploymentCheck.class);

    private static final Set<Rule> BEYOND_LIMITS = Set.of(Rule.LIMIT_EXCEEDED, Rule.TOO_MANY_PATHS);

    private static final SingletonSupplier<Set<String>> DIAGRAMS_IN_JAR = SingletonSupplier.of(
            () -> Set.copyOf(RunbookFiles.diagramsInJar().texts().values()));

    private final DeploymentRules rules;
    private final ShippedFiles shipped;

    public DeploymentCheck(DeploymentRules rules, ShippedFiles shipped) {
        this.rules = rules;
        this.shipped = shipped;
    }

    /**
     * Adds the shipped scripts that a new deployment lacks, and clears a blank tenant. Throws {@link
     * DeploymentRefusedException} if the deployment then breaks a rule.
     */
    @Override
    public void deploy(DeploymentEntity deployment) {
        // the engine also calls this method when it reloads an old deployment
        if (!deployment.isNew()) {
            return;
        }
        dropEmptyTenant(deployment);
        Map<String, FileText> files = withinLimits(deployment);
        addShippedScripts(deployment, files);
        refuse(violations(deployment, files));
    }

    /**
     * Like {@link #deploy}, for a new deployment that a person has sent. It also gets the shipped phases and forms that
     * it lacks. A deployment from a folder is not completed: there, a file is missing because the user's version of it
     * is unusable.
     *
     * @param ownFiles finds the edited and added files in the current version of a runbook
     */
    public void deployUpload(DeploymentEntity deployment, Function<String, List<RunbookFile>> ownFiles) {
        dropEmptyTenant(deployment);
        refuse(DiagramText.parsingOnce(() -> {
            Map<String, FileText> files = withinLimits(deployment);
            FileSet sent = new FileSet(files);
            Map<String, String> supplied = sent.completion(shipped.readAll());
            if (!supplied.isEmpty()) {
                supplied.forEach((name, text) -> add(deployment, name, text));
                files = withinLimits(deployment);
            }
            addShippedScripts(deployment, files);
            List<Violation> all = new ArrayList<>(
                    new DroppedEdits(sent, new FileSet(files), supplied.isEmpty()).violations(ownFiles));
            all.addAll(violations(deployment, files));
            return all;
        }));
        Map<String, String> texts = new TreeMap<>();
        deployment
                .getResources()
                .forEach((name, file) ->
                        texts.put(name, FileText.of(file.getBytes()).text()));
        LocalSyntax.errors(texts).forEach(error -> log.warn("{}: {}", error.what(), String.join(" ", error.why())));
    }

    private static void refuse(List<Violation> violations) {
        if (!violations.isEmpty()) {
            throw new DeploymentRefusedException(violations);
        }
    }

    /** Returns the violations for which the deployment of a runbook from a folder would be refused. Deploys nothing. */
    public List<Violation> violations(Runbook runbook) {
        DeploymentEntity deployment = new DeploymentEntity();
        deployment.setNew(true);
        runbook.resources().forEach((name, text) -> deployment.addResource(resource(name, text)));
        try {
            return violations(deployment, withinLimits(deployment));
        } catch (DeploymentRefusedException tooLarge) {
            return tooLarge.violations();
        }
    }

    private List<Violation> violations(DeploymentEntity deployment, Map<String, FileText> files) {
        Optional<String> tenant = Optional.ofNullable(deployment.getTenantId());
        if (ProvenRunbooks.includes(files)) {
            return rules.violationsOnThisServer(new Submission(files, tenant));
        }
        List<Violation> violations = new ArrayList<>(rules.violations(new Submission(files, tenant, unedited(files))));
        List<Violation> beyondLimits = violations.stream()
                .filter(violation -> BEYOND_LIMITS.contains(violation.rule()))
                .toList();
        if (!beyondLimits.isEmpty()) {
            return beyondLimits;
        }
        violations.addAll(EngineFaults.find(deployment, files, violations));
        return violations;
    }

    private static Set<String> unedited(Map<String, FileText> files) {
        return files.entrySet().stream()
                .filter(file ->
                        DIAGRAMS_IN_JAR.obtain().contains(file.getValue().text()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static ResourceEntity resource(String name, String text) {
        ResourceEntity resource = new ResourceEntity();
        resource.setName(name);
        resource.setBytes(text.getBytes(StandardCharsets.UTF_8));
        return resource;
    }

    /** A client may send the field for the tenant although it is empty. The engine would take that for a tenant. */
    private static void dropEmptyTenant(DeploymentEntity deployment) {
        if (deployment.getTenantId() != null && deployment.getTenantId().isBlank()) {
            deployment.setTenantId(null);
            deployment.getResources().values().forEach(resource -> resource.setTenantId(null));
        }
    }

    /** Decodes the files, unless they exceed a limit. */
    private static Map<String, FileText> withinLimits(DeploymentEntity deployment) {
        Map<String, ResourceEntity> resources = new TreeMap<>(deployment.getResources());
        Map<String, FileText> files = new TreeMap<>();
        SizeCheck size = SizeCheck.ofDeployment();
        try {
            resources.forEach(
                    (name, resource) -> size.addSize(name, FileKind.byName(name), resource.getBytes().length));
            resources.forEach((name, resource) -> files.put(name, FileText.of(resource.getBytes())));
            files.forEach((name, file) -> size.addContent(name, file.text()));
        } catch (LimitExceededException excess) {
            throw new DeploymentRefusedException(List.of(LimitRules.violation(excess)));
        }
        return files;
    }

    /** Copies the shipped scripts that an upload needs into it, so that its runs keep them through an upgrade. */
    private void addShippedScripts(DeploymentEntity deployment, Map<String, FileText> files) {
        List<String> diagrams = files.entrySet().stream()
                .filter(file -> FileKind.of(file.getKey(), file.getValue().text()) == FileKind.DIAGRAM)
                .map(file -> file.getValue().text())
                .toList();
        new ScriptFiles(files)
                .completion(
                        diagrams,
                        ScriptStack.scriptsFor(diagrams, shipped.readScripts().texts()))
                .forEach((name, text) -> {
                    add(deployment, name, text);
                    files.put(name, FileText.of(text));
                });
    }

    private static void add(DeploymentEntity deployment, String name, String text) {
        ResourceEntity resource = resource(name, text);
        resource.setDeploymentId(deployment.getId());
        resource.setType(ResourceTypes.REPOSITORY.getValue());
        resource.setCreateTime(deployment.getDeploymentTime());
        deployment.addResource(resource);
        // the engine has queued the submitted files before it calls its deployers
        Optional.ofNullable(Context.getCommandContext())
                .ifPresent(command -> command.getResourceManager().insertResource(resource));
    }

    /**
     * Finds the user's edited or added files that an upload would drop. A called runbook gets a new version too, so its
     * files count as well. Pure.
     *
     * @param completed the files that were sent, with those that Quiesce supplies
     * @param isWhole whether the upload had all its phases and forms. Only such an upload can retire a file; a single
     *     diagram that lacks a step may just be an old copy
     */
    private record DroppedEdits(FileSet sent, FileSet completed, boolean isWhole) {

        /** @param ownFiles finds the edited and added files in the current version of a runbook */
        List<Violation> violations(Function<String, List<RunbookFile>> ownFiles) {
            return completed.runbooks().stream()
                    .flatMap(runbook -> ownFiles.apply(runbook).stream()
                            .filter(file -> sent.find(file.kind(), file.id()).isEmpty())
                            .flatMap(file -> violation(runbook, file).stream()))
                    .toList();
        }

        private Optional<Violation> violation(String runbook, RunbookFile file) {
            if (completed
                    .find(file.kind(), file.id())
                    .filter(supplied -> RunbookContent.hasText(file, supplied.text()))
                    .isPresent()) {
                return Optional.empty();
            }
            boolean isUsed = completed.wouldUse(file);
            if (isWhole && !isUsed) {
                return Optional.empty();
            }
            String remedy = isUsed
                    ? "Add it under 'Include additional files'. The download at /runbooks/%s contains it."
                    : "Your diagram does not use it. To keep it, start from the download at /runbooks/%s."
                            + " To remove it, include every phase and form that the runbook still uses.";
            return Optional.of(new Violation(
                    file.path(),
                    Rule.EDITED_FILE_MISSING,
                    "The current version of '%s' has this edited file, but the request does not.".formatted(runbook),
                    remedy.formatted(runbook)));
        }
    }
}

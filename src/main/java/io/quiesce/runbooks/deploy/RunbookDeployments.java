package io.quiesce.runbooks.deploy;

import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.runbooks.deploy.DeploymentNeed.Active;
import io.quiesce.runbooks.deploy.DeploymentOutcome.RetryLater;
import io.quiesce.runbooks.deploy.DeploymentOutcome.Undeployable;
import io.quiesce.runbooks.deploy.DeploymentOutcome.UpToDate;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.refusals.DeploymentRefusedException;
import io.quiesce.runbooks.rules.model.DeploymentFault;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.ProcessEnginePersistenceException;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.Deployment;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.engine.repository.ProcessDefinitionQuery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Deploys runbooks from folders. Each runbook gets one deployment with its called processes and all forms, so a run
 * keeps the files that it started with. The same transaction stores the digests. They ensure that only one of several
 * engines deploys, and that an unchanged folder never overrides a newer version. Thread-safe.
 */
@Component
final class RunbookDeployments {

    private static final Logger log = LoggerFactory.getLogger(RunbookDeployments.class);

    private final RepositoryService repository;
    private final StartForms startForms;
    private final DeployedRunbooks deployed;
    private final VersionHistory history;
    private final ReleasedEdits released;
    private final TransactionTemplate transaction;

    RunbookDeployments(
            RepositoryService repository,
            StartForms startForms,
            DeployedRunbooks deployed,
            VersionHistory history,
            ReleasedEdits released,
            PlatformTransactionManager transactions) {
        this.repository = repository;
        this.startForms = startForms;
        this.deployed = deployed;
        this.history = history;
        this.released = released;
        this.transaction = new TransactionTemplate(transactions);
    }

    /**
     * Deploys a runbook if {@link DeploymentNeed} says that a deployment is due.
     *
     * @param files those of the runbook's files that are in this source's folder
     */
    DeploymentOutcome deploy(DeploymentSource source, Runbook runbook, Map<String, String> files) {
        return attempt(() -> deployIfDue(source, runbook, files));
    }

    /**
     * Deploys a shipped runbook that is also in the watched folder, unless the active version has another source. Then
     * only its digests are stored: it takes effect once it has left that folder and its shipped files change.
     */
    DeploymentOutcome deployUnlessOverridden(Runbook runbook) {
        return attempt(() -> {
            if (activeOrigin(DeploymentSource.SHIPPED, runbook.id()) != Active.ANOTHER) {
                return deployIfDue(DeploymentSource.SHIPPED, runbook, runbook.resources());
            }
            deployed.save(DeploymentSource.SHIPPED, runbook.id(), digests(runbook.resources(), filled(runbook)));
            return false;
        });
    }

    /** Returns the ids of the runbooks that people can start. */
    List<String> startableIds() {
        return deployed.startableIds();
    }

    /** @param deploying tells whether it has deployed anything */
    private DeploymentOutcome attempt(BooleanSupplier deploying) {
        try {
            return new UpToDate(Boolean.TRUE.equals(transaction.execute(status -> deploying.getAsBoolean())));
        } catch (DeploymentRefusedException refused) {
            return new Undeployable(DeploymentFault.groupByCause(refused.violations()).stream()
                    .map(DeploymentFault::sentence)
                    .toList());
        } catch (RuntimeException failed) {
            Optional<String> misfit = misfitMessage(failed);
            if (misfit.isPresent()) {
                return new Undeployable(List.of("The database cannot store it: " + misfit.get()));
            }
            if (isTransient(failed)) {
                return new RetryLater(failed);
            }
            if (failed instanceof ProcessEngineException) {
                return new Undeployable(List.of(String.valueOf(failed.getMessage())));
            }
            log.error("an internal error stopped the deployment of a runbook", failed);
            return new Undeployable(List.of("Internal error: %s. See the server log.".formatted(failed)));
        }
    }

    private static boolean isTransient(RuntimeException failed) {
        return failed instanceof OptimisticLockingException
                || failed instanceof ProcessEnginePersistenceException
                || failed instanceof DataAccessException
                || failed instanceof TransactionException
                || DatabaseTrouble.explain(failed).isPresent();
    }

    /** Returns the database's message if a value does not fit its column. A retry would fail the same way. */
    private static Optional<String> misfitMessage(Throwable failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql
                    && String.valueOf(sql.getSQLState()).startsWith("22")) {
                return Optional.of(
                        String.valueOf(sql.getMessage()).lines().findFirst().orElse(""));
            }
        }
        return Optional.empty();
    }

    private boolean deployIfDue(DeploymentSource source, Runbook runbook, Map<String, String> files) {
        Map<String, String> content = filled(runbook);
        Digests now = digests(files, content);
        Optional<Digests> before = deployed.findForUpdate(source, runbook.id());
        DeploymentNeed need = DeploymentNeed.of(source, now, before, activeOrigin(source, runbook.id()));
        if (need == DeploymentNeed.LEAVE) {
            return false;
        }
        if (source == DeploymentSource.SHIPPED && wouldUpgradeDropEdit(runbook)) {
            log.warn(
                    "The shipped runbook {} has changed, but the edited version stays in use. Review it at /runbooks/{}.",
                    runbook.id(),
                    runbook.id());
            return false;
        }
        if (before.isEmpty()) {
            deployed.insert(source, runbook.id(), now);
        } else {
            deployed.save(source, runbook.id(), now);
        }
        if (source == DeploymentSource.SHIPPED) {
            // if the same files return to the watched folder, they must take effect again
            deployed.forget(DeploymentSource.WATCHED, runbook.id());
        }
        createDeployment(source, runbook, content, need);
        return true;
    }

    /**
     * An upgrade never replaces an uploaded edit, nor one whose replacement still waits for its release. An edit in the
     * folders beside the application does.
     */
    private boolean wouldUpgradeDropEdit(Runbook shipped) {
        if (history.findCurrent(shipped.id())
                .filter(DeployedVersion::isUpload)
                .filter(current ->
                        !history.findOwnFiles(shipped.id()).isEmpty() || released.isWaiting(current.definitionId()))
                .isEmpty()) {
            return false;
        }
        Map<String, FileText> files = new TreeMap<>();
        shipped.resources().forEach((name, text) -> files.put(name, FileText.of(text)));
        return new RunbookContent(files).edited().isEmpty();
    }

    private void createDeployment(
            DeploymentSource source, Runbook runbook, Map<String, String> content, DeploymentNeed need) {
        Map<String, Deployment> hidden = foreignVersions(source, runbook);
        DeploymentBuilder deployment =
                repository.createDeployment().name(runbook.id()).source(source.sourceName());
        if (need == DeploymentNeed.DEPLOY_UNLESS_SAME) {
            deployment.enableDuplicateFiltering(false);
        }
        content.forEach(deployment::addString);
        deployment.deploy();
        hidden.forEach(this::restoreVersion);
        log.debug("runbook {} is deployed", runbook.id());
    }

    private static Digests digests(Map<String, String> files, Map<String, String> content) {
        return new Digests(Digests.digestFiles(files), Digests.digestFiles(content));
    }

    /** Fills the inventory's lists into the forms early, so that change detection sees the files as deployed. */
    private Map<String, String> filled(Runbook runbook) {
        Map<String, String> filled = new TreeMap<>(runbook.resources());
        filled.replaceAll((name, text) ->
                FileKind.byName(name) == FileKind.FORM ? startForms.filled(text, List.of(runbook.id())) : text);
        return filled;
    }

    private Active activeOrigin(DeploymentSource source, String runbook) {
        return activeDeployment(runbook)
                .map(deployment ->
                        source.sourceName().equals(deployment.getSource()) ? Active.THIS_DOOR : Active.ANOTHER)
                .orElse(Active.NONE);
    }

    /** The deployment of the version that people would start. */
    private Optional<Deployment> activeDeployment(String runbook) {
        return deployed.deploymentOfLatestVersion(runbook)
                .map(id -> repository.createDeploymentQuery().deploymentId(id).singleResult());
    }

    /**
     * Returns the called runbooks whose active version has another source. Deploying this runbook would hide those
     * versions. Leaves out versions that were deployed together with an earlier version of this runbook.
     */
    private Map<String, Deployment> foreignVersions(DeploymentSource source, Runbook runbook) {
        Map<String, Deployment> others = new TreeMap<>();
        List<String> startable = startableIds();
        for (String called : runbook.processes()) {
            if (!called.equals(runbook.id()) && startable.contains(called)) {
                activeDeployment(called)
                        .filter(deployment -> !source.sourceName().equals(deployment.getSource()))
                        .filter(deployment -> !holds(deployment, runbook.id()))
                        .ifPresent(deployment -> others.put(called, deployment));
            }
        }
        return others;
    }

    private boolean holds(Deployment deployment, String process) {
        ProcessDefinitionQuery versions =
                repository.createProcessDefinitionQuery().processDefinitionKey(process);
        return versions.deploymentId(deployment.getId()).count() > 0;
    }

    private void restoreVersion(String runbook, Deployment before) {
        if (activeDeployment(runbook).map(Deployment::getId).equals(Optional.of(before.getId()))) {
            return;
        }
        try {
            repository
                    .createDeployment()
                    .name(before.getName())
                    .source(before.getSource())
                    .addDeploymentResources(before.getId())
                    .deploy();
        } catch (DeploymentRefusedException refused) {
            throw new ProcessEngineException(
                    "It would replace the version of '%s' from the deployment '%s', which breaks the current rules and"
                                    .formatted(runbook, before.getName())
                            + " cannot be restored. Fix and redeploy that one first. "
                            + refused.getMessage(),
                    refused);
        }
    }
}

package io.quiesce.runbooks.release;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.release.ReleaseState.SignatureKind;
import io.quiesce.runbooks.release.RunbookVersions.Standing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.EntityTypes;
import org.camunda.bpm.engine.history.UserOperationLogEntry;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Lists the edited runbooks that are in use, and releases them. Thread-safe. */
@Component
public final class EditedRunbooks {

    /**
     * An edit of a runbook, or a return from one, identified by the digest of its release. Several versions may share it.
     *
     * @param definitionId the newest version in use that has this content
     * @param clusters those that it could run on, and that need a second person
     */
    public record Edit(
            String digest, String definitionId, String runbook, String name, int version, List<String> clusters) {}

    private final RunbookVersions versions;
    private final ReleaseRows rows;
    private final Inventory inventory;
    private final ClusterRules rules;
    private final SamePerson same;
    private final AuditLog audit;
    private final TransactionTemplate transaction;

    EditedRunbooks(
            RunbookVersions versions,
            ReleaseRows rows,
            Inventory inventory,
            ClusterRules rules,
            SamePerson same,
            AuditLog audit,
            TransactionTemplate transaction) {
        this.versions = versions;
        this.rows = rows;
        this.inventory = inventory;
        this.rules = rules;
        this.same = same;
        this.audit = audit;
        this.transaction = transaction;
    }

    /** Returns the edits among the newest versions, followed by those of active runs. */
    public List<Edit> all() {
        Map<String, Edit> edits = new LinkedHashMap<>();
        Stream.concat(newest(), versionsOfActiveRuns())
                .filter(version -> versions.standing(version.getId()) != Standing.SHIPPED)
                .map(this::edit)
                .forEach(edit -> edits.putIfAbsent(edit.digest(), edit));
        return List.copyOf(edits.values());
    }

    /** Returns the ids of all deployed runbooks, edited or not. */
    public List<String> runbookIds() {
        return newest().map(ProcessDefinition::getKey).toList();
    }

    /** Returns the edits that some cluster refuses until they are released. */
    public List<Edit> waiting() {
        return rules.findCombined().secondPerson()
                ? all().stream()
                        .filter(edit -> !edit.clusters().isEmpty())
                        .filter(edit -> versions.standing(edit.definitionId()) == Standing.UNRELEASED)
                        .toList()
                : List.of();
    }

    /** The engine's operation log names who has deployed. It has no entry for a deployment from a folder. */
    public ReleaseState state(Edit edit) {
        List<String> editors = versions.newestFirst(edit.runbook()).stream()
                .filter(version -> versions.releaseDigest(version.getId()).equals(edit.digest()))
                .flatMap(version -> versions
                        .read(engine -> engine.getHistoryService()
                                .createUserOperationLogQuery()
                                .deploymentId(version.getDeploymentId())
                                .entityType(EntityTypes.DEPLOYMENT)
                                .operationType(UserOperationLogEntry.OPERATION_TYPE_CREATE)
                                .list())
                        .stream())
                .map(UserOperationLogEntry::getUserId)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return new ReleaseState(
                editors, editors.stream().filter(this::isPerson).toList(), rows.findSignatures(edit.digest()));
    }

    /** @return why the release is refused; empty if it was recorded */
    public Optional<String> release(Edit edit, Respondent person, String comment) {
        ReleaseState state = state(edit);
        Optional<String> refusal = state.refusal(person.name(), person.groups(), same);
        if (refusal.isEmpty()) {
            Optional<String> other = state.other(person.name(), same);
            String text = "Released version %d of '%s'%s"
                    .formatted(edit.version(), edit.name(), other.isPresent() ? "" : ", as the first of two people");
            transaction.executeWithoutResult(status -> {
                rows.add(
                        edit.digest(),
                        other.isPresent() ? SignatureKind.FINAL : SignatureKind.FIRST,
                        person.name(),
                        comment);
                audit.record(AuditEvent.of(AuditKind.RUNBOOK_RELEASED, person.name(), text)
                        .withSecondPerson(other.orElse(""))
                        .withRunbook(edit.runbook())
                        .withComment(comment)
                        .with("digest", edit.digest()));
            });
        }
        return refusal;
    }

    /** A deleted login may have been a service account. */
    private boolean isPerson(String login) {
        return versions.read(engine ->
                engine.getIdentityService().createUserQuery().userId(login).count() > 0
                        && !ServiceAccounts.isServiceAccount(Respondent.named(login, engine.getIdentityService())
                                .groups()));
    }

    private Stream<ProcessDefinition> newest() {
        return versions
                .read(engine -> engine.getRepositoryService()
                        .createProcessDefinitionQuery()
                        .withoutTenantId()
                        .latestVersion()
                        .orderByProcessDefinitionKey()
                        .asc()
                        .list())
                .stream()
                .filter(this::isRunbook);
    }

    /** The engine lists a status runbook or a check as not startable, like a phase. */
    boolean isRunbook(ProcessDefinition version) {
        return version.isStartableInTasklist()
                || inventory.clusters().stream()
                        .anyMatch(cluster -> cluster.stack().isStatusRunbook(version.getKey())
                                || cluster.stack().isCheckRunbook(version.getKey()));
    }

    private Stream<ProcessDefinition> versionsOfActiveRuns() {
        return versions
                .read(engine -> engine.getRuntimeService()
                        .createProcessInstanceQuery()
                        .rootProcessInstances()
                        .list())
                .stream()
                .map(ProcessInstance::getProcessDefinitionId)
                .distinct()
                .map(versions::definition);
    }

    private Edit edit(ProcessDefinition version) {
        String runbook = version.getKey();
        return new Edit(
                versions.releaseDigest(version.getId()),
                version.getId(),
                runbook,
                Objects.requireNonNullElse(version.getName(), runbook),
                version.getVersion(),
                findGuardedClusters(runbook));
    }

    /** Returns the clusters and sites that a runbook could run on, and that need a second person. */
    List<String> findGuardedClusters(String runbook) {
        return inventory.clustersAndSites().stream()
                .filter(cluster -> cluster.stack().takesRunbook(runbook))
                .map(Cluster::name)
                .filter(cluster -> rules.find(cluster).secondPerson())
                .toList();
    }
}

package io.quiesce.runbooks.release;

import io.quiesce.core.basics.Notifier;
import io.quiesce.core.facts.Finding;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.rules.DeploymentRules;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks stored versions against today's rules, each once. Those in use are checked when the server starts, so that
 * people learn of a refusal before they need the runbook. Thread-safe.
 */
@Component
public final class StoredRunbooks {

    private static final Logger log = LoggerFactory.getLogger(StoredRunbooks.class);

    /** These depend on the inventory, and each start checks them for its own cluster. */
    private static final Set<Rule> OF_INVENTORY = Set.of(Rule.UNKNOWN_RUNBOOK, Rule.UNKNOWN_NODES);

    private final DeploymentRules rules;
    private final RunbookVersions versions;
    private final EditedRunbooks edited;
    private final Notifier notifier;
    private final TransactionTemplate transaction;

    /** By the id of the definition, which never changes. */
    private final Map<String, Optional<StoredFaults>> checked = new ConcurrentHashMap<>();

    StoredRunbooks(
            DeploymentRules rules,
            RunbookVersions versions,
            EditedRunbooks edited,
            Notifier notifier,
            TransactionTemplate transaction) {
        this.rules = rules;
        this.versions = versions;
        this.edited = edited;
        this.notifier = notifier;
        this.transaction = transaction;
    }

    /** Returns empty if the version passes. */
    public Optional<StoredFaults> findFaults(String definitionId) {
        return checked.computeIfAbsent(definitionId, id -> DiagramText.parsingOnce(() -> check(id)));
    }

    /** Returns the faults of the checked versions that a start would take, sorted by runbook. */
    public List<StoredFaults> findInUse() {
        return checked.values().stream()
                .flatMap(Optional::stream)
                .filter(faults -> versionsInUse(faults.runbook()).anyMatch(faults.definitionId()::equals))
                .sorted(Comparator.comparing(StoredFaults::runbook).thenComparing(StoredFaults::version))
                .toList();
    }

    /** Each version is notified once, however often the server starts. */
    @EventListener(ApplicationReadyEvent.class)
    public void checkAll() {
        edited.runbookIds().stream().flatMap(this::versionsInUse).forEach(this::findFaults);
        for (StoredFaults faults : findInUse()) {
            log.warn("{}\n{}", faults.headline(), String.join("\n", faults.faults()));
            if (faults.isRefused()) {
                notifyOf(faults);
            }
        }
    }

    private void notifyOf(StoredFaults faults) {
        try {
            transaction.executeWithoutResult(status -> notifier.notifyOnce(
                    DigestUtils.sha256Hex("refused " + faults.definitionId()),
                    List.of("editor", "operator", "administrator"),
                    "The runbook %s cannot be started".formatted(faults.runbook()),
                    Finding.abridged(faults.text()),
                    "runbooks/" + faults.runbook()));
        } catch (DuplicateKeyException anotherEngineWasFaster) {
            log.debug("another engine notifies of {}", faults.definitionId());
        }
    }

    /** Returns the newest version, and the released one that a cluster with a second person takes instead. */
    private Stream<String> versionsInUse(String runbook) {
        return Stream.concat(
                versions.newestFirst(runbook).stream().limit(1).map(ProcessDefinition::getId),
                edited.findGuardedClusters(runbook).stream()
                        .limit(1)
                        .flatMap(cluster -> versions.releasedFor(cluster, runbook).stream()));
    }

    private Optional<StoredFaults> check(String definitionId) {
        RunbookContent content = versions.files(definitionId);
        if (content.edited().isEmpty()) {
            return Optional.empty();
        }
        ProcessDefinition version = versions.definition(definitionId);
        // a deployment may hold other runbooks too
        Set<String> used = new FileSet(content.files())
                .usedBy(version.getKey()).stream().map(RunbookFile::resource).collect(Collectors.toSet());
        List<Violation> violations = rules.violations(new Submission(content.files(), Optional.empty())).stream()
                .filter(violation -> used.contains(violation.file()) && !OF_INVENTORY.contains(violation.rule()))
                .toList();
        return violations.isEmpty()
                ? Optional.empty()
                : Optional.of(new StoredFaults(definitionId, version.getKey(), version.getVersion(), violations));
    }
}

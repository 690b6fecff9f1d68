package io.quiesce.runbooks.release;

import io.quiesce.core.api.Release.ReplacedEdit;
import io.quiesce.core.basics.Notifier;
import io.quiesce.core.facts.Canonical;
import io.quiesce.record.transcript.Origin;
import io.quiesce.runbooks.deploy.ReleasedEdits;
import io.quiesce.runbooks.deploy.Replacement;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.release.ReplacementRows.Row;
import io.quiesce.runbooks.release.RunbookVersions.Standing;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.stereotype.Component;

/**
 * A release vouches for a content, so shipped or once released content could be deployed over any edit. This class makes
 * such a version wait for a release of its own. Thread-safe.
 */
@Component
public final class Replacements implements ReleasedEdits {

    private final RunbookVersions versions;
    private final EditedRunbooks edited;
    private final ReplacementRows rows;
    private final Notifier notifier;

    Replacements(RunbookVersions versions, EditedRunbooks edited, ReplacementRows rows, Notifier notifier) {
        this.versions = versions;
        this.edited = edited;
        this.rows = rows;
        this.notifier = notifier;
    }

    @Override
    public Optional<Replacement> protect(ProcessDefinition version, RunbookContent content, Origin origin) {
        String runbook = version.getKey();
        if (!edited.isRunbook(version) || edited.findGuardedClusters(runbook).isEmpty()) {
            return Optional.empty();
        }
        Optional<String> replaced = findReleasedEdit(runbook)
                .filter(edit -> !VersionComparison.useSameFiles(runbook, versions.files(edit), content));
        if (replaced.isEmpty()) {
            return Optional.empty();
        }
        Row row = new Row(version.getId(), replaced.get(), digest(runbook, content, replaced.get()));
        // Quiesce also restores versions that a caller has hidden, under whatever source their editor claimed
        if (origin == Origin.UPGRADE && !rows.hasDigest(row.digest())) {
            return Optional.empty();
        }
        rows.add(row);
        if (origin == Origin.CALLER) {
            return Optional.empty();
        }
        Replacement replacement = describe(row, version, content);
        notifier.notifyOnce(
                row.digest(),
                List.of(ReleaseState.APPROVER),
                "A new version of %s needs a release".formatted(runbook),
                replacement.sentence(),
                "releases/" + row.digest());
        return Optional.of(replacement);
    }

    @Override
    public boolean isWaiting(String definitionId) {
        return rows.find(definitionId).isPresent()
                && versions.standing(definitionId) == Standing.UNRELEASED
                && !edited.findGuardedClusters(versions.definition(definitionId).getKey())
                        .isEmpty();
    }

    /** Returns what a deployed version has replaced, whether it was released since or not. */
    public Optional<Replacement> find(String definitionId) {
        return rows.find(definitionId)
                .map(row -> describe(row, versions.definition(definitionId), versions.files(definitionId)));
    }

    /** Returns the files of the released edit that a version has replaced. */
    public Optional<RunbookContent> findReplacedFiles(String definitionId) {
        return rows.find(definitionId).map(row -> versions.files(row.replacedId()));
    }

    /** Returns the id of the newest version that counts, if that is an edit. Unreleased versions hide nothing. */
    private Optional<String> findReleasedEdit(String runbook) {
        return versions.newestFirst(runbook).stream()
                .map(ProcessDefinition::getId)
                .filter(id -> versions.standing(id) != Standing.UNRELEASED)
                .findFirst()
                .filter(id -> !versions.isShipped(id));
    }

    /** New content is released by its own digest. For known content, a release covers only this one return to it. */
    private String digest(String runbook, RunbookContent content, String replacedId) {
        String digest = content.digest(runbook);
        return versions.standing(runbook, content) == Standing.UNRELEASED
                ? digest
                : new Canonical("replacement").add(digest).add(replacedId).sha256();
    }

    private Replacement describe(Row row, ProcessDefinition version, RunbookContent content) {
        int number = versions.definition(row.replacedId()).getVersion();
        ReplacedEdit replaced =
                VersionComparison.compare(version.getKey(), number, versions.files(row.replacedId()), content);
        return new Replacement(version.getKey(), version.getVersion(), row.digest(), replaced);
    }
}

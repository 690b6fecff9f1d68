package io.quiesce.web.pages;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.deploy.DeployedFile;
import io.quiesce.runbooks.deploy.DeployedVersion;
import io.quiesce.runbooks.deploy.VersionHistory;
import io.quiesce.runbooks.release.EditedRunbooks;
import io.quiesce.runbooks.release.EditedRunbooks.Edit;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Gathers what the pages show about runbooks. Thread-safe. */
@Component
record RunbookViews(VersionHistory history, RunbookVersions versions, EditedRunbooks edited) {

    /** Returns the current version of each runbook, sorted by name. */
    List<VersionView> findCurrent() {
        return describe(edited.runbookIds().stream()
                .flatMap(runbook -> history.findCurrent(runbook).stream())
                .sorted(Comparator.comparing(DeployedVersion::name, String.CASE_INSENSITIVE_ORDER))
                .toList());
    }

    /** @param number empty for the current version */
    DeployedVersion requireVersion(String runbook, String number) {
        DeployedVersion current =
                history.findCurrent(runbook).orElseThrow(() -> RequestRefused.unknown("runbook", runbook));
        if (number.isEmpty()) {
            return current;
        }
        if (!number.matches("[1-9]\\d{0,8}")) {
            throw RequestRefused.unexpected("version", number, "a number from 1 to " + current.number());
        }
        int wanted = Integer.parseInt(number);
        return history.findUpTo(runbook, wanted, 1).stream()
                .filter(version -> version.number() == wanted)
                .findFirst()
                .orElseThrow(() -> RequestRefused.unknown("version of " + runbook + " with the number", number));
    }

    /** Returns a version with up to {@code reach} newer ones and at least as many older ones, the newest first. */
    List<VersionView> findAround(DeployedVersion version, int reach) {
        return describe(history.findUpTo(version.runbook(), version.number() + reach, 2 * reach + 1));
    }

    /** Returns a line for each kind of change in each edited diagram. What an upgrade has changed is not an edit. */
    List<String> differences(VersionView view) {
        Set<String> own = view.files().stream()
                .filter(DeployedFile::isOwn)
                .map(each -> each.file().id())
                .collect(Collectors.toSet());
        return own.isEmpty()
                ? List.of()
                : versions.drawn(view.version().definitionId()).differences().stream()
                        .filter(difference -> own.contains(difference.process()))
                        .flatMap(DiagramDifference::sentences)
                        .toList();
    }

    private List<VersionView> describe(List<DeployedVersion> found) {
        Map<String, Edit> edits = edited.all().stream().collect(Collectors.toMap(Edit::digest, edit -> edit));
        return found.stream()
                .map(version -> new VersionView(
                        version,
                        history.findFiles(version),
                        versions.standing(version.definitionId()),
                        edits.get(versions.releaseDigest(version.definitionId()))))
                .toList();
    }
}

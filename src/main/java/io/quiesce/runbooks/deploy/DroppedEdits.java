package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the user's edited or added files that an upload would drop. A called runbook gets a new version too, so its
 * files count as well. Pure.
 *
 * @param completed the files that were sent, with those that Quiesce supplies
 * @param isWhole whether the upload had all its phases and forms. Only such an upload can retire a file; a single
 *     diagram that lacks a step may just be an old copy
 */
record DroppedEdits(FileSet sent, FileSet completed, boolean isWhole) {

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

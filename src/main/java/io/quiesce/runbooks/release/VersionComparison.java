package io.quiesce.runbooks.release;

import io.quiesce.core.api.Release.ReplacedEdit;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds what a new version of a runbook takes away from the one that it replaces. Pure. */
final class VersionComparison {

    private VersionComparison() {}

    /** Ignores the other files of the two deployments, such as those of a runbook that calls this one. */
    static boolean useSameFiles(String runbook, RunbookContent one, RunbookContent other) {
        return usedDigest(runbook, one).equals(usedDigest(runbook, other));
    }

    private static String usedDigest(String runbook, RunbookContent content) {
        Map<String, FileText> used = new HashMap<>();
        new FileSet(content.files())
                .usedBy(runbook)
                .forEach(file -> used.put(
                        file.kind() == FileKind.OTHER ? file.id() : file.resource(), FileText.of(file.text())));
        return new RunbookContent(used).digest(runbook);
    }

    static ReplacedEdit compare(String runbook, int replacedVersion, RunbookContent replaced, RunbookContent next) {
        FileSet now = new FileSet(next.files());
        List<String> removed = new ArrayList<>();
        List<String> differences = new ArrayList<>();
        for (RunbookFile before : new FileSet(replaced.files()).usedBy(runbook)) {
            Optional<String> after = now.find(before.kind(), before.id()).map(RunbookFile::text);
            if (after.isEmpty()) {
                differences.add("Removed file: " + before.path());
            } else if (!RunbookContent.hasText(before, after.get())) {
                if (before.kind() == FileKind.DIAGRAM) {
                    DiagramDifference.between(before.id(), before.text(), after.get())
                            .ifPresent(difference -> {
                                removed.addAll(difference.removed());
                                difference.sentences().forEach(differences::add);
                            });
                } else {
                    differences.add("Changed file: " + before.path());
                }
            }
        }
        return new ReplacedEdit(replacedVersion, List.copyOf(removed), List.copyOf(differences));
    }
}

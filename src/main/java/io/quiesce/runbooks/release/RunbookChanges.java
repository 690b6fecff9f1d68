package io.quiesce.runbooks.release;

import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.rules.drawn.StepChanges;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * All that a version of a runbook does differently from earlier files, for the person who releases it.
 *
 * @param files the scripts and forms that it uses, and that are new or changed
 */
public record RunbookChanges(StepChanges steps, List<FileDiff> files) {

    /** A copy under an id of its own is compared with its original, unless the earlier files have that id too. */
    public static RunbookChanges between(String runbook, FileSet before, FileSet after) {
        String original = before.runbooks().stream()
                .filter(id -> Originals.isOriginalOrCopy(runbook, id))
                .max(Comparator.comparing(String::length))
                .orElse(runbook);
        StepChanges steps = StepChanges.between(original, id -> diagram(before, id), runbook, id -> diagram(after, id));
        WorkBudget budget = WorkBudget.forDeployment();
        List<FileDiff> files = new ArrayList<>();
        // a huge file comes last, so that it does not use up the budget of the others
        after.usedBy(runbook).stream()
                .filter(file -> file.kind() != FileKind.DIAGRAM)
                .sorted(Comparator.comparing(file -> file.text().length()))
                .forEach(file -> {
                    Optional<RunbookFile> earlier = before.find(file.kind(), file.id());
                    if (earlier.isEmpty() || !RunbookContent.hasText(earlier.get(), file.text())) {
                        files.add(FileDiff.between(earlier, file, budget));
                    }
                });
        return new RunbookChanges(steps, List.copyOf(files));
    }

    private static Optional<String> diagram(FileSet files, String process) {
        return files.find(FileKind.DIAGRAM, process).map(RunbookFile::text);
    }

    public boolean isEmpty() {
        return steps.dropped().isEmpty() && steps.changed().isEmpty() && files.isEmpty();
    }
}

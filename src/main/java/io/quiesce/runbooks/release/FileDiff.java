package io.quiesce.runbooks.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.Patch;
import io.quiesce.core.basics.Json;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.forms.FormLists;
import io.quiesce.runbooks.rules.model.WorkBudget;
import io.quiesce.runbooks.rules.model.WorkBudget.BudgetExhaustedException;
import java.util.List;
import java.util.Optional;

/**
 * How a script or form differs from its earlier version.
 *
 * @param lines a unified diff without its header; empty if only line ends differ, or if it was too much to compare
 */
public record FileDiff(String path, boolean added, boolean tooLarge, List<String> lines) {

    private static final int CONTEXT_LINES = 3;
    private static final int HEADER_LINES = 2;

    static FileDiff between(Optional<RunbookFile> before, RunbookFile after, WorkBudget budget) {
        List<String> earlier = before.map(FileDiff::linesOf).orElse(List.of());
        try {
            Patch<String> patch = DiffUtils.diff(earlier, linesOf(after), new Spending(budget));
            List<String> lines = UnifiedDiffUtils.generateUnifiedDiff("", "", earlier, patch, CONTEXT_LINES).stream()
                    .skip(HEADER_LINES)
                    .toList();
            return new FileDiff(after.path(), before.isEmpty(), false, lines);
        } catch (BudgetExhaustedException tooLarge) {
            return new FileDiff(after.path(), before.isEmpty(), true, List.of());
        }
    }

    /** A deployment fills lists into a form and reformats it. A carriage return within a line stays, to be shown. */
    private static List<String> linesOf(RunbookFile file) {
        String text = file.kind() == FileKind.FORM
                ? Json.parse(FormLists.fillIn(file.text(), List.of()))
                        .map(JsonNode::toPrettyString)
                        .orElse(file.text())
                : file.text();
        return List.of(text.split("\r?\n"));
    }

    /** For each line that differs, the algorithm may go through all lines of both files. */
    private record Spending(WorkBudget budget) implements DiffAlgorithmListener {

        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int differences, int allLines) {
            budget.spend(allLines);
        }

        @Override
        public void diffEnd() {}
    }
}

package io.quiesce.web.control;

import io.quiesce.core.api.Release.DrawnCommand;
import io.quiesce.core.api.Release.EditedFile;
import io.quiesce.core.api.Release.ReleaseContent;
import io.quiesce.core.api.Release.ReplacedEdit;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Describes a runbook for the person who releases it. Pure. */
final class ReleaseContents {

    private ReleaseContents() {}

    static ReleaseContent describe(DrawnRunbook runbook, RunbookContent content, @Nullable ReplacedEdit replaced) {
        return new ReleaseContent(
                runbook.outline().hasApproval(),
                runbook.differences().stream()
                        .flatMap(DiagramDifference::sentences)
                        .toList(),
                runbook.outline().actions().stream()
                        .map(action ->
                                new DrawnCommand(action.name(), action.step().name(), inputs(action)))
                        .toList(),
                content.edited().stream()
                        .map(name -> new EditedFile(
                                name,
                                Objects.requireNonNull(content.files().get(name))
                                        .text()
                                        .replace("\r\n", "\n")))
                        .toList(),
                replaced);
    }

    private static List<String> inputs(DrawnAction action) {
        return new TreeMap<>(action.inputs())
                .entrySet().stream()
                        .map(input -> input.getKey() + " = " + input.getValue())
                        .toList();
    }
}

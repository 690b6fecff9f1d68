package io.quiesce.web.releasing;

import io.quiesce.core.api.Release.DrawnCommand;
import io.quiesce.core.api.Release.EditedFile;
import io.quiesce.core.api.Release.ReleaseContent;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes a runbook for the person who releases it. Pure. */
public final class ReleaseContents {

    private ReleaseContents() {}

    static ReleaseContent describe(DrawnRunbook runbook, RunbookContent content) {
        return new ReleaseContent(
                runbook.outline().hasApproval(),
                runbook.differences().stream()
                        .flatMap(ReleaseContents::sentences)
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
                        .toList());
    }

    private static List<String> inputs(DrawnAction action) {
        return new TreeMap<>(action.inputs())
                .entrySet().stream()
                        .map(input -> input.getKey() + " = " + input.getValue())
                        .toList();
    }

    public static Stream<String> sentences(DiagramDifference difference) {
        return Stream.of(
                        Map.entry("Removed from", difference.removed()),
                        Map.entry("Changed in", difference.changed()),
                        Map.entry("Added to", difference.added()),
                        Map.entry("Changed connections in", difference.rerouted()))
                .filter(part -> !part.getValue().isEmpty())
                .map(part ->
                        "%s %s: %s".formatted(part.getKey(), difference.process(), String.join(", ", part.getValue())));
    }
}

package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Bundles a custom runbook with the shipped phases, forms and scripts that it uses, as the watched folder does. */
public final class WholeRunbook {

    private WholeRunbook() {}

    /** @param diagram holds the process of this id */
    public static Map<String, String> of(String id, String diagram) {
        Map<String, String> diagrams =
                new TreeMap<>(RunbookFiles.in(Path.of("processes"), "processes", FileKind.DIAGRAM)
                        .texts());
        diagrams.put(id + ".bpmn", diagram);
        return Runbook.among(
                        diagrams,
                        RunbookFiles.in(Path.of("forms"), "forms", FileKind.FORM)
                                .texts(),
                        RunbookFiles.scriptsIn(Path.of("processes")).texts())
                .stream()
                .filter(runbook -> runbook.id().equals(id))
                .findFirst()
                .orElseThrow()
                .resources();
    }
}

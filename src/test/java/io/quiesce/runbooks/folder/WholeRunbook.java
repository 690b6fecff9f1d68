package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Bundles a custom runbook with the shipped phases, forms and scripts that it uses, as the watched folder does. */
public final class WholeRunbook {

    private WholeRunbook() {}

    /** @param diagram holds the process of this id */
    public static Map<String, String> of(String id, String diagram) {
        return of(id, Map.of(id + ".bpmn", diagram), Map.of(), Map.of());
    }

    /** @param scripts the files of one stack from scripts */
    public static Map<String, String> ofStack(String id, Map<String, String> scripts) {
        ScriptStack stack = ScriptStack.among(scripts, List.of()).get(0);
        return of(id, stack.diagrams(), stack.forms(), scripts);
    }

    private static Map<String, String> with(Map<String, String> shipped, Map<String, String> own) {
        Map<String, String> all = new TreeMap<>(shipped);
        all.putAll(own);
        return all;
    }

    private static Map<String, String> of(
            String id, Map<String, String> diagrams, Map<String, String> forms, Map<String, String> scripts) {
        return Runbook.among(
                        with(
                                RunbookFiles.in(Path.of("processes"), "processes", FileKind.DIAGRAM)
                                        .texts(),
                                diagrams),
                        with(
                                RunbookFiles.in(Path.of("forms"), "forms", FileKind.FORM)
                                        .texts(),
                                forms),
                        with(RunbookFiles.scriptsIn(Path.of("processes")).texts(), scripts))
                .stream()
                .filter(runbook -> runbook.id().equals(id))
                .findFirst()
                .orElseThrow()
                .resources();
    }
}

package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.rules.model.Diagram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Bundles a custom runbook with the shipped phases, forms and scripts that it uses, as the watched folder does. */
public final class WholeRunbook {

    static final Map<String, String> DIAGRAMS = RunbookFiles.read(Path.of("processes"), "processes", FileKind.DIAGRAM)
            .texts();
    static final Map<String, String> FORMS =
            RunbookFiles.read(Path.of("forms"), "forms", FileKind.FORM).texts();
    static final Map<String, String> SCRIPTS =
            RunbookFiles.scriptsIn(Path.of("processes")).texts();

    private static final Pattern CALLED = Pattern.compile("calledElement=['\"]([\\w-]+)");

    private WholeRunbook() {}

    /** @param diagram holds the process of this id */
    public static Map<String, String> of(String id, String diagram) {
        return of(id, Map.of(id + ".bpmn", diagram), Map.of(), Map.of());
    }

    /** @param diagrams by file name; each replaces the shipped diagram of that name */
    public static Map<String, String> of(String id, Map<String, String> diagrams) {
        return of(id, diagrams, Map.of(), Map.of());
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

    /** Parses only the shipped phases that these diagrams call. All of them would take longer than most tests. */
    static Map<String, String> of(
            String id, Map<String, String> diagrams, Map<String, String> forms, Map<String, String> scripts) {
        Map<String, String> used = with(DIAGRAMS, diagrams);
        used.keySet()
                .retainAll(Diagram.reachable(
                        List.copyOf(diagrams.keySet()),
                        file -> CALLED.matcher(used.getOrDefault(file, ""))
                                .results()
                                .map(call -> call.group(1) + ".bpmn")
                                .toList()));
        return Runbook.among(used, with(FORMS, forms), with(SCRIPTS, scripts)).stream()
                .filter(runbook -> runbook.id().equals(id))
                .findFirst()
                .orElseThrow()
                .resources();
    }
}

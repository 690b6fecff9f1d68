package io.quiesce.runbooks.deploy;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Canonical;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.forms.FormLists;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a deployment, for comparing versions by content. The comparison ignores the lists of clusters and nodes
 * that are filled into forms. It also ignores the file names of diagrams and forms, which are found by their ids.
 */
public record RunbookContent(Map<String, FileText> files) {

    public RunbookContent {
        files = Map.copyOf(files);
    }

    /** The shipped files, loaded lazily. Only the jar counts: a folder that overrides it holds an editor's changes. */
    private static final class InJar {

        static final Map<String, String> SCRIPTS =
                ShippedFiles.inJar().readScripts().texts();

        static final Set<String> DIAGRAMS_AND_FORMS = Stream.of(RunbookFiles.diagramsInJar(), RunbookFiles.formsInJar())
                .flatMap(files -> files.texts().entrySet().stream())
                .map(file -> digest(file.getKey(), file.getValue()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The SHA-256 of one runbook with these files. Releases are stored under it, so it must never change. */
    public String digest(String runbook) {
        List<String> digests = files.entrySet().stream()
                .map(file -> digest(file.getKey(), file.getValue().text()))
                .sorted()
                .toList();
        return new Canonical(runbook).list("files", digests).sha256();
    }

    /** Returns the sorted names of the files that are not in the jar as they are. */
    public List<String> edited() {
        ScriptFiles scripts = new ScriptFiles(files);
        Map<String, Boolean> isShippedScript = new HashMap<>();
        InJar.SCRIPTS.forEach((name, text) -> scripts.fileOf(name)
                .ifPresent(file -> isShippedScript.merge(
                        file, Objects.equals(FileText.of(text), files.get(file)), Boolean::logicalAnd)));
        return files.entrySet().stream()
                .filter(file -> !isShippedScript.getOrDefault(file.getKey(), false))
                .filter(file -> !InJar.DIAGRAMS_AND_FORMS.contains(
                        digest(file.getKey(), file.getValue().text())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Whether the jar has this file as it is. */
    static boolean isInJar(RunbookFile file) {
        return file.kind() == FileKind.OTHER
                ? file.text().equals(InJar.SCRIPTS.get(file.id()))
                : InJar.DIAGRAMS_AND_FORMS.contains(digest(file.path(), file.text()));
    }

    /** Whether a file has this text, apart from what a deployment changes in it. */
    public static boolean hasText(RunbookFile file, String text) {
        return digest(file.path(), file.text()).equals(digest(file.path(), text));
    }

    private static String digest(String name, String text) {
        Canonical content = switch (FileKind.of(name, text)) {
            case DIAGRAM -> new Canonical("diagram").add(DiagramText.forParser(text));
            case FORM -> new Canonical("form").add(withoutLists(text));
            case OTHER -> new Canonical("file").add(name).add(text);
        };
        return content.sha256();
    }

    /** Normalizes the JSON of every form, because filling in lists changes its formatting. */
    private static String withoutLists(String form) {
        return Json.parse(FormLists.fillIn(form, List.of())).map(Json::write).orElse(form);
    }
}

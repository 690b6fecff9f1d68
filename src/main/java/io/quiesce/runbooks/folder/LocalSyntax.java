package io.quiesce.runbooks.folder;

import io.quiesce.core.command.ScriptSyntax;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.ScriptFiles;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Finds syntax errors in users' scripts with the interpreters of this machine. Those of a host may differ, so what it
 * finds stops no deployment.
 */
public final class LocalSyntax {

    private LocalSyntax() {}

    /** @param files the files of one or more runbooks, by their names in a deployment */
    public static List<FolderRefusal> errors(Map<String, String> files) {
        ScriptFiles scripts = ScriptFiles.of(files);
        Map<String, String> shipped = RunbookFiles.scriptsInJar();
        List<String> diagrams = files.entrySet().stream()
                .filter(file -> FileKind.of(file.getKey(), file.getValue()) == FileKind.DIAGRAM)
                .map(Map.Entry::getValue)
                .toList();
        List<ScriptSyntax.Source> sources = diagrams.stream()
                .flatMap(scripts::runBy)
                .filter(name -> !name.endsWith("/" + ScriptStack.DESCRIPTION))
                .distinct()
                .flatMap(name -> scripts.calledBy(name).stream())
                .flatMap(ScriptSyntax::sourcesOf)
                .filter(source -> !source.text().equals(shipped.get(source.name())))
                .map(ScriptSyntax.Source::forThisMachine)
                .distinct()
                .toList();
        return (sources.isEmpty() ? Map.<String, String>of() : parse(sources))
                .entrySet().stream()
                        .map(error -> new FolderRefusal(
                                "The script %s has a syntax error".formatted(error.getKey()),
                                List.of(error.getValue() + ".", "A host that finds it too blocks the plan.")))
                        .toList();
    }

    private static Map<String, String> parse(List<ScriptSyntax.Source> sources) {
        try {
            Process shell = new ProcessBuilder("sh", "-c", ScriptSyntax.LINE)
                    .directory(new File("/"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (OutputStream input = shell.getOutputStream()) {
                input.write(ScriptSyntax.command(sources).input().getBytes(StandardCharsets.UTF_8));
            }
            return ScriptSyntax.errors(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("sh cannot be run, to check the syntax of scripts", e);
        }
    }
}

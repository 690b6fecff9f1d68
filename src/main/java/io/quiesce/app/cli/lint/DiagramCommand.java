package io.quiesce.app.cli.lint;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.inventory.Names;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.FolderFiles;
import io.quiesce.runbooks.folder.ModelerTemplates;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.ShippedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Saves a shipped or generated diagram, and the Modeler's templates. Never overwrites a file. */
@Command(
        name = "diagram",
        description = "Save the diagram of a runbook into a folder of runbooks, to edit it in Camunda Modeler.")
public final class DiagramCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(index = "0", paramLabel = "RUNBOOK", description = "Its id, such as patroni-reboot-host.")
    private String runbook = "";

    @Parameters(index = "1", paramLabel = "FOLDER", description = "The folder of quiesce.runbooks, with your stacks.")
    private Path folder = Path.of("");

    record Saved(String file) {}

    DiagramCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (!Files.isDirectory(folder)) {
            throw CliException.usage(
                    "%s is not a folder. Name the folder that contains your runbooks.".formatted(folder));
        }
        String name = runbook + ".bpmn";
        try {
            FolderFiles files = FolderFiles.readAll(folder);
            if (files.contents().containsKey(name) || files.contents().containsKey("processes/" + name)) {
                throw CliException.fault("%s already contains %s. It was not replaced.".formatted(folder, name));
            }
            Path file = Files.writeString(folder.resolve(name), diagram(name, files), StandardOpenOption.CREATE_NEW);
            console.line("Saved ", file, ". Once it is deployed, it replaces the diagram with the same id.");
            saveTemplates();
            console.document(new Saved(file.toString()));
            return Exit.OK;
        } catch (IOException failed) {
            throw CliException.fault("The diagram cannot be saved in %s: %s".formatted(folder, failed));
        }
    }

    /** Writes all templates or none, because the Modeler reports duplicates in a mix of two releases. */
    private void saveTemplates() throws IOException {
        Path target = folder.resolve(ModelerTemplates.FOLDER);
        Map<Path, String> missing = new TreeMap<>();
        for (Map.Entry<String, String> template : ModelerTemplates.read().entrySet()) {
            Path file = folder.resolve(template.getKey());
            if (Files.notExists(file)) {
                missing.put(file, template.getValue());
            } else if (!FileText.of(Files.readAllBytes(file)).text().equals(template.getValue())) {
                console.line(
                        "Kept the templates in ",
                        target,
                        ", which differ from this release's. Remove them to get the current ones next time.");
                return;
            }
        }
        Files.createDirectories(target);
        for (Map.Entry<Path, String> file : missing.entrySet()) {
            Files.writeString(file.getKey(), file.getValue(), StandardOpenOption.CREATE_NEW);
        }
        console.line("The templates for Camunda Modeler are in ", target, ".");
    }

    private String diagram(String name, FolderFiles files) {
        Map<String, String> diagrams =
                new TreeMap<>(RunbookFiles.diagramsInJar().texts());
        ShippedFiles.inJar()
                .completing(files)
                .runbooks()
                .forEach(found -> found.runbook().resources().forEach((resource, text) -> {
                    if (resource.endsWith(".bpmn")) {
                        diagrams.put(resource.substring(resource.lastIndexOf('/') + 1), text);
                    }
                }));
        return Optional.ofNullable(diagrams.get(name))
                .orElseThrow(() -> CliException.fault("There is no runbook '%s'.%s"
                        .formatted(
                                runbook,
                                Names.nearest(name, diagrams.keySet())
                                        .map(meant -> " Did you mean %s?".formatted(meant.replace(".bpmn", "")))
                                        .orElse(""))));
    }
}

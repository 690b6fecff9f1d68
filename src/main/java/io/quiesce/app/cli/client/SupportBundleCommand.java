package io.quiesce.app.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.core.api.SupportBundle;
import io.quiesce.core.basics.Json;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves the support bundle of a run. It never overwrites a file. */
@Command(name = "support-bundle", description = "Save a run's masked commands, outputs and findings.")
public final class SupportBundleCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "RUN", description = "The id of the run.")
    private String runId = "";

    @Option(names = "--output", paramLabel = "FILE", description = "A new file. Default: support-bundle-RUN.json.")
    private @Nullable Path output;

    @Option(
            names = "--own-commands",
            description = "Include the lines and outputs of your own commands, hooks and scripts.")
    private boolean ownCommands;

    @Mixin
    private ServerOptions options = new ServerOptions();

    SupportBundleCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        QuiesceClient quiesceClient = options.open(console);
        String id = quiesceClient.fullId(runId);
        Path file = output == null ? Path.of(SupportBundle.fileName(id)) : output;
        JsonNode bundle = quiesceClient.supportBundle(id, ownCommands);
        try {
            Files.writeString(file, Json.write(bundle), StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw CliException.usage(file + " exists already. Name a new file with --output.");
        } catch (IOException e) {
            throw CliException.fault(
                    file + " cannot be written. Its folder must exist, be writable and have free space.");
        }
        console.line("Saved " + file
                + ". Read it before you pass it on: names and secrets that Quiesce does not know are not masked.");
        if (bundle.at("/withheld/commands").asLong() > 0) {
            console.line("The lines and outputs of your own commands are left out. --own-commands includes them.");
        }
        console.document(Map.of("file", file.toString()));
        return Exit.OK;
    }
}

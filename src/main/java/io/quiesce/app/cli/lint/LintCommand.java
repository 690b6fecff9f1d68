package io.quiesce.app.cli.lint;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Text;
import io.quiesce.app.cli.inventory.InventoryCommand;
import io.quiesce.runbooks.folder.FolderRefusal;
import io.quiesce.runbooks.rules.model.DeploymentFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says whether a server would deploy the runbooks of a folder. */
@Command(name = "lint", description = "Apply the deployment rules to the diagrams, forms and scripts of a folder.")
public final class LintCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "FOLDER", description = "A folder of runbooks, as for quiesce.runbooks.")
    private Path folder = Path.of("");

    @Option(names = "--inventory", paramLabel = "FILE", description = "Also check stacks, nodes and roles against it.")
    private @Nullable Path inventory;

    record Breach(String file, String element, String rule, String problem, String remedy) {}

    record Report(List<String> runbooks, List<Breach> violations, List<FolderRefusal> refusals) {}

    LintCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        FolderLint lint = lint();
        List<DeploymentFault> faults = DeploymentFault.groupByCause(lint.violations());
        int count = faults.size() + lint.refusals().size();
        if (count == 0 && lint.runbooks().isEmpty()) {
            throw CliException.fault(
                    "There is no runbook (*.bpmn) in %s, nor in processes below it, and no scripts/NAME/stack.yml."
                            .formatted(folder));
        }
        lint.refusals().forEach(refusal -> console.line(refusal.what(), ": ", String.join(" ", refusal.why())));
        faults.forEach(fault -> console.line(fault.sentence()));
        console.line(
                "Runbooks checked: %d. ".formatted(lint.runbooks().size()),
                count == 0
                        ? Text.good("No errors.")
                        : Text.bad("Errors: %d. See docs/reference/rules.md.".formatted(count)));
        if (inventory == null) {
            console.line(Text.faint("With --inventory, stacks and node selectors are checked too."));
        }
        console.document(new Report(
                lint.runbooks(),
                lint.violations().stream()
                        .map(one ->
                                new Breach(one.file(), one.element(), one.rule().id(), one.problem(), one.remedy()))
                        .toList(),
                lint.refusals()));
        return count == 0 ? Exit.OK : Exit.FAULT;
    }

    private FolderLint lint() {
        if (!Files.isDirectory(folder)) {
            throw CliException.usage("%s is not a folder. Name the folder that holds the diagrams.".formatted(folder));
        }
        try {
            return FolderLint.of(folder, Optional.ofNullable(inventory).map(InventoryCommand::require));
        } catch (IOException unreadable) {
            throw CliException.fault("The folder %s cannot be read: %s".formatted(folder, unreadable));
        }
    }
}

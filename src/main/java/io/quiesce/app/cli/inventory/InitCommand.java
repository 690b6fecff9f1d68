package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.ShellWord;
import io.quiesce.app.cli.Spelling;
import io.quiesce.app.cli.Text;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.stacks.vxvm.Vxvm;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a first inventory. It contacts no host, and writes nothing that {@code check} would refuse. */
@Command(
        name = "init",
        description = {"Write a commented inventory for one cluster.", "It never overwrites a file."},
        footer = {"", "Example: quiesce init ceph ce-1=mon,osd ce-2=mon,osd ce-3=mon,osd --user ops"})
public final class InitCommand implements Callable<Integer> {

    private static final Path DEFAULT_FILE = Path.of("inventory.yml");

    private final Console console;

    @Parameters(
            index = "0",
            paramLabel = "STACK",
            description = "ceph, hosts (plain Linux), open-vstorage, pacemaker, patroni, or vxvm (also: veritas).")
    private String stack = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "HOST",
            description = "A host name, an address or NAME=ADDRESS, optionally followed by :PORT and by =ROLE,ROLE.")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster's name. Default: the stack.")
    private @Nullable String cluster;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "The SSH user. Default: root. Other users need passwordless sudo.")
    private @Nullable String user;

    @Option(names = "--ssh-config", paramLabel = "FILE", description = "The ssh_config that the hosts need.")
    private @Nullable Path sshConfig;

    @Option(names = "--custom", description = "Accept a stack or roles that only your own runbooks know.")
    private boolean custom;

    @Option(names = "--output", paramLabel = "FILE", description = "A new file. Default: inventory.yml.")
    private Path output = DEFAULT_FILE;

    /** @param next the command to run next */
    record Report(String file, int nodes, List<String> warnings, String next) {}

    InitCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        String id = stack.equals("veritas") ? Vxvm.STACK.id() : stack;
        List<String> warnings = new ArrayList<>(checkStack(id));
        StarterInventory inventory = new StarterInventory(
                id,
                Objects.requireNonNullElse(cluster, stack),
                HostArgument.parseAll(hosts),
                Optional.ofNullable(user),
                Optional.ofNullable(sshConfig).map(file -> ImportCommand.relativeTo(output, file.toString())));
        warnings.addAll(inventory.warnings());
        String yaml = inventory.yaml();
        Cluster written = requireValid(yaml).clusters().get(0);
        requireKnownRoles(written);
        warnings.addAll(ShippedRoles.warnings(written));
        write(yaml);

        String option = output.equals(DEFAULT_FILE) ? "" : " --inventory " + ShellWord.quote(output.toString());
        String next = "quiesce inventory keyscan" + option;
        console.line("Wrote ", output, ": ", CheckCommand.size(1, hosts.size()), ".");
        warnings.forEach(warning -> console.line(Text.warning("Warning: "), warning));
        console.line("Review the file. Then trust the host keys, and test the connections:");
        console.line("  ", Text.bold(next));
        console.line("  ", Text.bold("quiesce check --connect" + option));
        console.document(new Report(output.toString(), hosts.size(), warnings, next));
        return Exit.OK;
    }

    /** Returns a warning for a stack that is not shipped, if the user has said that it is their own. */
    private List<String> checkStack(String id) {
        List<String> shipped = BuiltInStacks.shippedIds();
        if (shipped.contains(id)) {
            return List.of();
        }
        String listed = String.join(", ", shipped);
        if (!custom) {
            throw CliException.usage(
                    "The stack is '%s', expected one of %s.%s The stack comes before the hosts. For a stack of your own, add --custom."
                            .formatted(id, listed, Spelling.hint(id, shipped)));
        }
        if (!Stack.isWord(id)) {
            throw CliException.usage("The stack is '%s', expected %s.".formatted(id, Stack.EXPECTED));
        }
        return List.of("Quiesce ships no runbooks for the stack '%s', only for %s.".formatted(id, listed));
    }

    private void requireKnownRoles(Cluster written) {
        List<String> unknown = ShippedRoles.unknownIn(written);
        if (!custom && !unknown.isEmpty()) {
            List<String> known = ShippedRoles.of(written.stack().id()).known();
            throw CliException.usage(
                    ("The role is '%s', expected one of %s.%s For a role of your own, add --custom. For an address"
                                    + " without a dot, write NAME=ADDRESS:22.")
                            .formatted(unknown.get(0), String.join(", ", known), Spelling.hint(unknown.get(0), known)));
        }
    }

    private Inventory requireValid(String yaml) {
        try {
            return InventoryFile.parse(yaml, output, BuiltInStacks.stacks());
        } catch (InvalidInventoryException invalid) {
            throw CliException.usage(invalid.faults().stream()
                    .map(fault -> "\n  %s: %s; expected %s".formatted(fault.path(), fault.value(), fault.expected()))
                    .collect(Collectors.joining(
                            "", "Nothing was written, because the inventory would be invalid:", "")));
        }
    }

    private void write(String yaml) {
        if (Files.isDirectory(output)) {
            throw CliException.usage("--output is the folder '%s', expected a new file.".formatted(output));
        }
        try {
            Files.writeString(output, yaml, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw CliException.fault(output + " already exists, and was not changed. Name a new file with --output.");
        } catch (IOException e) {
            throw CliException.fault(
                    output + " cannot be written. Its folder must exist, be writable and have free space.");
        }
    }
}

package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Spelling;
import io.quiesce.app.cli.Text;
import io.quiesce.core.basics.TextFile;
import io.quiesce.core.basics.TextFile.NotTextException;
import io.quiesce.inventory.FactSyntax;
import io.quiesce.inventory.Names;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryFault;
import io.quiesce.inventory.yaml.InventoryFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes an inventory from that of Ansible, for people to review. */
@Command(name = "import", description = "Write an inventory from the JSON of 'ansible-inventory --list'.")
final class ImportCommand implements Callable<Integer> {

    private static final int MAX_BYTES = 64 << 20;

    private final Console console;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Ansible's JSON. Default: standard input.")
    private @Nullable Path input;

    @Option(names = "--output", paramLabel = "FILE", description = "The file to write. Default: inventory.yml.")
    private Path output = Path.of("inventory.yml");

    @Option(
            names = "--cluster",
            paramLabel = "GROUP=STACK",
            description = "Make a cluster of this group. Default: all=hosts.")
    private Map<String, String> clusters = new LinkedHashMap<>();

    @Option(names = "--role", paramLabel = "GROUP=ROLE", description = "Give a group this role, and not its own name.")
    private Map<String, String> roles = new LinkedHashMap<>();

    @Option(names = "--fact", paramLabel = "VARIABLE", description = "Copy this host variable as a fact.")
    private List<String> facts = new ArrayList<>();

    @Option(names = "--ssh-config", paramLabel = "FILE", description = "The ssh_config that the hosts need.")
    private @Nullable Path sshConfig;

    @Option(names = "--force", description = "Replace the file if it exists.")
    private boolean force;

    /** @param faults what {@code check} finds in the written file */
    record Report(String file, int clusters, int nodes, List<Omission> omissions, List<InventoryFault> faults) {}

    ImportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        AnsibleList list = AnsibleList.parse(read());
        ImportedInventory imported = AnsibleImport.convert(list, choices(list));
        if (imported.clusters().isEmpty()) {
            throw CliException.fault(imported.omissions().stream()
                    .map(Omission::sentence)
                    .collect(Collectors.joining("\n", "No host can be imported.\n", "")));
        }
        write(imported.yaml());
        Report report = new Report(
                output.toString(), imported.clusters().size(), imported.nodes().size(), imported.omissions(), faults());
        console.line("Wrote ", output, ": ", CheckCommand.size(report.clusters(), report.nodes()), ".");
        Omission.lines(report.omissions()).forEach(console::line);
        report.faults().forEach(fault -> console.line(Text.bad("Correct " + fault)));
        if (report.omissions().stream().anyMatch(omission -> omission.kind() == Omission.Kind.VARIABLE)) {
            console.line(
                    Text.faint("To keep a variable, such as the rack, name it with --fact. --json lists them all."));
        }
        if (imported.nodes().stream().noneMatch(node -> node.ssh().containsKey("config"))) {
            console.line(
                    Text.faint("Settings in ansible.cfg and ~/.ssh/config are not in the input; see --ssh-config."));
        }
        console.document(report);
        boolean whole =
                report.faults().isEmpty() && report.omissions().stream().noneMatch(ImportCommand::isMissingHost);
        return whole ? Exit.OK : Exit.FAULT;
    }

    private static boolean isMissingHost(Omission omission) {
        return omission.kind() == Omission.Kind.MISSING_HOST;
    }

    private String read() {
        Path file = input == null || input.toString().equals("-") ? null : input;
        if (file == null && console.interactive()) {
            throw CliException.usage("Name a file, or use a pipe: ansible-inventory --list | quiesce inventory import");
        }
        try (InputStream in = file == null ? console.input() : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw CliException.fault("The input is larger than %d MiB.".formatted(MAX_BYTES >> 20));
            }
            return TextFile.decode(bytes);
        } catch (NotTextException e) {
            throw CliException.fault("The input is %s. Expected %s.".formatted(e.getMessage(), TextFile.EXPECTED));
        } catch (IOException unreadable) {
            throw CliException.fault("The input cannot be read: " + unreadable);
        }
    }

    private AnsibleImport.Choices choices(AnsibleList list) {
        Map<String, Stack> stacks = new LinkedHashMap<>();
        (clusters.isEmpty() ? Map.of(AnsibleList.ALL, "hosts") : clusters).forEach((group, stack) -> {
            requireGroup(list, group);
            require(Names.isName(group), "The cluster", group, Names.EXPECTED);
            require(Stack.isWord(stack), "The stack", stack, Stack.EXPECTED);
            stacks.put(
                    group,
                    BuiltInStacks.stacks().stream()
                            .filter(known -> known.id().equals(stack))
                            .findFirst()
                            .orElseGet(() -> Stack.called(stack)));
        });
        roles.keySet().forEach(group -> requireGroup(list, group));
        for (String fact : facts) {
            require(FactSyntax.isName(fact), "The fact", fact, FactSyntax.EXPECTED_NAME);
            Set<String> variables = list.variableNames();
            if (!variables.contains(fact)) {
                throw CliException.usage(
                        "No host has a variable '%s'.%s".formatted(fact, Spelling.hint(fact, variables)));
            }
        }
        return new AnsibleImport.Choices(
                stacks,
                roles,
                facts,
                Optional.ofNullable(sshConfig).map(Path::toString),
                path -> relativeTo(output, path));
    }

    private static void require(boolean valid, String what, String value, String expected) {
        if (!valid) {
            throw CliException.usage("%s is '%s', expected %s.".formatted(what, value, expected));
        }
    }

    private static void requireGroup(AnsibleList list, String group) {
        if (list.hosts(group).isEmpty()) {
            throw CliException.usage("Ansible has no host in a group '%s'.%s Its groups are: %s."
                    .formatted(group, Spelling.hint(group, list.groups()), String.join(", ", list.groups())));
        }
    }

    /** A relative path is given from the working directory, but Quiesce reads it from the inventory's folder. */
    static String relativeTo(Path inventory, String path) {
        try {
            if (path.startsWith("~") || Path.of(path).isAbsolute()) {
                return path;
            }
            return inventory
                    .toAbsolutePath()
                    .resolveSibling("")
                    .normalize()
                    .relativize(Path.of(path).toAbsolutePath().normalize())
                    .toString();
        } catch (InvalidPathException noPath) {
            throw new HostVariables.NotPortableException("the name of one of its files is no valid path");
        }
    }

    private void write(String yaml) {
        if (Files.exists(output, LinkOption.NOFOLLOW_LINKS) && !force && !console.confirm("Replace " + output + "?")) {
            throw CliException.fault(output
                    + " already exists, and was not changed. Choose another file with --output, or add --force.");
        }
        try {
            Files.writeString(output, yaml);
        } catch (IOException unwritable) {
            throw CliException.fault("%s cannot be written: %s".formatted(output, unwritable));
        }
    }

    private List<InventoryFault> faults() {
        try {
            InventoryFile.read(output, BuiltInStacks.stacks());
            return List.of();
        } catch (InvalidInventoryException faulty) {
            return faulty.faults();
        }
    }
}

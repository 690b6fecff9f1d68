package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Table;
import io.quiesce.app.cli.Text;
import io.quiesce.app.cli.inventory.NodeHealth.Probe;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.StacksWithoutRunbook;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryFault;
import io.quiesce.inventory.yaml.InventoryFile;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Validates an inventory. Only with {@code --connect} does it use keys and secrets, and reach hosts. */
@Command(name = "check", description = "Validate an inventory and, with --connect, test its nodes.")
public final class CheckCommand implements Callable<Integer> {

    private final Console console;

    @Option(names = "--inventory", paramLabel = "FILE", description = "Default: inventory.yml.")
    private Path file = Path.of("inventory.yml");

    @Option(names = "--connect", description = "Test each node's login, sudo, tools and BMC. Changes nothing.")
    private boolean connect;

    @Option(names = "--cluster", paramLabel = "NAME", description = "Connect only to the nodes of this cluster.")
    private @Nullable String cluster;

    /** @param nodes empty without {@code --connect} */
    record Report(
            boolean ok,
            List<InventoryFault> faults,
            List<String> warnings,
            List<NodeHealth> nodes,
            List<Window> windows) {}

    /** @param next by the wall clock of the server's zone, which this command does not know */
    record Window(String cluster, String runbook, List<String> next) {}

    CheckCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (cluster != null && !connect) {
            throw CliException.usage("--cluster needs --connect. The file is always checked as a whole.");
        }
        Inventory inventory;
        try {
            inventory = InventoryFile.read(file, BuiltInStacks.stacks());
        } catch (InvalidInventoryException faulty) {
            console.lines(String.valueOf(faulty.getMessage()));
            console.document(new Report(false, faulty.faults(), List.of(), List.of(), List.of()));
            return Exit.FAULT;
        }
        Inventory chosen = AllNodes.narrowed(inventory, cluster);
        console.line(
                "The inventory ",
                file,
                " is valid: ",
                size(inventory.clusters().size(), AllNodes.byTarget(inventory).size()),
                ".");
        List<Window> windows = windows(inventory);
        windows.forEach(window -> console.line("Next windows of %s on %s: %s"
                .formatted(window.runbook(), window.cluster(), String.join(", ", window.next()))));
        List<String> warnings = new ArrayList<>(stacksWithoutRunbook(inventory));
        inventory.clusters().forEach(each -> warnings.addAll(ShippedRoles.warnings(each)));
        List<NodeHealth> nodes = List.of();
        if (connect) {
            console.progress("Connecting…");
            ConnectionCheck connections = ConnectionCheck.of(chosen);
            warnings.addAll(connections.warnings());
            nodes = connections.nodes();
            print(nodes);
        }
        warnings.forEach(warning -> console.line(Text.warning("Warning: "), warning));
        boolean ok = nodes.stream().noneMatch(NodeHealth::hasFailed);
        console.document(new Report(ok, List.of(), warnings, nodes, windows));
        return ok ? Exit.OK : Exit.FAULT;
    }

    private static List<Window> windows(Inventory inventory) {
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        DateTimeFormatter format = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm", Locale.ENGLISH)
                .withZone(now.getZone());
        return inventory.clustersAndSites().stream()
                .flatMap(each -> each.schedule().windows().stream()
                        .map(window -> new Window(
                                each.name(),
                                window.runbook(),
                                window.openings(now.toInstant(), now.getZone())
                                        .limit(3)
                                        .map(opening -> format.format(opening.from()))
                                        .toList())))
                .toList();
    }

    static String size(int clusters, int nodes) {
        return "%d cluster%s, %d node%s".formatted(clusters, clusters == 1 ? "" : "s", nodes, nodes == 1 ? "" : "s");
    }

    private static List<String> stacksWithoutRunbook(Inventory inventory) {
        List<String> stacks = BuiltInStacks.shippedIds();
        List<String> ids = stacks.stream().map(stack -> stack + Stack.STATUS).toList();
        return StacksWithoutRunbook.sentences(inventory, ids, stacks).stream()
                .map(sentence -> sentence + " This command does not see your own runbooks.")
                .toList();
    }

    private void print(List<NodeHealth> nodes) {
        Table table = new Table("CLUSTER", "NODE", "LOGIN", "SUDO", "TOOLS", "BMC", "REMEDY");
        for (NodeHealth node : nodes) {
            table.row(
                    node.cluster(),
                    node.node(),
                    cell(node.login()),
                    cell(node.sudo()),
                    cell(node.tools()),
                    cell(node.bmc()),
                    node.probes().stream()
                            .map(Probe::remedy)
                            .filter(remedy -> !remedy.isEmpty())
                            .collect(Collectors.joining(" ")));
        }
        console.table(table);
        for (NodeHealth node : nodes) {
            node.probes().stream()
                    .filter(probe -> !probe.problem().isEmpty())
                    .forEach(probe ->
                            console.line(Text.bold(node.cluster() + "/" + node.node()), ": ", probe.problem()));
        }
    }

    private static Text cell(Probe probe) {
        return switch (probe.status()) {
            case OK -> Text.good("ok");
            case WARNING -> Text.warning("warning");
            case FAILED -> Text.bad("failed");
            case NONE -> Text.faint("-");
            case UNKNOWN -> Text.faint("unknown");
        };
    }
}

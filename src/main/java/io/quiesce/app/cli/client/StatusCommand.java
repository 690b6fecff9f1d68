package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Table;
import io.quiesce.app.cli.Text;
import io.quiesce.core.api.Check;
import io.quiesce.core.api.ClusterEntry;
import io.quiesce.core.api.Field;
import io.quiesce.core.api.HoldEntry;
import io.quiesce.core.api.NextWindow;
import io.quiesce.core.api.RunbookEntry;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description = {
            "Print the last known state of the clusters.",
            "Exits with 1 if one is not healthy. Warnings do not change the exit code."
        })
public final class StatusCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Only this cluster, with its checks and runbooks.")
    private @Nullable String name;

    @Option(names = "--refresh", description = "Check the clusters now, and wait for the result.")
    private boolean refresh;

    @Mixin
    private ServerOptions options = new ServerOptions();

    StatusCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        QuiesceClient quiesceClient = options.open(console);
        List<ClusterEntry> clusters = refresh ? refreshed(quiesceClient) : read(quiesceClient);

        Table table = new Table("Cluster", "Stack", "State", "Checked", "Reason");
        clusters.forEach(each -> table.row(
                each.cluster(),
                each.stack(),
                TerminalLabels.label(each),
                TerminalLabels.dayAndTime(each.checkedAt()),
                each.reason()));
        console.table(table);
        for (ClusterEntry each : clusters) {
            each.warnings()
                    .forEach(warning -> console.line(Text.warning("Warning for " + each.cluster() + ": " + warning)));
            HoldEntry hold = each.hold();
            if (hold != null) {
                console.line(Text.warning("%s is on hold until %s%s, by %s: %s"
                        .formatted(
                                each.cluster(),
                                hold.until(),
                                hold.overdue() ? " (overdue)" : "",
                                hold.placedBy(),
                                hold.reason())));
            }
            if (each.heldBy() != null) {
                console.line(each.cluster(), " is locked by the run ", each.heldBy());
            }
            printMaintenance(each);
        }
        if (name != null && !console.json()) {
            printChecks(clusters.get(0).checks());
            printRunbooks(quiesceClient.runbooks(name));
        }
        console.document(clusters);
        return clusters.stream().allMatch(each -> each.state().equals("serves-data")) ? Exit.OK : Exit.FAULT;
    }

    private void printMaintenance(ClusterEntry cluster) {
        if (!cluster.needReboot().isEmpty()) {
            console.line("In need of a reboot in ", cluster.cluster(), ": ", String.join(", ", cluster.needReboot()));
        }
        NextWindow window = cluster.nextWindow();
        if (window != null) {
            console.line("Next window of %s: %s, %s (%s%s)"
                    .formatted(
                            cluster.cluster(),
                            TerminalLabels.dayAndTime(window.from()),
                            window.reason(),
                            window.runbook(),
                            window.run() == null ? "" : ", run " + window.run()));
        }
    }

    private List<ClusterEntry> read(QuiesceClient quiesceClient) {
        return name == null ? quiesceClient.clusters() : List.of(quiesceClient.cluster(name));
    }

    private List<ClusterEntry> refreshed(QuiesceClient quiesceClient) {
        read(quiesceClient).forEach(each -> quiesceClient.check(each.cluster()));
        Polling polling = new Polling(console);
        while (true) {
            List<ClusterEntry> clusters = polling.read(() -> read(quiesceClient));
            String checking = clusters.stream()
                    .filter(ClusterEntry::checking)
                    .map(ClusterEntry::cluster)
                    .collect(Collectors.joining(", "));
            if (checking.isEmpty()) {
                return clusters;
            }
            console.progress("Checking " + checking);
            polling.pause();
        }
    }

    private void printChecks(List<Check> checks) {
        if (checks.isEmpty()) {
            return;
        }
        Table table = new Table("Check", "Subject", "Status", "Result");
        checks.forEach(check ->
                table.row(check.name(), check.subject(), TerminalLabels.state(check.status()), check.sentence()));
        console.line();
        console.table(table);
        checks.stream().filter(check -> !check.status().equals("ok")).forEach(new PlanText(console)::printDetails);
    }

    private void printRunbooks(List<RunbookEntry> runbooks) {
        Table table = new Table("Runbook", "Name", "Start variables");
        for (RunbookEntry runbook : runbooks) {
            List<Field> variables = runbook.variables();
            table.row(
                    runbook.id(),
                    runbook.name(),
                    variables == null ? "" : variables.stream().map(Field::key).collect(Collectors.joining(", ")));
        }
        console.line();
        console.table(table);
    }
}

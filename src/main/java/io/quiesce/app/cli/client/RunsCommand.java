package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Table;
import io.quiesce.core.api.RunEntry;
import io.quiesce.core.api.RunPage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "runs", description = "List runs, the newest first.")
public final class RunsCommand implements Callable<Integer> {

    private final Console console;

    @Option(names = "--cluster", paramLabel = "NAME", description = "Only runs on this cluster.")
    private String cluster = "";

    @Option(names = "--runbook", paramLabel = "ID", description = "Only runs of this runbook.")
    private String runbook = "";

    @Option(names = "--state", paramLabel = "STATE", description = "running, ended, deleted or planned.")
    private String state = "";

    @Option(names = "--text", paramLabel = "WORDS", description = "Search the runs' records.")
    private String text = "";

    @Option(names = "--page", paramLabel = "N", description = "The page of the list to print.")
    private String page = "";

    @Mixin
    private ServerOptions options = new ServerOptions();

    RunsCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Map<String, String> filters = new LinkedHashMap<>(
                Map.of("cluster", cluster, "runbook", runbook, "state", state, "text", text, "page", page));
        filters.values().removeIf(String::isEmpty);
        RunPage found = options.open(console).runs(filters);

        Table table = new Table("Run", "Started", "Status", "Runbook", "Cluster", "By", "Reason");
        for (RunEntry run : found.runs()) {
            table.row(
                    run.id(),
                    TerminalLabels.dayAndTime(run.started()),
                    TerminalLabels.label(run),
                    run.runbook(),
                    run.cluster() + (run.node().isEmpty() ? "" : "/" + run.node()),
                    run.startedBy(),
                    run.reason());
        }
        console.table(table);
        console.document(found);
        if (found.hasNext() && !console.json()) {
            console.note("More runs: --page " + (found.page() + 1));
        }
        return Exit.OK;
    }
}

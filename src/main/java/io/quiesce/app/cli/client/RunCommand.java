package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.core.api.RunEntry;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "run",
        description = {
            "Start a runbook, ask for approval, and follow the run.",
            "Without a terminal, it waits for somebody else to answer. Ctrl-C does not stop the run."
        })
public final class RunCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(index = "0", paramLabel = "RUNBOOK", description = "The runbook's id; 'status CLUSTER' lists them.")
    private String runbook = "";

    @Parameters(index = "1", paramLabel = "CLUSTER", description = "A cluster or a site.")
    private String cluster = "";

    @Option(names = "--no-wait", description = FollowCommand.NO_WAIT)
    private boolean noWait;

    @Mixin
    private StartOptions variables = new StartOptions();

    @Mixin
    private ServerOptions options = new ServerOptions();

    RunCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        QuiesceClient quiesceClient = options.open(console);
        RunEntry run = variables.start(quiesceClient, runbook, cluster, false);
        console.note("Started run " + run.id() + ": " + run.runbookName() + ", " + run.cluster());
        return new Follower(console, quiesceClient, run.id()).follow(noWait);
    }
}

package io.quiesce.app.cli.client;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.core.api.Plan;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.basics.ContinuationLines;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "plan",
        description = {"Show a runbook's plan without changing anything.", "Exits with 1 if the plan is blocked."})
public final class PlanCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(index = "0", arity = "0..1", paramLabel = "RUNBOOK", description = "The runbook's id.")
    private @Nullable String runbook;

    @Parameters(index = "1", arity = "0..1", paramLabel = "CLUSTER", description = "A cluster or a site.")
    private @Nullable String cluster;

    @Option(names = "--run", paramLabel = "RUN", description = "Print the plan of this run instead.")
    private @Nullable String runId;

    @Option(names = "--scripts", description = "Also print the scripts that the plan runs.")
    private boolean scripts;

    @Mixin
    private StartOptions variables = new StartOptions();

    @Mixin
    private ServerOptions options = new ServerOptions();

    PlanCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (runId != null && runbook == null && variables.isEmpty()) {
            QuiesceClient quiesceClient = options.open(console);
            return print(quiesceClient.plan(quiesceClient.fullId(runId)));
        }
        if (runId != null || runbook == null || cluster == null) {
            throw CliException.usage("Give either RUNBOOK and CLUSTER, or --run RUN.\nSee 'quiesce plan --help'.");
        }
        QuiesceClient quiesceClient = options.open(console);
        RunDetail ended = awaitEnd(
                quiesceClient,
                variables.start(quiesceClient, runbook, cluster, true).id());
        int exitCode = print(planOf(quiesceClient, ended));
        if (exitCode == Exit.OK && ended.run().status() != RunStatus.done) {
            console.note(ContinuationLines.marked(ended.headline()));
        }
        return Math.max(exitCode, Follower.exitCode(ended.run().status()));
    }

    private RunDetail awaitEnd(QuiesceClient quiesceClient, String id) {
        Polling polling = new Polling(console);
        while (true) {
            RunDetail detail = polling.read(() -> quiesceClient.run(id));
            if (!detail.run().status().isActive()) {
                return detail;
            }
            console.progress(detail.sentence());
            polling.pause();
        }
    }

    private static Plan planOf(QuiesceClient quiesceClient, RunDetail ended) {
        try {
            return quiesceClient.plan(ended.run().id());
        } catch (RequestFailedException e) {
            throw e.status() == 404
                    ? CliException.fault("No plan was made. " + ContinuationLines.marked(ended.sentence()))
                    : e;
        }
    }

    private int print(Plan plan) {
        PlanText text = new PlanText(console);
        text.print(plan);
        if (scripts) {
            text.printScripts(plan);
        }
        console.document(plan);
        return plan.blocked() ? Exit.FAULT : Exit.OK;
    }
}

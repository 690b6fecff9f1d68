package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Text;
import io.quiesce.core.api.RunEntry;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "follow", description = "Follow a run to its end, and ask its questions.")
public final class FollowCommand implements Callable<Integer> {

    static final String NO_WAIT = "Exit with 1 if the run is stuck, or has a question that cannot be answered here.";

    private final Console console;

    @Parameters(paramLabel = "RUN", description = "The id of the run.")
    private String runId = "";

    @Option(names = "--no-wait", description = NO_WAIT)
    private boolean noWait;

    @Mixin
    private ServerOptions options = new ServerOptions();

    FollowCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        QuiesceClient quiesceClient = options.open(console);
        // no retry here, so that a wrong address or id is reported at once
        RunEntry run = quiesceClient.run(runId).run();
        console.line(Text.bold(run.runbookName() + ", " + run.cluster()));
        return new Follower(console, quiesceClient, run.id()).follow(noWait);
    }
}

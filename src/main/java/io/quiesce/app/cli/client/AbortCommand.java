package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.core.api.Receipt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "abort", description = "Abort a run.")
public final class AbortCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "RUN", description = "The id of the run.")
    private String runId = "";

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "The reason, for the audit log.")
    private String reason = "";

    @Mixin
    private ServerOptions options = new ServerOptions();

    AbortCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        QuiesceClient quiesceClient = options.open(console);
        Receipt receipt = quiesceClient.abort(quiesceClient.fullId(runId), reason);
        console.line(receipt.text());
        console.line("To see what is still in effect: ", quiesceClient.command("follow " + receipt.run()));
        console.document(receipt);
        return Exit.OK;
    }
}

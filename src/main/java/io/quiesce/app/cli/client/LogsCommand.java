package io.quiesce.app.cli.client;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.core.api.ChangeLog;
import io.quiesce.core.api.ChangePage;
import io.quiesce.core.api.RunDetail;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "logs", description = "Print the changes of a run with their output.")
public final class LogsCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "RUN", description = "The id of the run.")
    private String runId = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Go on printing until the run has ended.")
    private boolean follow;

    @Option(names = "--node", paramLabel = "NAME", description = "Only the changes on this node.")
    private String node = "";

    @Mixin
    private ServerOptions options = new ServerOptions();

    LogsCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (follow && console.json()) {
            throw CliException.usage("--follow prints plain text, so it does not go with --json.");
        }
        QuiesceClient client = options.open(console);
        // no retry here, so that a wrong address or id is reported at once
        RunDetail run = client.run(runId);
        String id = run.run().id();
        ChangeLog log = new ChangeLog(console::line);
        long last = log.addAll(after -> {
            ChangePage page = client.changes(id, node, after, Set.of());
            console.document(page);
            return page;
        });
        if (follow && !run.settled()) {
            follow(client, id, log, last);
        }
        if (log.isEmpty()) {
            console.note(
                    node.isEmpty() ? "The run has sent no change." : "The run has sent no change to '" + node + "'.");
        }
        return Exit.OK;
    }

    private void follow(QuiesceClient client, String id, ChangeLog log, long lastSeen) {
        Polling polling = new Polling(console);
        // a change may become visible just after one with a higher number, so each request overlaps the one before
        long after = 0;
        long last = lastSeen;
        boolean isOver = false;
        while (!isOver) {
            polling.pause();
            isOver = polling.read(() -> client.run(id)).settled();
            long from = after;
            NavigableSet<Long> unfinished = log.unfinished();
            LongFunction<ChangePage> pages = next ->
                    polling.read(() -> client.changes(id, node, Math.max(from, next), unfinished.tailSet(next, false)));
            after = last;
            last = Math.max(last, log.addAll(pages));
        }
    }
}

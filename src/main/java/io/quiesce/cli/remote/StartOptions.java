package io.quiesce.cli.remote;

import io.quiesce.api.RunEntry;
import io.quiesce.api.RunbookEntry;
import io.quiesce.api.StartRequest;
import io.quiesce.cli.CommandFailure;
import io.quiesce.cli.Spelling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The start variables of {@code plan} and {@code run}. */
final class StartOptions {

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for the record.")
    private @Nullable String reason;

    @Option(names = "--node", paramLabel = "NAME", description = "For a runbook that is about one node.")
    private @Nullable String node;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "A further start variable, such as patch=true.")
    private Map<String, String> variables = new LinkedHashMap<>();

    boolean isEmpty() {
        return reason == null && node == null && variables.isEmpty();
    }

    RunEntry start(Server server, String runbook, String cluster, boolean planOnly) {
        Map<String, Object> values = new LinkedHashMap<>(variables);
        if (reason != null) {
            values.put("reason", reason);
        }
        if (node != null) {
            values.put("node", node);
        }
        try {
            return server.start(new StartRequest(runbook, cluster, values, planOnly));
        } catch (RequestFailed refused) {
            if (refused.status() == 400 || refused.status() == 404) {
                requireRunbook(server, runbook, cluster);
            }
            throw refused;
        }
    }

    private static void requireRunbook(Server server, String runbook, String cluster) {
        List<String> ids =
                server.runbooks(cluster).stream().map(RunbookEntry::id).toList();
        if (!ids.isEmpty() && !ids.contains(runbook)) {
            throw CommandFailure.usage("%s has no runbook %s.%s%nIts runbooks: %s"
                    .formatted(cluster, runbook, Spelling.hint(runbook, ids), String.join(", ", ids)));
        }
    }
}

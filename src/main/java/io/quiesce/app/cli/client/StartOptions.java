package io.quiesce.app.cli.client;

import io.quiesce.core.api.RunEntry;
import io.quiesce.core.api.StartRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The start variables of {@code plan} and {@code run}. */
final class StartOptions {

    @Option(names = "--reason", paramLabel = "TEXT", description = "The reason, for the audit log.")
    private @Nullable String reason;

    @Option(names = "--node", paramLabel = "NAME", description = "The node, or several separated by commas.")
    private @Nullable String node;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set a start variable, such as patch=true.")
    private Map<String, String> variables = new LinkedHashMap<>();

    boolean isEmpty() {
        return reason == null && node == null && variables.isEmpty();
    }

    RunEntry start(QuiesceClient quiesceClient, String runbook, String cluster, boolean planOnly) {
        Map<String, Object> values = new LinkedHashMap<>(variables);
        if (reason != null) {
            values.put("reason", reason);
        }
        if (node != null) {
            values.put("node", node);
        }
        return quiesceClient.start(new StartRequest(runbook, cluster, values, planOnly));
    }
}

package io.quiesce.cli.remote;

import io.quiesce.api.Field;
import io.quiesce.api.RunEntry;
import io.quiesce.api.RunbookEntry;
import io.quiesce.api.StartRequest;
import io.quiesce.cli.CommandFailure;
import io.quiesce.cli.Spelling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        requireVariables(find(server.runbooks(cluster), runbook, cluster), values.keySet());
        return server.start(new StartRequest(runbook, cluster, values, planOnly));
    }

    private static RunbookEntry find(List<RunbookEntry> runbooks, String id, String cluster) {
        List<String> ids = runbooks.stream().map(RunbookEntry::id).toList();
        return runbooks.stream()
                .filter(runbook -> runbook.id().equals(id))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("%s has no runbook %s.%s\nIts runbooks: %s"
                        .formatted(cluster, id, Spelling.hint(id, ids), String.join(", ", ids))));
    }

    /** The engine would ignore a mistyped {@code onlyNodes}, and take all nodes. */
    private static void requireVariables(RunbookEntry runbook, Set<String> given) {
        List<Field> fields = runbook.variables();
        if (fields == null || fields.isEmpty()) {
            return;
        }
        List<String> names = fields.stream().map(Field::key).toList();
        for (String name : given) {
            if (!names.contains(name) && !name.equals("reason")) {
                throw CommandFailure.usage("%s has no start variable %s.%s\nIts variables: %s"
                        .formatted(runbook.id(), name, Spelling.hint(name, names), String.join(", ", names)));
            }
        }
    }
}

package io.quiesce.steps.machines;

import io.quiesce.core.command.CommandSecrets;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.SecretSource;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretUnavailableException;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.planning.DrawnActions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Checks that the secrets used by a plan's commands are available. Other secrets are not fetched. */
@Component
record NeededSecrets(DrawnActions drawn, SecretFetcher fetcher) {

    /** @param linesOfStack the inventory's lines that the stack's own steps send, by the name to show for them */
    List<Finding> findings(Run run, Cluster cluster, List<DrawnAction> actions, Map<String, String> linesOfStack) {
        Map<String, Set<String>> users = new TreeMap<>();
        for (DrawnRow row : drawn.rowsOf(run.id())) {
            Optional<DrawnAction> action = actions.stream()
                    .filter(one -> one.path().equals(row.details().path()))
                    .findFirst();
            add(
                    CommandSecrets.namesIn(
                            row.what(), action.flatMap(one -> one.scripts().calledBy(row.what()))),
                    row.step(),
                    users);
        }
        linesOfStack.forEach((user, line) -> add(CommandSecrets.namesIn(line, Optional.empty()), user, users));
        List<Finding> findings = new ArrayList<>();
        users.forEach((name, steps) -> findings.add(finding(cluster, name, List.copyOf(steps))));
        return findings;
    }

    private static void add(Set<String> names, String user, Map<String, Set<String>> users) {
        names.forEach(
                name -> users.computeIfAbsent(name, any -> new TreeSet<>()).add(user));
    }

    private Finding finding(Cluster cluster, String name, List<String> steps) {
        try {
            SecretSource source = SecretFetcher.source(cluster.secrets(), name);
            fetcher.fetchWhole(source);
            return fetcher.outage(source)
                    .map(why -> Finding.needsConsent(cluster.name(), HostCode.SECRET_FROM_MEMORY, name, steps, why)
                            .withKind("secret-" + name))
                    .orElseGet(() -> Finding.informs(cluster.name(), HostCode.SECRET_USED, name, steps));
        } catch (SecretUnavailableException e) {
            return Finding.blocks(cluster.name(), HostCode.SECRET_UNAVAILABLE, name, steps, e.why());
        }
    }
}

package io.quiesce.web.answering;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.changes.OpenChanges;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.forms.FormPartKind;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.live.StateWords;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Tells whoever answers a question how the cluster is, and what Quiesce has changed so far. Thread-safe. */
@Component
final class Situations {

    private static final int MAX_NAMED = 6;

    /** Stands for the names in a phrase, which has no line break. */
    private static final String THINGS = "\n";

    private final ClusterStatus status;
    private final OpenChanges changes;

    Situations(ClusterStatus status, OpenChanges changes) {
        this.status = status;
        this.changes = changes;
    }

    FormPart at(String cluster, OpenTask task) {
        List<String> lines = new ArrayList<>();
        // an older state says nothing about a cluster that the run has worked on since
        status.latest(cluster)
                .filter(state -> !state.checkedAt().isBefore(task.since()))
                .ifPresent(state -> lines.add("%s Checked at %s."
                        .formatted(StateWords.duringRun(state), TimeFormat.text(state.checkedAt()))));
        List<String> open = phrases(changes.of(cluster));
        if (!open.isEmpty()) {
            lines.add("Changed by Quiesce, and not put back yet: %s."
                    .formatted(String.join("; ", open.subList(0, Math.min(open.size(), MAX_NAMED)))
                            + (open.size() > MAX_NAMED ? "; and more" : "")));
        }
        return new FormPart(FormPartKind.situation, "", lines);
    }

    /** Changes that differ only in their nodes, or in the names of their things, share a phrase. */
    static List<String> phrases(List<OpenChange> open) {
        return open.stream()
                .collect(Collectors.groupingBy(Situations::pattern, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(same -> phrase(same.getKey(), same.getValue()))
                .toList();
    }

    private static String pattern(OpenChange change) {
        return change.phrase().replace(" " + change.name() + " is ", THINGS);
    }

    private static String phrase(String pattern, List<OpenChange> same) {
        List<String> names =
                same.stream().map(OpenChange::name).distinct().sorted().toList();
        List<String> nodes = same.stream()
                .map(OpenChange::node)
                .filter(node -> !node.isEmpty())
                .distinct()
                .sorted()
                .toList();
        String things = Naming.verb(names.size(), " %s is ", "s %s are ").formatted(Naming.firstFew(names, MAX_NAMED));
        return (nodes.isEmpty() ? "" : "on %s, ".formatted(Naming.firstFew(nodes, MAX_NAMED)))
                + pattern.replace(THINGS, things);
    }
}

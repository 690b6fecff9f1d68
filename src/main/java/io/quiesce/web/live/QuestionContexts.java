package io.quiesce.web.live;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.forms.FormPartKind;
import io.quiesce.web.history.OpenTask;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Describes the cluster's state and its open changes for the person who answers a question. Thread-safe. */
@Component
record QuestionContexts(ClusterStatus status, OpenChanges changes, NodeReboots reboots, SeenNodes seen) {

    private static final int MAX_NAMED = 6;

    /** A placeholder for object names. A line break is safe for that, because no phrase contains one. */
    private static final String NAMES_PLACEHOLDER = "\n";

    List<FormPart> describe(String runId, String cluster, OpenTask task) {
        List<OpenChange> open = changes.findByCluster(cluster);
        // an older state says nothing about a cluster that the run has worked on since
        String state = status.findLatest(cluster)
                .filter(taken -> !taken.checkedAt().isBefore(task.since()))
                .map(taken -> "%s Checked at %s."
                        .formatted(StateWords.duringRun(taken, open), TimeFormat.text(taken.checkedAt())))
                .orElseGet(() -> NodeWords.presence(seen.findAll().stream()
                        .filter(node -> node.target().cluster().equals(cluster))
                        .toList()));
        List<String> lines = Stream.of(state, NodeWords.reboots(reboots.findByRuns(List.of(runId))))
                .filter(line -> !line.isEmpty())
                .toList();
        String count = open.isEmpty() ? "no recorded changes" : Naming.counted(open.size(), "change");
        return List.of(
                new FormPart(FormPartKind.situation, "", lines),
                new FormPart(FormPartKind.situation, "Still in effect: " + count, List.of(changed(phrases(open)))));
    }

    private static String changed(List<String> open) {
        if (open.isEmpty()) {
            return "Quiesce has recorded no changes that need to be reverted.";
        }
        String named = open.stream().limit(MAX_NAMED).collect(Collectors.joining("; "));
        return "Changed by Quiesce: %s%s.".formatted(named, open.size() > MAX_NAMED ? "; and more" : "");
    }

    /** Merges changes that differ only in their node or object name into one phrase. */
    static List<String> phrases(List<OpenChange> open) {
        return open.stream()
                .collect(Collectors.groupingBy(QuestionContexts::pattern, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(same -> phrase(same.getKey(), same.getValue()))
                .toList();
    }

    private static String pattern(OpenChange change) {
        return change.phrase().replace(" " + change.name() + " is ", NAMES_PLACEHOLDER);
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
                + pattern.replace(NAMES_PLACEHOLDER, things);
    }
}

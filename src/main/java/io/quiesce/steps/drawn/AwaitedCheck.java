package io.quiesce.steps.drawn;

import static java.util.stream.Collectors.joining;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.facts.CheckHint;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.steps.drain.DrainRow;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives the outstanding work of a wait from the results of a check. Pure.
 *
 * @param results one for each node that answered, with the node as its subject; at least one, and none unknown
 * @param ofEachNode false if one node has answered for the cluster; the rows then name no node
 */
record AwaitedCheck(List<CheckResult> results, boolean ofEachNode) {

    /** The value of the input {@code left} that makes a wait treat its command as a check. */
    static final String FORM = "check";

    private static final int MAX_SENTENCE = 900;

    /** A result that is not OK counts as one thing even if it names no object. */
    long left() {
        return open().stream()
                .mapToLong(result -> Math.max(1, result.objects().size()))
                .sum();
    }

    List<DrainRow> rows() {
        List<DrainRow> rows = new ArrayList<>();
        for (CheckResult result : open()) {
            String node = ofEachNode ? result.subject() : "";
            result.objects().forEach(object -> rows.add(new DrainRow(object.name(), node, object.detail())));
            if (result.objects().isEmpty()) {
                rows.add(new DrainRow(result.sentence(), node, ""));
            }
        }
        return rows;
    }

    String sentence() {
        if (open().isEmpty()) {
            return results.get(0).sentence();
        }
        String all = open().stream()
                .map(result -> (results.size() > 1 ? result.subject() + ": " : "") + result.sentence())
                .collect(joining(" "));
        return Excerpt.truncate(all, MAX_SENTENCE);
    }

    /** Whether a check says that waiting cannot help. */
    boolean isHopeless() {
        return open().stream().anyMatch(result -> result.has(CheckHint.PERMANENT));
    }

    private List<CheckResult> open() {
        return results.stream()
                .filter(result -> result.status() != CheckStatus.OK)
                .toList();
    }
}

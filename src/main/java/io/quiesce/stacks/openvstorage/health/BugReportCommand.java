package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.Sections;
import io.quiesce.record.mask.Mask;
import io.quiesce.record.mask.Secrets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A command that was run, how it ended in words, and what it printed. */
public record BugReportCommand(Instant at, String node, String line, String ended, String output) {

    private static final int SHORT_LINES = 20;

    public BugReportCommand {
        line = Secrets.redact(line);
        output = Secrets.redact(output);
    }

    /**
     * Whether the command ran on the problem's node, and its line or output mentions the problem's subject.
     *
     * @param nodes the names of all nodes; a problem on none of them concerns the whole cluster
     */
    public boolean concerns(Problem problem, Set<String> nodes) {
        boolean ranThere = problem.where().equals(node) || !nodes.contains(problem.where());
        Set<String> terms = problem.searchTerms();
        return ranThere && (terms.isEmpty() || mentions(terms, line) || mentions(terms, output));
    }

    /** Returns a copy in which long output is cut to the lines that mention the problems, and their neighbours. */
    public BugReportCommand excerptFor(Collection<Problem> problems) {
        List<String> lines = output.lines().toList();
        Set<String> terms = problems.stream()
                .flatMap(problem -> problem.searchTerms().stream())
                .collect(Collectors.toSet());
        boolean allIsRelevant =
                problems.stream().anyMatch(problem -> problem.searchTerms().isEmpty());
        boolean keepsAll = allIsRelevant || lines.size() <= SHORT_LINES || !mentions(terms, output);
        return new BugReportCommand(at, node, Sections.probes(line), ended, keepsAll ? output : excerpt(lines, terms));
    }

    BugReportCommand masked(Mask mask) {
        return new BugReportCommand(at, mask.apply(node), mask.apply(line), mask.apply(ended), mask.apply(output));
    }

    private static String excerpt(List<String> lines, Set<String> terms) {
        List<String> excerpt = new ArrayList<>();
        boolean inGap = false;
        for (int i = 0; i < lines.size(); i++) {
            List<String> withNeighbours = lines.subList(Math.max(0, i - 1), Math.min(i + 2, lines.size()));
            boolean near = mentions(terms, String.join("\n", withNeighbours));
            if (near) {
                excerpt.add(lines.get(i));
            } else if (!inGap) {
                excerpt.add("…");
            }
            inGap = !near;
        }
        return String.join("\n", excerpt);
    }

    private static boolean mentions(Set<String> terms, String text) {
        return terms.stream().anyMatch(text::contains);
    }
}

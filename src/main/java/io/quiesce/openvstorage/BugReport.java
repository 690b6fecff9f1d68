package io.quiesce.openvstorage;

import io.quiesce.command.Sections;
import io.quiesce.openvstorage.Versions.Installed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A report of unresolved problems for an issue tracker: a Markdown text, and log files to attach. Each part of the
 * text is capped, because GitHub accepts only 65,536 characters. Apparent secrets are removed from commands,
 * outputs, logs, the states of problems, and the reasons for decisions and missing files.
 *
 * @param title one line
 * @param summary what happened, in a sentence or two
 * @param origin the run and the cluster that the report comes from; empty to withhold them
 * @param nodes the environment, node by node
 * @param problems the unresolved problems
 * @param decisions the decisions, oldest first
 * @param commands the commands with their output, oldest first
 * @param logs the texts of the attached files, by the path of the file in the archive
 * @param missing for each file that is not attached, the reason, by path
 */
public record BugReport(
        String title,
        String summary,
        String origin,
        List<Host> nodes,
        List<Problem> problems,
        List<Decided> decisions,
        List<Ran> commands,
        Map<String, String> logs,
        Map<String, String> missing) {

    /**
     * One node of the environment.
     *
     * @param installed the node's system, kernel and packages; each is empty if it is not known
     */
    public record Host(String name, String role, String release, String init, Installed installed) {

        Host masked(Mask mask) {
            return new Host(mask.apply(name), role, release, init, installed.masked(mask));
        }
    }

    /** A person's decision and its reason. */
    public record Decided(Instant at, String person, String choice, String why) {

        public Decided {
            why = Secrets.without(why);
        }

        Decided masked(Mask mask) {
            return new Decided(at, mask.person(person), choice, mask.apply(why));
        }
    }

    /** A command that was run, how it ended in words, and what it printed. */
    public record Ran(Instant at, String node, String line, String ended, String output) {

        private static final int SHORT_LINES = 20;

        public Ran {
            line = Secrets.without(line);
            output = Secrets.without(output);
        }

        /**
         * Whether the command ran on the problem's node, and its line or output mentions the problem's subject.
         *
         * @param nodes the names of all nodes; a problem on none of them concerns the whole cluster
         */
        public boolean tellsOf(Problem problem, Set<String> nodes) {
            boolean ranThere = problem.where().equals(node) || !nodes.contains(problem.where());
            Set<String> terms = problem.words();
            return ranThere && (terms.isEmpty() || mentions(terms, line) || mentions(terms, output));
        }

        /** Returns a copy in which long output is cut to the lines that mention the problems, and their neighbours. */
        public Ran about(Collection<Problem> problems) {
            List<String> lines = output.lines().toList();
            Set<String> terms = problems.stream()
                    .flatMap(problem -> problem.words().stream())
                    .collect(Collectors.toSet());
            boolean allIsRelevant =
                    problems.stream().anyMatch(problem -> problem.words().isEmpty());
            boolean keepsAll = allIsRelevant || lines.size() <= SHORT_LINES || !mentions(terms, output);
            return new Ran(at, node, Sections.probes(line), ended, keepsAll ? output : excerpt(lines, terms));
        }

        Ran masked(Mask mask) {
            return new Ran(at, mask.apply(node), mask.apply(line), mask.apply(ended), mask.apply(output));
        }

        private static String excerpt(List<String> lines, Set<String> terms) {
            List<String> excerpt = new ArrayList<>();
            int lastTaken = -1;
            for (int i = 0; i < lines.size(); i++) {
                List<String> withNeighbours = lines.subList(Math.max(0, i - 1), Math.min(i + 2, lines.size()));
                boolean near = mentions(terms, String.join("\n", withNeighbours));
                if (near && lastTaken < i - 1) {
                    excerpt.add("…");
                }
                if (near) {
                    excerpt.add(lines.get(i));
                    lastTaken = i;
                }
            }
            if (lastTaken < lines.size() - 1) {
                excerpt.add("…");
            }
            return String.join("\n", excerpt);
        }

        private static boolean mentions(Set<String> terms, String text) {
            return terms.stream().anyMatch(text::contains);
        }
    }

    public BugReport {
        nodes = List.copyOf(nodes);
        problems = problems.stream().map(Problem::withoutSecrets).toList();
        decisions = List.copyOf(decisions);
        commands = List.copyOf(commands);
        logs = withoutSecrets(logs);
        missing = withoutSecrets(missing);
    }

    private static Map<String, String> withoutSecrets(Map<String, String> texts) {
        return texts.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, text -> Secrets.without(text.getValue())));
    }

    /** Returns a copy with the mask applied, also to the logs and their paths. Hides people, run and cluster too. */
    public BugReport masked(Mask mask) {
        return new BugReport(
                mask.apply(title),
                mask.apply(summary),
                "",
                nodes.stream().map(host -> host.masked(mask)).toList(),
                problems.stream().map(problem -> problem.masked(mask)).toList(),
                decisions.stream().map(decision -> decision.masked(mask)).toList(),
                commands.stream().map(command -> command.masked(mask)).toList(),
                masked(logs, mask),
                masked(missing, mask));
    }

    private static Map<String, String> masked(Map<String, String> texts, Mask mask) {
        Map<String, String> all = new LinkedHashMap<>();
        new TreeMap<>(texts).forEach((name, text) -> all.put(mask.apply(name), mask.apply(text)));
        return all;
    }

    /** The report as Markdown in the dialect of GitHub. */
    public String markdown() {
        return BugReportMarkdown.of(this);
    }
}

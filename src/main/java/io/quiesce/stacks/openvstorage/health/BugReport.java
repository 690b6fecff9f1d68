package io.quiesce.stacks.openvstorage.health;

import io.quiesce.record.mask.Mask;
import io.quiesce.record.mask.Secrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A report of unresolved problems for an issue tracker: a Markdown text, and log files to attach. Each part of the
 * text is capped, because GitHub accepts only 65,536 characters. Apparent secrets are removed from commands,
 * outputs, logs, the states of problems, and the reasons for decisions and missing files.
 *
 * @param title one line
 * @param summary what happened, in a sentence or two
 * @param origin the run and the cluster that the report comes from; null to withhold them
 * @param decisions the decisions, oldest first
 * @param commands the commands with their output, oldest first
 * @param logs the texts of the attached files, by the path of the file in the archive
 * @param missing for each file that is not attached, the reason, by path
 */
public record BugReport(
        String title,
        String summary,
        @Nullable String origin,
        List<BugReportHost> nodes,
        List<Problem> problems,
        List<BugReportDecision> decisions,
        List<BugReportCommand> commands,
        Map<String, String> logs,
        Map<String, String> missing) {

    public BugReport {
        nodes = List.copyOf(nodes);
        problems = problems.stream().map(BugReport::withoutSecrets).toList();
        decisions = List.copyOf(decisions);
        commands = List.copyOf(commands);
        logs = withoutSecrets(logs);
        missing = withoutSecrets(missing);
    }

    private static Map<String, String> withoutSecrets(Map<String, String> texts) {
        return texts.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, text -> Secrets.redact(text.getValue())));
    }

    /** Returns a copy with the mask applied, also to the logs and their paths. Hides people, run and cluster too. */
    public BugReport masked(Mask mask) {
        return new BugReport(
                mask.apply(title),
                mask.apply(summary),
                null,
                nodes.stream().map(host -> host.masked(mask)).toList(),
                problems.stream().map(problem -> masked(problem, mask)).toList(),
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
        return new BugReportMarkdown().write(this);
    }

    private static Problem withoutSecrets(Problem problem) {
        return new Problem(
                problem.severity(),
                problem.where(),
                problem.subject(),
                Secrets.redact(problem.state()),
                Secrets.redact(problem.expected()),
                problem.mayPass(),
                problem.repairs());
    }

    /** Drops the repairs, because they name the nodes. */
    private static Problem masked(Problem problem, Mask mask) {
        String place = mask.apply(problem.where());
        ProblemSubject subject = new ProblemSubject(
                problem.subject().kind(), mask.apply(problem.subject().name()));
        return new Problem(
                problem.severity(),
                place,
                subject,
                mask.apply(problem.state()),
                mask.apply(problem.expected()),
                problem.mayPass(),
                List.of());
    }
}

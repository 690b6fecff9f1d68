package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.health.Markdown.code;
import static io.quiesce.stacks.openvstorage.health.Markdown.plain;

import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.TimeFormat;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Lays out a {@link BugReport}, section by section. Use a new instance for each report. */
final class BugReportMarkdown {

    private static final int OUTPUT_CHARACTERS = 3_000;
    private static final int LINE_CHARACTERS = 600;
    private static final int COMMANDS_CHARACTERS = 24_000;
    private static final int NAMED_NODES = 12;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final Markdown text = new Markdown();

    String write(BugReport report) {
        text.heading(1, plain(report.title())).paragraph(plain(report.summary()));
        if (report.origin() != null) {
            text.paragraph(plain(report.origin()));
        }
        addEnvironment(report.nodes());
        addVersions(report.nodes());
        addProblems(report.problems());
        addDecisions(report.decisions());
        addCommands(report.commands());
        addAttachments(report.logs(), report.missing());
        text.paragraph("Open vStorage takes bug reports at <https://github.com/openvstorage/openvstorage/issues>.");
        return text.toString();
    }

    private void addEnvironment(List<BugReportHost> nodes) {
        List<List<String>> rows = new ArrayList<>();
        for (BugReportHost host : nodes) {
            String system = host.installed().system().orElse("not known");
            String kernel = host.installed().kernel().orElse("not known");
            rows.add(List.of(host.name(), host.role(), host.release(), host.init(), system, kernel));
        }
        text.heading(2, "Environment")
                .table(List.of("node", "role", "configuration", "init", "system", "kernel"), rows);
    }

    private void addProblems(List<Problem> problems) {
        List<List<String>> rows = new ArrayList<>();
        for (Problem problem : problems) {
            String severity = problem.severity().name().toLowerCase(Locale.ROOT);
            String subject = problem.subject().toString();
            rows.add(List.of(severity, problem.where(), subject, problem.state(), problem.expected()));
        }
        text.heading(2, "Findings").table(List.of("severity", "where", "what", "is", "expected"), rows);
    }

    private void addDecisions(List<BugReportDecision> decisions) {
        List<List<String>> rows = new ArrayList<>();
        for (BugReportDecision decision : decisions) {
            rows.add(List.of(TimeFormat.text(decision.at()), decision.person(), decision.choice(), decision.why()));
        }
        text.heading(2, "Decisions").table(List.of("when", "who", "decision", "why"), rows);
    }

    /** Packages by version, so that a node that differs stands out. */
    private void addVersions(List<BugReportHost> nodes) {
        Map<String, Map<String, List<String>>> versions = new TreeMap<>();
        for (BugReportHost host : nodes) {
            host.installed().packages().forEach((name, version) -> {
                Map<String, List<String>> byVersion = versions.computeIfAbsent(name, any -> new TreeMap<>());
                byVersion.computeIfAbsent(version, any -> new ArrayList<>()).add(host.name());
            });
        }
        List<List<String>> rows = new ArrayList<>();
        versions.forEach((name, byVersion) -> byVersion.forEach(
                (version, hosts) -> rows.add(List.of(name, version, Naming.firstFew(hosts, NAMED_NODES)))));
        text.heading(2, "Versions").table(List.of("package", "version", "nodes"), rows);
        List<String> unknown = new ArrayList<>();
        for (BugReportHost host : nodes) {
            host.installed().fault().ifPresent(why -> unknown.add(code(host.name()) + ": " + reason(why)));
        }
        if (!unknown.isEmpty()) {
            text.paragraph("The packages of these nodes are not known:").list(unknown);
        }
    }

    private void addCommands(List<BugReportCommand> commands) {
        text.heading(2, "Commands and outputs");
        if (commands.isEmpty()) {
            text.sayNone();
        }
        int longest = text.length() + COMMANDS_CHARACTERS;
        for (int written = 0; written < commands.size(); written++) {
            BugReportCommand command = commands.get(written);
            if (text.length() > longest) {
                text.paragraph("… and " + (commands.size() - written) + " more.");
                return;
            }
            String time = TIME.format(command.at().atZone(TimeFormat.zone()));
            text.heading(3, code(command.node()) + " at " + time + ": " + plain(command.ended()));
            text.verbatim(Markdown.abridge(command.line(), LINE_CHARACTERS));
            if (!command.output().isBlank()) {
                text.verbatim(Markdown.abridge(command.output(), OUTPUT_CHARACTERS));
            }
        }
    }

    private void addAttachments(Map<String, String> logs, Map<String, String> missing) {
        text.heading(2, "Attached logs")
                .list(new TreeMap<>(logs).keySet().stream().map(Markdown::code).toList());
        if (!missing.isEmpty()) {
            Map<String, List<String>> byReason = new TreeMap<>();
            new TreeMap<>(missing)
                    .forEach((path, why) -> byReason.computeIfAbsent(why, any -> new ArrayList<>())
                            .add(path));
            List<String> lines = new ArrayList<>();
            byReason.forEach((why, paths) -> lines.add(reason(why) + ": " + code(Naming.firstFew(paths, NAMED_NODES))));
            text.paragraph("Not attached:").list(lines);
        }
    }

    private static String reason(String why) {
        return code(Markdown.abridge(why, LINE_CHARACTERS / 2));
    }
}

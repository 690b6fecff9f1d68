package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import io.quiesce.stacks.openvstorage.health.SubjectKind;
import io.quiesce.steps.support.FormRows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The problems that a health check found, worded and shortened for the form. */
record ServicesView(String headline, String at, List<ProblemRow> rows, String logs) {

    private static final int MAX_STATE = 400;
    private static final int MAX_LOGS = 12_000;

    record ProblemRow(String where, String subject, String state, String expected) {}

    static ServicesView of(List<Problem> problems, Instant at, String logs) {
        return new ServicesView(
                headline(problems),
                TimeFormat.text(at),
                FormRows.first(problems).stream().map(ServicesView::row).toList(),
                Excerpt.of(logs, MAX_LOGS));
    }

    static String headline(List<Problem> problems) {
        long services = withSeverity(problems, ProblemSeverity.FAULT)
                .filter(problem -> problem.subject().kind() == SubjectKind.SERVICE)
                .count();
        long others = withSeverity(problems, ProblemSeverity.FAULT).count() - services;
        long unknown = withSeverity(problems, ProblemSeverity.UNKNOWN).count();
        List<String> parts = new ArrayList<>();
        if (services > 0) {
            parts.add(Naming.counted(services, "service") + Naming.verb(services, " is down", " are down"));
        }
        if (others > 0) {
            parts.add(
                    services > 0
                            ? Naming.counted(others, "other problem")
                            : "the health check has found " + Naming.counted(others, "problem"));
        }
        if (unknown > 0) {
            parts.add(Naming.counted(unknown, "thing") + " could not be checked");
        }
        return parts.isEmpty() ? "services and vPools are healthy" : String.join(", ", parts);
    }

    private static Stream<Problem> withSeverity(List<Problem> problems, ProblemSeverity severity) {
        return problems.stream().filter(problem -> problem.severity() == severity);
    }

    private static ProblemRow row(Problem problem) {
        return new ProblemRow(
                problem.where(),
                problem.subject().toString(),
                Excerpt.of(problem.state(), MAX_STATE),
                problem.expected());
    }
}

package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import io.quiesce.stacks.openvstorage.health.SubjectKind;
import io.quiesce.stacks.openvstorage.node.Layer;
import io.quiesce.steps.support.FormRows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The problems that a health check found, worded and shortened for the form. */
record ServicesView(
        String headline,
        String at,
        List<ProblemRow> rows,
        String logs,
        String advice,
        boolean hasStuckVolumes,
        String afterCheck,
        String afterAbandon) {

    private static final int MAX_NAMED = 3;
    private static final int MAX_STATE = 400;
    private static final int MAX_LOGS = 12_000;

    record ProblemRow(String where, String subject, String state, String expected) {}

    static ServicesView of(List<Problem> problems, Instant at, String logs, AfterHealthCheck next) {
        List<Problem> causesFirst = problems.stream()
                .sorted(Comparator.comparing(Problem::severity).thenComparing(ServicesView::rank))
                .toList();
        return new ServicesView(
                headline(problems),
                TimeFormat.text(at),
                FormRows.first(causesFirst).stream().map(ServicesView::row).toList(),
                Excerpt.truncate(logs, MAX_LOGS),
                advice(problems),
                problems.stream().anyMatch(Problem::listsStuckVolumes),
                next.afterCheck,
                next.afterAbandon);
    }

    /**
     * Sorts causes before effects: the layers below a vPool, then the vPool, then its volumes. Services that no vPool
     * needs come last.
     */
    private static int rank(Problem problem) {
        return switch (problem.subject().kind()) {
            case NODE, CLOCK, ROOT_DISK, DISK -> 0;
            case ARAKOON, RABBITMQ -> 1;
            case SERVICE, BEHIND ->
                switch (Layer.of(problem.subject().name())) {
                    case FOUNDATION, ARAKOON -> 1;
                    case WATCHER, BACKEND -> 2;
                    case VPOOL -> 3;
                    case DEPENDANT -> 6;
                };
            case VPOOL -> 4;
            case VOLUMES, VOLUMES_OF, PROBE_FILES -> 5;
            case WORKER, QUEUES, QUEUE -> 7;
        };
    }

    private static String advice(List<Problem> problems) {
        String repair = "Fix the listed problems, from the top, then choose Retry.";
        return deadVPools(problems).isEmpty()
                ? repair
                : repair + " For a vPool, read its volumedriver's log, and check the backend and the free space."
                        + " If its mount hangs or is stale, stop its guests and its volumedriver on that node, unmount it, and start the volumedriver.";
    }

    /** Returns the nodes on which each vPool does not work. */
    private static Map<String, Set<String>> deadVPools(List<Problem> problems) {
        Map<String, Set<String>> nodes = new TreeMap<>();
        problems.forEach(problem -> problem.deadVPools()
                .forEach(vpool ->
                        nodes.computeIfAbsent(vpool, any -> new TreeSet<>()).add(problem.where())));
        return nodes;
    }

    static String headline(List<Problem> problems) {
        long services = withSeverity(problems, ProblemSeverity.FAULT)
                .filter(problem -> problem.subject().kind() == SubjectKind.SERVICE)
                .count();
        long others = withSeverity(problems, ProblemSeverity.FAULT)
                        .filter(problem -> problem.subject().kind() != SubjectKind.VPOOL)
                        .count()
                - services;
        long unknown = withSeverity(problems, ProblemSeverity.UNKNOWN).count();
        List<String> parts = new ArrayList<>();
        deadVPools(problems)
                .forEach((vpool, nodes) ->
                        parts.add("vPool %s does not work on %s".formatted(vpool, Naming.firstFew(nodes, MAX_NAMED))));
        if (services > 0) {
            parts.add(Naming.counted(services, "service") + Naming.verb(services, " is down", " are down"));
        }
        if (others > 0) {
            parts.add(
                    !parts.isEmpty()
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
                Excerpt.truncate(problem.state(), MAX_STATE),
                problem.expected());
    }
}

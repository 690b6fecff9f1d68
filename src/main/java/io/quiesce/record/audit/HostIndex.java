package io.quiesce.record.audit;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Links decisions to the hosts that they have affected. An event itself names at most one host. Thread-safe. */
public final class HostIndex {

    /** Selects {@code event_no} of the decisions that have affected a host. Both parameters are that host. */
    public static final String DECISIONS_OF_HOST = """
            select event_no from audit_decision_host where node = ?
            union
            select d.event_no from audit_run_host r
            left join audit_decision_host d on d.node = '' and d.run_id = r.run_id where r.node = ?""";

    private final SqlClient database;
    private final AuditRows events;

    HostIndex(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
        this.events = new AuditRows(jdbc);
    }

    /** Indexes a stored event, in the caller's transaction. */
    void add(AuditEntry event) {
        if (event.is(AuditKind.HOST_CHANGED) || event.is(AuditKind.HOST_POLLED)) {
            addChange(event.runId(), event.node());
        } else if (event.category().equals(AuditCategory.DECISIONS.value())
                && !event.runId().isEmpty()) {
            addDecision(event);
        }
    }

    /** Notes that a run has changed a host, and so has the series or site that started the run. */
    void addChange(String runId, String node) {
        String known = "select count(*) from audit_run_host where run_id = ? and node = ?";
        if (runId.isEmpty() || database.sql(known, runId, node).single(Long.class) > 0) {
            return;
        }
        database.update("insert into audit_run_host (run_id, node) values (?, ?)", runId, node);
        findStart(runId).ifPresent(start -> addChange(start.detail("parent"), node));
    }

    private void addDecision(AuditEntry decision) {
        AuditEntry start = findStart(decision.runId()).orElse(decision);
        String sql =
                "select node from seen_node where cluster = ? union select node from audit_run_host where run_id = ?";
        // the run of a site also changes the hosts of other clusters
        String runId = decision.cluster().equals(start.cluster()) ? decision.runId() : "";
        Set<String> known = database.sql(sql, decision.cluster(), runId).set(String.class);
        DecisionHosts hosts = DecisionHosts.of(decision, start, findForcedObjects(decision), known);
        hosts.named().forEach(node -> link(decision, node));
        if (hosts.coversRun()) {
            link(decision, "");
        }
    }

    private void link(AuditEntry decision, String node) {
        String sql = "insert into audit_decision_host (node, run_id, event_no) values (?, ?, ?)";
        database.update(sql, node, decision.runId(), decision.no());
    }

    private Optional<AuditEntry> findStart(String runId) {
        return events.findStart(runId);
    }

    /** The event names only the first few objects with their nodes, but the run's record has the whole request. */
    private List<String> findForcedObjects(AuditEntry event) {
        if (Stream.of(AuditKind.FORCE_REQUESTED, AuditKind.FORCED, AuditKind.FORCE_REFUSED)
                .noneMatch(event::is)) {
            return List.of();
        }
        String sql = """
                select decided_at, force_request from decision
                where root_id = ? and force_request is not null and decided_at <= ? order by no desc""";
        String requestedAt = event.detail("requestedAt");
        List<String> objects = new ArrayList<>();
        // the time of a decision is rounded, and that of an event is truncated
        database.sql(sql, event.runId(), event.at().plusMillis(1)).list(ForceRow.class).stream()
                .filter(row -> requestedAt.isEmpty()
                        || requestedAt.equals(row.decidedAt().toString()))
                .findFirst()
                .flatMap(row -> Json.parse(row.forceRequest()))
                .ifPresent(request -> request.path("what")
                        .forEach(object -> objects.add(object.path("node").asText("") + " "
                                + object.path("what").asText(""))));
        return objects;
    }

    record ForceRow(Instant decidedAt, String forceRequest) {}

    /**
     * The hosts that a decision has affected. Where that is in doubt, it counts for the whole run, so that a filter shows
     * too much rather than too little. Pure.
     *
     * @param named the hosts that the decision or its objects name
     * @param coversRun whether it also counts for every host that its run changes
     */
    private record DecisionHosts(Set<String> named, boolean coversRun) {

        private static final Pattern NAME = Pattern.compile("[\\w.-]+");

        /**
         * @param start the first event of the decision's run
         * @param forced the objects of the request for force, each with its node; empty if there is none, or if the request
         *     is no longer stored
         * @param hosts the hosts of the decision's cluster
         */
        static DecisionHosts of(AuditEntry decision, AuditEntry start, List<String> forced, Set<String> hosts) {
            if (!decision.cluster().equals(start.cluster())) {
                // a whole cluster of a site was skipped or queued again
                return new DecisionHosts(hosts, false);
            }
            List<String> objects = forced.isEmpty() ? objects(decision, start) : forced;
            Set<String> named = Stream.concat(
                            objects.stream(), Stream.of(decision.text(), decision.detail("accepted"), start.node()))
                    .flatMap(DecisionHosts::names)
                    .filter(hosts::contains)
                    .collect(Collectors.toSet());
            String count = decision.detail("objectCount");
            boolean isCut = count.matches("\\d{1,9}") && objects.size() < Integer.parseInt(count);
            boolean isAnyUnplaced = objects.stream()
                    .anyMatch(object -> object.endsWith("…") || names(object).noneMatch(hosts::contains));
            return new DecisionHosts(named, objects.isEmpty() || isCut || isAnyUnplaced);
        }

        private static List<String> objects(AuditEntry decision, AuditEntry start) {
            if (!decision.detail("objects").isEmpty()) {
                return List.of(decision.detail("objects").split(", "));
            }
            return decision.node().equals(start.node()) ? List.of() : List.of(decision.node());
        }

        private static Stream<String> names(String text) {
            return NAME.matcher(text).results().map(MatchResult::group);
        }
    }
}

package io.quiesce.record.audit;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts that a decision has affected. Where that is in doubt, it counts for the whole run, so that a filter shows
 * too much rather than too little. Pure.
 *
 * @param named the hosts that the decision or its objects name
 * @param coversRun whether it also counts for every host that its run changes
 */
record DecisionHosts(Set<String> named, boolean coversRun) {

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

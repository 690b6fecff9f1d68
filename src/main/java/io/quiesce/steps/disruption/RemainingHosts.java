package io.quiesce.steps.disruption;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckResult.Item;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.steps.support.ApplicationCode;
import io.quiesce.steps.support.ApplicationFindings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The default answer, for plain hosts: nothing may have got worse on the hosts that stay. Each problem is a result with
 * its objects, so an approver's consent covers just what was shown. Pure.
 *
 * @param hosts those that were asked
 * @param planned the hosts on which each application ran when the plan was made
 */
record RemainingHosts(String cluster, List<HostState> hosts, Map<String, Set<String>> planned) {

    static final String NAME = "Other hosts";
    static final String HEALTH = "Health of other hosts";
    static final String SILENT = "SSH";

    /** Returns what is wrong with the hosts; empty if nothing is. */
    List<CheckResult> problems() {
        List<CheckResult> problems = new ArrayList<>();
        for (HostState host : hosts) {
            List<String> stopped = planned.entrySet().stream()
                    .filter(each -> each.getValue().contains(host.node()))
                    .map(Map.Entry::getKey)
                    .filter(application -> !host.running().contains(application))
                    .sorted()
                    .toList();
            if (host.silence().isPresent()) {
                String sentence = "%s does not answer: %s."
                        .formatted(host.node(), host.silence().get());
                problems.add(warning(host.node(), sentence, List.of(SILENT)));
            } else if (!stopped.isEmpty()) {
                String sentence = "%s ran on %s when the plan was made, and no longer %s."
                        .formatted(Naming.all(stopped), host.node(), Naming.verb(stopped.size(), "does", "do"));
                problems.add(warning(host.node(), sentence, stopped));
            }
            host.health().filter(result -> result.status() != CheckStatus.OK).ifPresent(problems::add);
        }
        return problems;
    }

    /** Returns a warning for each application that ran on the going hosts, and runs on none of the others. */
    List<CheckResult> onlyCopies(Collection<String> going) {
        return planned.entrySet().stream()
                .filter(each -> !Collections.disjoint(each.getValue(), going))
                .map(Map.Entry::getKey)
                .filter(application ->
                        hosts.stream().noneMatch(host -> host.running().contains(application)))
                .sorted()
                .map(application -> warning(
                        cluster,
                        "The only running copy of %s will stop, until its host is back.".formatted(application),
                        List.of(application)))
                .toList();
    }

    CheckResult allWell() {
        List<String> names = hosts.stream().map(HostState::node).sorted().toList();
        String sentence = names.isEmpty()
                ? "No other host stays in service."
                : "Nothing is wrong with %s.".formatted(Naming.all(names));
        return CheckResult.of(NAME, cluster, CheckStatus.OK, sentence);
    }

    /** Returns the findings that let a later question tell what has stopped since. */
    List<Finding> seenRunning() {
        return hosts.stream()
                .flatMap(host -> host.running().stream()
                        .map(name -> ApplicationFindings.finding(ApplicationCode.RUNS, name, List.of(host.node()))))
                .toList();
    }

    private static CheckResult warning(String subject, String sentence, List<String> objects) {
        List<Item> items = objects.stream().map(name -> new Item(name, "")).toList();
        return new CheckResult(NAME, subject, CheckStatus.WARNING, sentence, items, List.of(), null, null, "");
    }
}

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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The default rule for whether a cluster can spare nodes: nothing may have got worse on the remaining hosts. Each
 * problem names its objects, so that an approval covers only what was shown. Pure.
 *
 * @param hosts the remaining hosts that were probed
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

    /** Returns a warning for each application that ran on the hosts going down, and runs on no probed host. */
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

    /** Whether {@link #problems} or {@link #onlyCopies} needs to know if an application runs on a remaining host. */
    boolean dependsOn(String application, String host, Collection<String> going) {
        Set<String> ranOn = planned.getOrDefault(application, Set.of());
        return ranOn.contains(host) || !Collections.disjoint(ranOn, going);
    }

    CheckResult allWell() {
        List<String> names = hosts.stream().map(HostState::node).sorted().toList();
        return CheckResult.of(NAME, cluster, CheckStatus.OK, "No problems found on %s.".formatted(Naming.all(names)));
    }

    List<String> silent() {
        return hosts.stream()
                .filter(host -> host.silence().isPresent())
                .map(HostState::node)
                .toList();
    }

    List<CheckResult> health() {
        return hosts.stream().flatMap(host -> host.health().stream()).toList();
    }

    /**
     * Returns a copy without the health results that the run's own drain may have caused.
     *
     * @param baseline the health just after the drain; empty before it is known
     */
    RemainingHosts afterDrain(List<CheckResult> baseline, Collection<String> drained) {
        List<HostState> judged = hosts.stream()
                .map(host -> new HostState(
                        host.node(),
                        host.silence(),
                        host.running(),
                        host.health()
                                .flatMap(now -> mayBeCausedBy(drained, now)
                                        ? Optional.of(now).filter(any -> isWorse(now, baseline))
                                        : Optional.of(now.withAdvice(adviceOn(drained, now))))))
                .toList();
        return new RemainingHosts(cluster, judged, planned);
    }

    /** A critical or unknown result may be the last copy failing, unless it says that it only misses these nodes. */
    private static boolean mayBeCausedBy(Collection<String> drained, CheckResult result) {
        return Set.of(CheckStatus.OK, CheckStatus.WARNING).contains(result.status())
                || (!result.objects().isEmpty() && !result.objectsCut() && drained.containsAll(result.objectNames()));
    }

    private static String adviceOn(Collection<String> drained, CheckResult result) {
        return (Objects.toString(result.advice(), "")
                        + " If the drain alone causes this, let the check print 'object: %s' and name nothing else."
                                .formatted(drained.iterator().next()))
                .strip();
    }

    private static boolean isWorse(CheckResult now, List<CheckResult> baseline) {
        return baseline.stream().anyMatch(then -> then.subject().equals(now.subject()) && !then.covers(now));
    }

    /** Records the running applications as findings, so that a later check can tell which have stopped since. */
    List<Finding> seenRunning() {
        return hosts.stream()
                .flatMap(host -> host.running().stream()
                        .map(name -> ApplicationFindings.finding(ApplicationCode.RUNS, name, List.of(host.node()))))
                .toList();
    }

    static CheckResult warning(String subject, String sentence, List<String> objects) {
        List<Item> items = objects.stream().map(name -> new Item(name, "")).toList();
        return new CheckResult(NAME, subject, CheckStatus.WARNING, sentence, items, List.of(), null, null, "");
    }
}

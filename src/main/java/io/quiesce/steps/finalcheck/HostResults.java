package io.quiesce.steps.finalcheck;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges a cluster by which of its hosts answer. Pure.
 *
 * @param hosts the sighting of each host, by name
 * @param shutDown the hosts that a run has shut down, and that have not been seen up since
 * @param serving the hosts without which the cluster serves no data; at least one
 * @param restart the id of the runbook that starts the cluster
 * @param startNode the id of the runbook that starts one host; empty if there is none
 */
record HostResults(
        String cluster,
        Map<String, Sighting> hosts,
        Set<String> shutDown,
        Collection<String> serving,
        String restart,
        String startNode) {

    private static final String POWER = "Hosts on";
    private static final String SSH = "Hosts answer";
    private static final int NAMED = 3;

    HostResults {
        hosts = new TreeMap<>(hosts);
    }

    /** Silence alone never proves that a host is off: its cable may be out while it still writes. */
    NodePresence presence(String host) {
        Sighting sighting = sighting(host);
        if (sighting.presence() == NodePresence.UP) {
            return NodePresence.UP;
        }
        boolean isStillShutDown = shutDown.contains(host) && Sighting.mayBeOff(sighting.probe());
        return sighting.isProvedOff() || isStillShutDown ? NodePresence.DOWN : NodePresence.UNKNOWN;
    }

    List<String> off() {
        return hosts.keySet().stream()
                .filter(host -> presence(host) == NodePresence.DOWN)
                .toList();
    }

    /** Returns the hosts that do not answer and are not known to be off. */
    List<String> silent() {
        return hosts.keySet().stream()
                .filter(host -> !sighting(host).answers() && presence(host) != NodePresence.DOWN)
                .toList();
    }

    /**
     * Whether runs have shut down all data hosts. A silent host, or a data host that went off by itself, means an
     * outage instead.
     */
    boolean isShutDownAsPlanned() {
        return silent().isEmpty() && off().containsAll(serving) && shutDown.containsAll(serving);
    }

    boolean anyServingHostAnswers() {
        return serving.stream().anyMatch(host -> sighting(host).answers());
    }

    List<CheckResult> all() {
        List<CheckResult> results = new ArrayList<>();
        if (!off().isEmpty()) {
            results.add(poweredOffResult(off()));
        }
        if (!silent().isEmpty()) {
            results.add(unreachableResult(silent()));
        }
        String allAnswer = hosts.size() == 1 ? "The host answers." : "All %d hosts answer.".formatted(hosts.size());
        return results.isEmpty() ? List.of(CheckResult.of(SSH, cluster, OK, allAnswer)) : results;
    }

    private CheckResult poweredOffResult(List<String> off) {
        CheckReport report = new CheckReport(POWER, cluster)
                .remedy(remedy(off))
                .advice(Naming.verb(off.size(), "Power it on.", "Power them on."));
        off.forEach(host -> report.node(host, "off"));
        return report.build(
                off.containsAll(serving) ? CRITICAL : WARNING,
                named(off) + Naming.verb(off.size(), " is off.", " are off."));
    }

    private CheckResult unreachableResult(List<String> silent) {
        CheckReport report = new CheckReport(SSH, cluster).advice("Check power, network and the SSH login.");
        silent.forEach(host ->
                report.node(host, "no answer").line(host + ": " + sighting(host).silence()));
        // offer a power-on only for hosts that may be off
        List<String> mayBeOff = silent.stream()
                .filter(host -> sighting(host).isDownByNetworkAlone())
                .toList();
        if (!mayBeOff.isEmpty() && anyServingHostAnswers()) {
            report.remedy(remedy(mayBeOff));
        }
        String sentence = silent.size() == hosts.size()
                ? "No host answers on SSH."
                : named(silent) + Naming.verb(silent.size(), " does", " do") + " not answer on SSH.";
        return report.build(anyServingHostAnswers() ? WARNING : UNKNOWN, sentence);
    }

    private Remedy remedy(List<String> down) {
        return down.size() == 1 && !startNode.isEmpty() && anyServingHostAnswers()
                ? new Remedy(startNode, down.get(0))
                : new Remedy(restart, null);
    }

    private String named(List<String> some) {
        if (some.size() > 1 && some.size() == hosts.size()) {
            return "All %d hosts".formatted(hosts.size());
        }
        return some.size() <= NAMED ? Naming.all(some) : "%d of %d hosts".formatted(some.size(), hosts.size());
    }

    private Sighting sighting(String host) {
        return Objects.requireNonNull(hosts.get(host), host);
    }
}

package io.quiesce.run.finalcheck;

import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.facts.CheckResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a cluster had in service at one moment, and what its status checks said.
 *
 * @param alarms what a run must report at its end even if it was so before, such as a guest that runs twice
 */
public record Snapshot(List<Services> services, List<CheckResult> checks, List<Compared> alarms) {

    public static final Snapshot EMPTY = new Snapshot(List.of(), List.of());

    public Snapshot {
        services = List.copyOf(services);
        checks = List.copyOf(checks);
        // older snapshots lack this field
        alarms = alarms == null ? List.of() : List.copyOf(alarms);
    }

    public Snapshot(List<Services> services, List<CheckResult> checks) {
        this(services, checks, List.of());
    }

    /** Returns the hosts that answered. */
    public Set<String> hosts() {
        return find(Services.HOST).map(hosts -> hosts.nodesByName().keySet()).orElse(Set.of());
    }

    Optional<Services> find(String kind) {
        return services.stream().filter(some -> some.kind().equals(kind)).findFirst();
    }

    /** Returns the first result of the same check for the same subject. */
    Optional<CheckResult> find(CheckResult other) {
        return checks.stream()
                .filter(check ->
                        check.name().equals(other.name()) && check.subject().equals(other.subject()))
                .findFirst();
    }

    /** Adds what only the other snapshot has. */
    public Snapshot plus(Snapshot other) {
        Map<String, Services> byKind = new LinkedHashMap<>();
        Stream.concat(services.stream(), other.services.stream())
                .forEach(some -> byKind.merge(some.kind(), some, Services::plus));
        return new Snapshot(
                List.copyOf(byKind.values()),
                Stream.concat(
                                checks.stream(),
                                other.checks.stream()
                                        .filter(check -> find(check).isEmpty()))
                        .toList(),
                Stream.concat(alarms.stream(), other.alarms.stream()).distinct().toList());
    }
}

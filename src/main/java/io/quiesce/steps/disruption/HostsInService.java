package io.quiesce.steps.disruption;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.OpenChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Uses the open changes to tell which of the remaining hosts are already out of service, in any stack. Pure.
 *
 * @param others all hosts that the run is not taking down
 * @param open what other runs have changed on these hosts and not put back
 */
record HostsInService(String cluster, List<String> others, List<OpenChange> open) {

    /** Ignores failed patches: such a host is still in service, and the plan of its own reboot warns about it. */
    HostsInService {
        open = open.stream()
                .filter(change -> !change.is(OpenChange.FAILED_PATCH))
                .toList();
    }

    /** Returns a warning for each host with an open change. */
    List<CheckResult> problems() {
        Map<String, List<String>> phrases = open.stream()
                .collect(Collectors.groupingBy(
                        OpenChange::node, TreeMap::new, Collectors.mapping(OpenChange::phrase, Collectors.toList())));
        return phrases.entrySet().stream()
                .map(host -> RemainingHosts.warning(
                        host.getKey(),
                        "%s has a change still in effect from an earlier run, so it does not count as in service."
                                .formatted(host.getKey()),
                        host.getValue()))
                .toList();
    }

    /** Returns a warning if each host that stays is silent or has an open change. */
    Optional<CheckResult> noneLeft(Collection<String> silent) {
        List<String> out = new ArrayList<>(silent);
        open.forEach(change -> out.add(change.node()));
        return out.containsAll(others)
                ? Optional.of(RemainingHosts.warning(cluster, "No other host stays in service.", List.of("all hosts")))
                : Optional.empty();
    }
}

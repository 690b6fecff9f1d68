package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of the cluster before the shutdown.
 *
 * @param roles the role of each node whose role is known
 * @param services the units that ran, for each node that was up
 * @param machines the virtual machines that ran
 * @param leftAlone the nodes that were not up; they are only checked for being up now
 * @param known the {@code Problem.key} of each earlier problem; a problem that persists is not a difference
 */
public record StateBeforeShutdown(
        String cluster,
        Map<String, String> roles,
        Map<String, List<String>> services,
        List<MachineToStart> machines,
        Set<String> leftAlone,
        Set<String> known) {
    public StateBeforeShutdown {
        roles = Map.copyOf(roles);
        services = Map.copyOf(services);
        machines = List.copyOf(machines);
        leftAlone = Set.copyOf(leftAlone);
        known = Set.copyOf(known);
    }
}

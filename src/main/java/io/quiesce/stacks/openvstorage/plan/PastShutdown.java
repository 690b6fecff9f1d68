package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The recorded state that a restart restores. The record comes from a shutdown, a stop of single nodes, or a run that
 * was interrupted after it stopped virtual machines.
 *
 * @param run the run that shut down the environment, or the last of the single nodes
 * @param at when that run was started
 * @param person who started that run; empty if not known
 * @param roles the role of each node that was up; empty if the environment stayed on
 * @param stopped the nodes that went down, in that order
 * @param machines the virtual machines that ran
 * @param known the keys of the problems that already existed, see {@code PreflightReadings.problemKeys}
 */
public record PastShutdown(
        String run,
        Instant at,
        Optional<String> person,
        Map<String, String> roles,
        List<String> stopped,
        List<MachineToStart> machines,
        List<String> known) {

    public PastShutdown {
        roles = Map.copyOf(roles);
        stopped = List.copyOf(stopped);
        machines = List.copyOf(machines);
        known = List.copyOf(known);
    }

    /** Whether the environment as a whole stayed on, and at most single nodes went down. */
    public boolean isPartial() {
        return roles.isEmpty();
    }

    /** Whether the run ended before any node went off: only virtual machines are to be started again. */
    public boolean endedBeforePowerOff() {
        return isPartial() && stopped.isEmpty();
    }

    /** Whether a shutdown of the whole environment went on without this node. It may also have been added since. */
    public boolean lacks(String node) {
        return !isPartial() && !roles.containsKey(node) && !stopped.contains(node);
    }

    /** Whether the node was in the inventory, and down already, when the whole environment was shut down. */
    public boolean foundDown(String node) {
        return lacks(node) && Problem.keysOfMissing(node).stream().anyMatch(known::contains);
    }
}

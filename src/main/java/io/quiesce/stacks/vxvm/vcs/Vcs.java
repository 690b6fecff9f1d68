package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.core.facts.Naming;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * VCS as one node sees it.
 *
 * @param systems the state of each system, such as {@code RUNNING} or {@code LEAVING}
 * @param frozenSystems the systems on which VCS brings no group online
 * @param groups all service groups
 * @param troubles resources that wait for an administrator or cannot be taken offline
 * @param engineShutdown the cluster's attribute {@code EngineShutdown}; empty if it could not be read
 * @param deporting resources whose {@code CVMDeportOnOffline} is 1
 */
public record Vcs(
        Map<String, String> systems,
        Set<String> frozenSystems,
        List<ServiceGroup> groups,
        List<ResourceTrouble> troubles,
        String engineShutdown,
        List<String> deporting,
        SystemLimits limits) {

    public Vcs {
        systems = Map.copyOf(systems);
        frozenSystems = Set.copyOf(frozenSystems);
        groups = List.copyOf(groups);
        troubles = List.copyOf(troubles);
        deporting = List.copyOf(deporting);
    }

    public Optional<ServiceGroup> group(String name) {
        return groups.stream().filter(group -> group.name().equals(name)).findFirst();
    }

    /** Returns the service group that holds the CVMCluster resource. */
    public Optional<ServiceGroup> cvm() {
        return groups.stream().filter(ServiceGroup::isCvm).findFirst();
    }

    /** Whether {@code EngineShutdown} lets {@code hastop -local} pass without a prompt. */
    public boolean allowsLocalStop() {
        return Set.of("Enable", "DisableClusStop", "PromptClusStop").contains(engineShutdown);
    }

    /** False for a group that VCS does not know. */
    public boolean isOffline(String name, String system) {
        return group(name).filter(group -> group.isOffline(system)).isPresent();
    }

    boolean isActive(String name, String system) {
        return group(name).filter(group -> group.isActive(system)).isPresent();
    }

    /** Names an active group that would lose its firm child if that stopped on the system. */
    Optional<String> parentThatNeeds(ServiceGroup child, String system) {
        Set<String> before = Set.copyOf(child.activeSystems());
        Set<String> after =
                before.stream().filter(other -> !other.equals(system)).collect(Collectors.toSet());
        return groups.stream()
                .filter(parent -> parent.linksTo(child)
                        .anyMatch(link -> link.firm()
                                && parent.activeSystems().stream()
                                        .anyMatch(own -> link.isServed(own, before) && !link.isServed(own, after))))
                .map(ServiceGroup::name)
                .findFirst();
    }

    /**
     * Says in a clause why VCS would not start the group on this system, apart from its dependencies.
     *
     * @param arriving the groups that will run there too, besides those that do now
     */
    public Optional<String> obstacleToStart(ServiceGroup group, String system, Collection<String> arriving) {
        String state = systems.getOrDefault(system, "unknown");
        if (!state.equals("RUNNING")) {
            return Optional.of("VCS is %s on %s".formatted(state, system));
        }
        if (frozenSystems.contains(system)) {
            return Optional.of("the system %s is frozen".formatted(system));
        }
        if (group.disabledOn().contains(system)) {
            return Optional.of("%s is disabled on %s".formatted(group.name(), system));
        }
        // a failover group might already be running where VCS cannot see it
        List<String> unseen = group.autoDisabledOn().stream()
                .filter(other -> !group.parallel() || other.equals(system))
                .sorted()
                .toList();
        if (!unseen.isEmpty()) {
            return Optional.of("%s is autodisabled on %s".formatted(group.name(), Naming.all(unseen)));
        }
        if (group.isFaulted(system)) {
            return Optional.of("%s is FAULTED on %s".formatted(group.name(), system));
        }
        return group
                .resources()
                .names(one -> one.isManaged(system) && one.unknownOn().contains(system))
                .stream()
                .filter(any -> !group.isActive(system))
                .map(resource -> "the state of %s is unknown on %s".formatted(resource, system))
                .findFirst()
                .or(() -> shortage(group, system, arriving));
    }

    /** Like {@link #obstacleToStart}, for the limits of the system alone. */
    Optional<String> shortage(ServiceGroup group, String system, Collection<String> arriving) {
        List<String> others = groups.stream()
                .filter(other -> other.isActive(system) || arriving.contains(other.name()))
                .map(ServiceGroup::name)
                .filter(name -> !name.equals(group.name()))
                .toList();
        return group.isActive(system) ? Optional.empty() : limits.shortage(group.name(), system, others);
    }

    /** Whether the engine of VCS runs on the system. Otherwise the states of its groups may be out of date. */
    public boolean runsOn(String system) {
        return Set.of("RUNNING", "LEAVING").contains(systems.getOrDefault(system, ""));
    }
}

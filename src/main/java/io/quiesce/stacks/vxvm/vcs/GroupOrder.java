package io.quiesce.stacks.vxvm.vcs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sorts the service groups of a leaving node into the order in which they are halted. Parents come before the children
 * that they require. Groups that only mount file systems come last. The order is deterministic.
 */
public final class GroupOrder {

    private final Vcs vcs;
    private final String host;
    private final List<ServiceGroup> halted;
    private final Set<String> late = new HashSet<>();

    public GroupOrder(Vcs vcs, String host) {
        this.vcs = vcs;
        this.host = host;
        this.halted = vcs.groups().stream()
                .filter(group -> !group.isCvm() && group.mayRunOn(host) && !group.isOffline(host))
                .sorted(Comparator.comparing(ServiceGroup::name))
                .toList();
        halted.stream()
                .filter(group -> group.mounts() && !group.mixesProgramsAndMounts())
                .forEach(this::markLate);
    }

    private void markLate(ServiceGroup group) {
        if (late.add(group.name())) {
            halted.stream()
                    .filter(child -> group.requires().contains(child.name()))
                    .forEach(this::markLate);
        }
    }

    public List<ServiceGroup> inOrder() {
        List<ServiceGroup> order = new ArrayList<>(
                parentsFirst(halted.stream().filter(group -> !isLate(group)).toList()));
        order.addAll(parentsFirst(halted.stream().filter(this::isLate).toList()));
        return order;
    }

    /** Whether the group is halted after the drain: it only mounts file systems, or a late group requires it. */
    public boolean isLate(ServiceGroup group) {
        return late.contains(group.name());
    }

    /**
     * Returns the first system in the group's list that can take the group over. That system must be a running member,
     * not frozen, on which the group is not faulted and all its children are online. Empty if a child moves too: VCS would refuse.
     *
     * @param members the hosts of the members that stay
     */
    public Optional<String> successor(ServiceGroup group, Collection<String> members) {
        if (group.parallel()) {
            return Optional.empty();
        }
        return group.systems().stream()
                .filter(system -> !system.equals(host) && members.contains(system))
                .filter(system -> "RUNNING".equals(vcs.systems().get(system)))
                .filter(system -> !vcs.frozenSystems().contains(system))
                .filter(system -> !group.flags(system).contains("FAULTED"))
                .filter(system -> group.requires().stream()
                        .flatMap(child -> vcs.group(child).stream())
                        .allMatch(child -> child.isOnline(system)))
                .findFirst();
    }

    /** A cycle, which VCS does not allow, is cut at the first name. */
    private static List<ServiceGroup> parentsFirst(List<ServiceGroup> groups) {
        List<ServiceGroup> remaining = new ArrayList<>(groups);
        List<ServiceGroup> order = new ArrayList<>();
        while (!remaining.isEmpty()) {
            ServiceGroup next = remaining.stream()
                    .filter(group -> remaining.stream()
                            .noneMatch(
                                    other -> other != group && other.requires().contains(group.name())))
                    .findFirst()
                    .orElse(remaining.get(0));
            order.add(next);
            remaining.remove(next);
        }
        return order;
    }
}

package io.quiesce.stacks.vxvm.vcs;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** The systems on which the service groups are at some moment of a plan. Immutable. */
record Placement(Map<String, Set<String>> systemsByGroup) {

    static Placement of(Vcs vcs, BiPredicate<ServiceGroup, String> isThere) {
        Map<String, Set<String>> all = new HashMap<>();
        for (ServiceGroup group : vcs.groups()) {
            all.put(
                    group.name(),
                    group.systems().stream()
                            .filter(system -> isThere.test(group, system))
                            .collect(Collectors.toSet()));
        }
        return new Placement(all);
    }

    Set<String> systems(String group) {
        return systemsByGroup.getOrDefault(group, Set.of());
    }

    List<String> groupsOn(String system) {
        return systemsByGroup.keySet().stream()
                .filter(group -> systems(group).contains(system))
                .toList();
    }

    boolean serves(GroupLink link, String system) {
        return link.isServed(system, systems(link.child()));
    }

    /** Whether a parent with this link may start on the system. */
    boolean allows(GroupLink link, String system) {
        return serves(link, system)
                && !(link.forbidsSameSystem() && systems(link.child()).contains(system));
    }

    Placement with(String group, String system) {
        Set<String> systems = new HashSet<>(systems(group));
        systems.add(system);
        Map<String, Set<String>> all = new HashMap<>(systemsByGroup);
        all.put(group, systems);
        return new Placement(all);
    }
}

package io.quiesce.story.scripted;

import io.quiesce.story.scripted.VcsEngine.Instance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Why VCS refuses a request, after the chapter on service group dependencies in its Administrator's Guide. The rules
 * share no code with the product, and the sentences are not those of VCS.
 */
final class VcsRules {

    private final ScriptedVcs hosts;
    private final VcsEngine engine;

    VcsRules(ScriptedVcs hosts, VcsEngine engine) {
        this.hosts = hosts;
        this.engine = engine;
    }

    Optional<String> againstOnline(ScriptedGroup group, String system) {
        boolean runsElsewhere = engine.activeOn(group).stream().anyMatch(other -> !other.equals(system));
        return when(!group.isParallel && runsElsewhere, "Group %s is not offline in the cluster", group.name)
                .or(() -> againstSystem(group, system));
    }

    Optional<String> againstOffline(ScriptedGroup group, String system) {
        boolean isNeeded =
                engine.runs(group, system) && !parentsNeeding(group, system).isEmpty();
        return when(group.isFrozen, "Group %s is frozen", group.name)
                .or(() -> when(isNeeded, "A parent of group %s needs it on system %s", group.name, system));
    }

    /** The active parents that cannot do without the group on this system. */
    List<Instance> parentsNeeding(ScriptedGroup group, String system) {
        List<String> remaining = engine.onlineOn(group).stream()
                .filter(other -> !other.equals(system))
                .toList();
        return parents(group, (link, parent) -> link.isBinding() && !link.holds(parent, remaining));
    }

    Optional<String> againstSwitch(ScriptedGroup group, String target) {
        List<String> sources = engine.onlineOn(group);
        return when(group.isParallel, "Group %s is a parallel group", group.name)
                .or(() -> when(sources.isEmpty(), "Group %s is not online in the cluster", group.name))
                .or(() -> when(sources.contains(target), "Group %s is online on system %s", group.name, target))
                .or(() -> againstOffline(group, sources.get(0)))
                .or(() -> againstSystem(group, target));
    }

    Optional<String> againstOnline(ScriptedResource resource, String system) {
        ScriptedGroup group = resource.group;
        return when(!resource.canStart(), "Resource %s or one of its children is not enabled", resource.name)
                .or(() -> when(engine.isMoving(group, system), "Group %s is in transition", group.name))
                .or(() -> when(group.isCvm() && !hosts.isMember(system), "System %s is not a member", system))
                .or(() -> againstOnline(group, system));
    }

    Optional<String> againstOffline(ScriptedResource resource, String system) {
        boolean isNeeded = engine.resources.onlineOf(resource.group, system).stream()
                .anyMatch(parent -> parent.children.contains(resource));
        return when(resource.group.isFrozen, "Group %s is frozen", resource.group.name)
                .or(() -> when(!hosts.runsMonitor(system), "System %s is not running", system))
                .or(() -> when(resource.type.equals("Phantom"), "Resource %s follows its group", resource.name))
                .or(() -> when(resource.isPersistent(), "Resource %s cannot be taken offline", resource.name))
                .or(() -> when(isNeeded, "A parent of resource %s is online on system %s", resource.name, system));
    }

    /** Why the group cannot run on this system, wherever it runs now. */
    Optional<String> againstSystem(ScriptedGroup group, String system) {
        boolean isFaulted = engine.faulted.contains(new Instance(group, system));
        boolean isDisabled = group.disabledSystems.contains(system);
        boolean isAutoDisabled =
                group.isParallel ? group.autoDisabledSystems.contains(system) : !group.autoDisabledSystems.isEmpty();
        return when(group.isFrozen, "Group %s is frozen", group.name)
                .or(() -> when(!group.priorities.containsKey(system), "System %s is not in the SystemList", system))
                .or(() -> when(!hosts.runsMonitor(system), "System %s is not running", system))
                .or(() -> when(engine.frozenSystems.contains(system), "System %s is frozen", system))
                .or(() -> when(isDisabled, "Group %s is not enabled on system %s", group.name, system))
                .or(() -> when(isAutoDisabled, "Group %s is auto-disabled in the cluster", group.name))
                .or(() -> when(isFaulted, "Group %s is faulted on system %s", group.name, system))
                .or(() -> when(!fits(group, system), "System %s does not meet the prerequisites", system))
                .or(() -> when(
                        !suitsChildren(group, system) || !suitsParents(group, system),
                        "Group dependency is not met if group %s goes online on system %s",
                        group.name,
                        system));
    }

    /** Each group that is online, starting or stopping on a system uses up its Prerequisites there. */
    private boolean fits(ScriptedGroup group, String system) {
        return group.prerequisites.keySet().stream().allMatch(key -> {
            int wanted = engine.groups.values().stream()
                    .filter(each -> each == group || engine.activeOn(each).contains(system))
                    .mapToInt(each -> each.prerequisites.getOrDefault(key, 0))
                    .sum();
            return wanted <= engine.limits.getOrDefault(system, Map.of()).getOrDefault(key, 0);
        });
    }

    boolean hasLostChild(ScriptedGroup group, String system) {
        return group.children.entrySet().stream()
                .anyMatch(link -> link.getValue().isBinding()
                        && !link.getValue().holds(system, engine.onlineOn(hosts.group(link.getKey()))));
    }

    private boolean suitsChildren(ScriptedGroup group, String system) {
        return group.children.entrySet().stream().allMatch(link -> {
            ScriptedGroup child = hosts.group(link.getKey());
            boolean excludes = link.getValue() == Dependency.OFFLINE_LOCAL;
            return link.getValue().holds(system, excludes ? engine.activeOn(child) : engine.onlineOn(child));
        });
    }

    /** A soft parent may run without its child, but the child may not start where that contradicts their link. */
    private boolean suitsParents(ScriptedGroup group, String system) {
        return parents(
                        group,
                        (link, parent) -> (!group.isParallel || link == Dependency.OFFLINE_LOCAL)
                                && !link.holds(parent, List.of(system)))
                .isEmpty();
    }

    /** @param test gets the link of each active parent, and its system */
    private List<Instance> parents(ScriptedGroup child, BiPredicate<Dependency, String> test) {
        return engine.groups.values().stream()
                .filter(parent -> parent.children.containsKey(child.name))
                .flatMap(parent -> engine.activeOn(parent).stream().map(system -> new Instance(parent, system)))
                .filter(parent -> test.test(parent.group().children.get(child.name), parent.system()))
                .toList();
    }

    private static Optional<String> when(boolean applies, String reason, Object... names) {
        return applies ? Optional.of(reason.formatted(names)) : Optional.empty();
    }
}

package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.vcs.GroupContents.ProgramOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Finds the service groups that must stop for nodes to leave, and their order: those active there, and those elsewhere
 * that would lose a firm child. The CVM group is excluded. A part of {@link GroupPlanner}.
 */
final class GroupStops {

    /** A group on one system. */
    record Instance(ServiceGroup group, String system) {

        String name() {
            return group.name();
        }
    }

    private static final Comparator<Instance> BY_NAME =
            Comparator.comparing(Instance::name).thenComparing(Instance::system);

    private final Vcs vcs;
    private final Collection<String> hosts;
    private final Set<String> usingOthers;
    private final Set<Instance> stopped = new TreeSet<>(BY_NAME);
    private final Set<Instance> late = new TreeSet<>(BY_NAME);

    GroupStops(Vcs vcs, Collection<String> hosts, Set<String> usingOthers) {
        this.vcs = vcs;
        this.hosts = hosts;
        this.usingOthers = usingOthers;
        List<Instance> active = vcs.groups().stream()
                .filter(group -> !group.isCvm())
                .flatMap(group -> group.activeSystems().stream().map(system -> new Instance(group, system)))
                .toList();
        stop(active.stream().filter(this::isOnHost).toList(), active);
        stopped.stream().filter(one -> isOnHost(one) && one.group().mounts()).forEach(this::markLate);
    }

    private void stop(List<Instance> found, List<Instance> active) {
        if (stopped.addAll(found)) {
            stop(losingAFirmChild(active), active);
        }
    }

    private List<Instance> losingAFirmChild(List<Instance> active) {
        Placement before = Placement.of(vcs, ServiceGroup::isActive);
        Placement after = remaining(ServiceGroup::isActive);
        return active.stream()
                .filter(parent -> parent.group().links().stream()
                        .anyMatch(link -> link.firm()
                                && before.serves(link, parent.system())
                                && !after.serves(link, parent.system())))
                .toList();
    }

    private void markLate(Instance instance) {
        if (late.add(instance)) {
            stopped.stream().filter(other -> needs(instance, other)).forEach(this::markLate);
        }
    }

    /** A group needs the children that it is linked to. It also needs any group whose mount contains one of its own. */
    private static boolean needs(Instance parent, Instance child) {
        return !parent.name().equals(child.name())
                && (parent.group().requires().contains(child.name())
                        || parent.group().mountsBelow(child.group()));
    }

    boolean isOnHost(Instance instance) {
        return hosts.contains(instance.system());
    }

    /** Whether it stops after the drain: it mounts file systems on the leaving node, or a late group needs it. */
    boolean isLate(Instance instance) {
        return late.contains(instance);
    }

    /** Says when the group's programs stop. Those of a group that a mount may need must wait until that mount has gone. */
    ProgramOrder programOrder(Instance instance) {
        boolean isRequired =
                late.stream().anyMatch(parent -> parent.group().requires().contains(instance.name()));
        boolean mayHoldOthers =
                usingOthers.contains(instance.name()) || late.stream().anyMatch(inner -> needs(inner, instance));
        return isLate(instance) && mayHoldOthers && !isRequired ? ProgramOrder.FIRST : ProgramOrder.AFTER_PARENTS;
    }

    /** Returns the groups in this state that the leave does not touch. */
    Placement remaining(BiPredicate<ServiceGroup, String> state) {
        return Placement.of(
                vcs,
                (group, system) -> state.test(group, system)
                        && !hosts.contains(system)
                        && !stopped.contains(new Instance(group, system)));
    }

    /** Parents come before their children, and late groups last. A cycle, which VCS forbids, is cut at the first name. */
    List<Instance> inOrder() {
        List<Instance> left = new ArrayList<>(stopped);
        // a group that only mounts goes after those whose programs might use it without a link
        left.sort(Comparator.comparing(this::isLate)
                .thenComparing(one -> isLate(one) && !one.group().runsPrograms(one.system()))
                .thenComparing(one -> programOrder(one) != ProgramOrder.FIRST)
                .thenComparing(one -> !isLate(one) && late.stream().anyMatch(child -> isDownFor(one, child))));
        List<Instance> order = new ArrayList<>();
        while (!left.isEmpty()) {
            Instance next = left.stream()
                    .filter(one -> isLate(one) == isLate(left.get(0)))
                    .filter(one -> left.stream().noneMatch(other -> needs(other, one)))
                    .min(Comparator.comparing(one -> order.stream().noneMatch(parent -> isDownFor(parent, one))))
                    .orElse(left.get(0));
            order.add(next);
            left.remove(next);
        }
        return order;
    }

    /** Whether the parent waits for the child to move. No other group should then move between the two. */
    private static boolean isDownFor(Instance parent, Instance child) {
        return !child.group().parallel() && parent.group().requires().contains(child.name());
    }
}

package io.quiesce.stacks.vxvm.vcs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The resources of one service group. {@link #all} lists each before those that it depends on. Pure. */
public record Resources(List<Resource> all) {

    /** A cycle, which VCS forbids, is cut at the first name. */
    public Resources {
        List<Resource> left = new ArrayList<>(all);
        left.sort(Comparator.comparing(Resource::name));
        List<Resource> topDown = new ArrayList<>();
        while (!left.isEmpty()) {
            Set<String> needed =
                    left.stream().flatMap(parent -> parent.children().stream()).collect(Collectors.toSet());
            Resource next = left.stream()
                    .filter(one -> !needed.contains(one.name()))
                    .findFirst()
                    .orElse(left.get(0));
            topDown.add(next);
            left.remove(next);
        }
        all = List.copyOf(topDown);
    }

    public List<String> names(Predicate<Resource> isWanted) {
        return all.stream().filter(isWanted).map(Resource::name).toList();
    }

    /** Returns those that VCS would stop on the system. It does not touch a disabled one, whatever its state says. */
    public List<Resource> active(String system) {
        return all.stream()
                .filter(one -> one.isManaged(system) && one.state(system) != Resource.State.OFFLINE)
                .toList();
    }

    /** Returns the programs among these resources that can stop while all storage stays online, from the top down. */
    List<String> programsAboveStorage(Collection<String> among) {
        Set<String> needed = new HashSet<>();
        all.forEach(one -> {
            if (one.isStorage() || needed.contains(one.name())) {
                needed.addAll(one.children());
            }
        });
        return names(one -> among.contains(one.name()) && one.isProgram() && !needed.contains(one.name()));
    }

    /** Returns the programs that may have files on shared storage, but must run for as long as another mount exists. */
    public List<String> programsBetweenMounts(Collection<String> among) {
        Set<String> onMounts = new HashSet<>();
        for (int i = all.size() - 1; i >= 0; i--) {
            Resource one = all.get(i);
            if (!one.shared().isEmpty() || !Collections.disjoint(one.children(), onMounts)) {
                onMounts.add(one.name());
            }
        }
        List<String> above = programsAboveStorage(among);
        return names(one -> among.contains(one.name())
                && one.isProgram()
                && onMounts.contains(one.name())
                && !above.contains(one.name()));
    }

    /** Returns those of the expected resources that are not online on the system, from the top down. */
    List<String> missing(Collection<String> expected, String system) {
        return names(one -> expected.contains(one.name()) && one.isMissing(system));
    }

    /** Returns the resources that {@code hagrp -online} would start on the system. It skips what only disabled ones need. */
    public List<String> toStart(String system) {
        Set<String> skipped = new HashSet<>(disabledOn(system));
        for (Resource one : all) {
            List<String> parents = names(parent -> parent.children().contains(one.name()));
            if (!parents.isEmpty() && skipped.containsAll(parents)) {
                skipped.add(one.name());
            }
        }
        return names(one -> one.autoStart() && one.isMissing(system) && !skipped.contains(one.name()));
    }

    List<String> disabledOn(String system) {
        return names(one -> one.disabledOn().contains(system));
    }
}

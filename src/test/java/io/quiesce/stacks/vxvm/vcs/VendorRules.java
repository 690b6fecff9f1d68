package io.quiesce.stacks.vxvm.vcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A cluster that accepts or refuses {@code hagrp} and {@code hares} by the rules of the Cluster Server Administrator's Guide, chapter
 * "The role of service group dependencies". It uses no decision of the product. It also objects to an unmount under a
 * running program.
 */
final class VendorRules {

    /**
     * @param programs its resources above the storage; each depends on the next
     * @param point where it mounts a cluster file system; empty if it does not
     * @param online the systems on which it runs, fully or in part
     * @param stopped by system, the programs that are offline while the group runs
     */
    record Group(
            String name,
            boolean parallel,
            List<String> programs,
            String point,
            List<String> systems,
            Set<String> faulted,
            Set<String> disabled,
            Set<String> online,
            Map<String, Set<String>> stopped) {

        boolean runs(String program, String system) {
            return online.contains(system) && !stoppedOn(system).contains(program);
        }

        Set<String> stoppedOn(String system) {
            return stopped.computeIfAbsent(system, any -> new TreeSet<>());
        }
    }

    /** @param relationship as {@code hagrp -dep} prints it */
    record Link(Group parent, Group child, String relationship) {

        boolean is(String words) {
            return relationship.contains(words);
        }
    }

    final Map<String, Group> groups = new TreeMap<>();
    final List<Link> links = new ArrayList<>();
    final Set<String> frozen = new TreeSet<>();

    List<Link> below(Group parent) {
        return links.stream().filter(link -> link.parent() == parent).toList();
    }

    List<Link> above(Group child) {
        return links.stream().filter(link -> link.child() == child).toList();
    }

    /** Returns the rules that {@code hagrp -online} would break. */
    List<String> againstOnline(Group group, String system) {
        List<String> broken = new ArrayList<>();
        rule(broken, "the system is in the SystemList", group.systems().contains(system));
        rule(broken, "the system is not frozen", !frozen.contains(system));
        rule(broken, "the group is enabled there", !group.disabled().contains(system));
        rule(broken, "the group is not faulted there", !group.faulted().contains(system));
        rule(
                broken,
                "a failover group runs once",
                group.parallel() || group.online().isEmpty());
        for (Link link : below(group)) {
            Set<String> child = link.child().online();
            rule(broken, "the child is online", !link.is("online") || !child.isEmpty());
            rule(
                    broken,
                    "a local child runs in full",
                    !link.is("online local") || link.child().stoppedOn(system).isEmpty());
            rule(broken, "a local child is on the system", !link.is("online local") || child.contains(system));
            rule(broken, "a remote child is not on the system", !link.is("remote") || !child.contains(system));
            rule(broken, "an offline child is not on the system", !link.is("offline") || !child.contains(system));
        }
        for (Link link : above(group)) {
            Set<String> parent = link.parent().online();
            rule(
                    broken,
                    "a failover child joins its local parent",
                    !link.is("online local") || group.parallel() || parent.isEmpty() || parent.contains(system));
            rule(broken, "a child avoids its remote parent", !link.is("remote") || !parent.contains(system));
            rule(broken, "a child avoids its offline parent", !link.is("offline") || !parent.contains(system));
        }
        return broken;
    }

    /** Returns the rules that {@code hagrp -offline} would break. */
    List<String> againstOffline(Group group, String system) {
        List<String> broken = new ArrayList<>();
        rule(broken, "the group is online there", group.online().contains(system));
        for (Link link : above(group)) {
            Set<String> parent = link.parent().online();
            boolean isNeeded = link.is("local")
                    ? parent.contains(system)
                    : !parent.isEmpty() && group.online().size() == 1;
            rule(broken, "no firm or hard parent needs it", !(isNeeded && (link.is("firm") || link.is("hard"))));
        }
        return broken;
    }

    /** Carries out the command line, and returns the rules that it has broken. */
    List<String> run(String line) {
        String[] words = line.replace("'", "").split(" ");
        if (words[0].equals("hares")) {
            return runForResource(words[1].equals("-online"), words[2], words[4]);
        }
        Group group = groups.get(words[2]);
        List<String> broken = new ArrayList<>();
        boolean switches = words[1].equals("-switch");
        rule(broken, "only a failover group is switched", !switches || !group.parallel());
        if (!words[1].equals("-online")) {
            String from = switches ? String.join("", group.online()) : words[4];
            broken.addAll(againstOffline(group, from));
            rule(
                    broken,
                    "no program loses its mount",
                    group.point().isEmpty()
                            || group.programs().stream().noneMatch(program -> group.runs(program, from)));
            rule(
                    broken,
                    "a switch leaves no program behind",
                    !switches || group.stoppedOn(from).isEmpty());
            group.online().remove(from);
            group.stoppedOn(from).clear();
        }
        if (!words[1].equals("-offline")) {
            broken.addAll(againstOnline(group, words[4]));
            group.online().add(words[4]);
        }
        return broken;
    }

    private List<String> runForResource(boolean starts, String program, String system) {
        Group group = groups.values().stream()
                .filter(one -> one.programs().contains(program))
                .findFirst()
                .orElseThrow();
        int index = group.programs().indexOf(program);
        List<String> broken = new ArrayList<>();
        if (starts) {
            rule(broken, "the group runs there", group.online().contains(system));
            rule(broken, "the program is offline", group.stoppedOn(system).contains(program));
            group.stoppedOn(system)
                    .removeAll(group.programs().subList(index, group.programs().size()));
        } else {
            broken.addAll(againstOffline(group, system));
            rule(
                    broken,
                    "its parents are offline",
                    group.stoppedOn(system).containsAll(group.programs().subList(0, index)));
            rule(broken, "the program is online", group.stoppedOn(system).add(program));
        }
        return broken;
    }

    private static void rule(List<String> broken, String rule, boolean holds) {
        if (!holds) {
            broken.add(rule);
        }
    }
}

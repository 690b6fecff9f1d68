package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Unreadable;
import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.AttributeTable.AttributeRow;
import io.quiesce.stacks.vxvm.VeritasOutput;
import io.quiesce.stacks.vxvm.vcs.GroupDependencies;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a {@link Vcs} from the output of the VCS probes. Refuses output in which a row for a state or for flags is
 * missing, because truncated output could hide a problem.
 */
final class VcsAnswers {

    static final String STATES = "hagrp -state";
    static final String GROUPS = "hagrp -display -attribute Parallel Frozen TFrozen SystemList";
    static final String RESOURCES = "hares -display -attribute Group Type State Flags MountPoint CVMDeportOnOffline";
    static final String ENGINE = "haclus -value EngineShutdown";

    private static final Pattern SHUTDOWN_WORD = Pattern.compile("[A-Z][A-Za-z]+");
    private static final Pattern STATE_OF_GROUP = Pattern.compile("\\S+\\s+State\\s+\\S+\\s+\\S.*");
    private static final Set<String> TROUBLES = Set.of("ADMIN_WAIT", "UNABLE_TO_OFFLINE");

    private final AttributeTable states;
    private final AttributeTable groups;
    private final AttributeTable resources;
    private final Map<String, Set<String>> requires;

    VcsAnswers(List<String> states, List<String> groups, List<String> resources, List<String> dependencies) {
        this.states = AttributeTable.read(STATES, states);
        this.groups = AttributeTable.read(GROUPS, groups);
        this.resources = AttributeTable.read(RESOURCES, resources);
        this.requires = GroupDependencies.read(dependencies);
    }

    /** Returns the sections that must have exit code 0 if VCS answers. A cluster without groups needs fewer. */
    static Set<String> requiredSections(Section summary) {
        return SystemSummary.hasGroups(summary.lines())
                ? Set.of("states", "attributes", "resources", "engine")
                : Set.of("engine");
    }

    /** Parses the VCS sections. The caller must have checked that VCS answered. */
    static Vcs read(Sections sections) {
        Function<String, List<String>> lines =
                part -> Probes.only(sections, MemberAnswers.WHAT, part).lines();
        Map<String, String> systems = SystemSummary.read(lines.apply("summary"));
        if (!SystemSummary.hasGroups(lines.apply("summary"))) {
            requireNoGroup(lines.apply("states"));
            return new Vcs(systems, List.of(), List.of(), engineShutdown(lines.apply("engine")), List.of());
        }
        return new VcsAnswers(
                        lines.apply("states"),
                        lines.apply("attributes"),
                        lines.apply("resources"),
                        lines.apply("dependencies"))
                .vcs(systems, lines.apply("engine"));
    }

    /** Confirms a summary without groups. If {@code hagrp -state} lists a group, the summary was truncated. */
    private static void requireNoGroup(List<String> states) {
        if (states.stream().anyMatch(line -> STATE_OF_GROUP.matcher(line).matches())) {
            throw new Unreadable(STATES, String.join("\n", states), "no group, since hastatus -sum shows none");
        }
    }

    Vcs vcs(Map<String, String> systems, List<String> engine) {
        Map<String, List<String>> byGroup = resourcesByGroup();
        List<ServiceGroup> all = byGroup.entrySet().stream()
                .map(entry -> group(entry.getKey(), entry.getValue()))
                .toList();
        List<ResourceTrouble> troubles = new ArrayList<>();
        List<String> deporting = new ArrayList<>();
        for (String resource : resources.objects()) {
            troubles.addAll(troubles(resource));
            if (!resources.of(resource, "CVMDeportOnOffline").isEmpty()
                    && resources.isOn(resource, "CVMDeportOnOffline")) {
                deporting.add(resource);
            }
        }
        return new Vcs(systems, all, troubles, engineShutdown(engine), deporting);
    }

    /** The resources of each group; a group without any has an empty list. */
    private Map<String, List<String>> resourcesByGroup() {
        Map<String, List<String>> byGroup = new TreeMap<>();
        groups.objects().forEach(group -> byGroup.put(group, new ArrayList<>()));
        if (!states.objects().equals(byGroup.keySet())) {
            throw states.printed().lacks("the groups " + byGroup.keySet());
        }
        for (String resource : resources.objects()) {
            List<String> siblings = byGroup.get(resources.value(resource, "Group"));
            if (siblings == null) {
                throw resources.printed().lacks("known groups, such as " + byGroup.keySet());
            }
            siblings.add(resource);
        }
        requires.forEach((parent, children) -> {
            if (!byGroup.containsKey(parent) || !byGroup.keySet().containsAll(children)) {
                throw new Unreadable("hagrp -dep", parent + " " + children, "groups of " + byGroup.keySet());
            }
        });
        return byGroup;
    }

    private ServiceGroup group(String name, List<String> ownResources) {
        List<String> systems = systems(name);
        Map<String, Set<String>> flags = flagsBySystem(name, systems);
        Set<String> types = new TreeSet<>();
        Set<String> points = new TreeSet<>();
        for (String resource : ownResources) {
            String type = resources.requiredValue(resource, "Type");
            types.add(type);
            if (type.equals("CFSMount")) {
                points.add(resources.requiredValue(resource, "MountPoint"));
            }
        }
        boolean frozen = groups.isOn(name, "Frozen");
        boolean temporarilyFrozen = groups.isOn(name, "TFrozen");
        return new ServiceGroup(
                name,
                isParallel(name),
                frozen || temporarilyFrozen,
                systems,
                flags,
                types,
                points,
                requires.getOrDefault(name, Set.of()));
    }

    private Map<String, Set<String>> flagsBySystem(String name, List<String> systems) {
        Map<String, Set<String>> flags = new TreeMap<>();
        for (AttributeRow row : states.of(name, "State")) {
            Set<String> state = states.flags(row);
            if (state.isEmpty()) {
                throw states.printed().refuse(row.line(), "a state");
            }
            flags.put(row.system(), state);
        }
        if (!flags.keySet().equals(new TreeSet<>(systems))) {
            throw states.printed().lacks("a state of " + name + " on each of " + systems);
        }
        return flags;
    }

    /** VCS prints 0 for a failover group, 1 for a parallel group and 2 for a hybrid, which counts as parallel. */
    private boolean isParallel(String group) {
        return switch (groups.value(group, "Parallel")) {
            case "0" -> false;
            case "1", "2" -> true;
            default -> throw groups.printed().lacks("Parallel of " + group + " as 0, 1 or 2");
        };
    }

    /** {@code serverA 0 serverB 1}: each system with its priority. */
    private List<String> systems(String group) {
        String[] words = groups.value(group, "SystemList").split("\\s+");
        Set<String> systems = new LinkedHashSet<>();
        for (int i = 0; i < words.length; i += 2) {
            if (i + 1 == words.length || !words[i + 1].matches("\\d+") || !systems.add(words[i])) {
                throw groups.printed().lacks("the SystemList of " + group + " as names and priorities");
            }
        }
        return List.copyOf(systems);
    }

    /** A flag that the guide does not list counts as a trouble too. */
    private List<ResourceTrouble> troubles(String resource) {
        List<AttributeRow> stateRows = resources.of(resource, "State");
        List<AttributeRow> flagRows = resources.of(resource, "Flags");
        if (stateRows.isEmpty() || !systemsOf(stateRows).equals(systemsOf(flagRows))) {
            throw resources.printed().lacks("State and Flags of " + resource + " on the same systems");
        }
        Map<String, Set<String>> bySystem = new TreeMap<>();
        Stream.concat(stateRows.stream(), flagRows.stream())
                .forEach(row -> bySystem.computeIfAbsent(row.system(), system -> new TreeSet<>())
                        .addAll(resources.flags(row)));
        List<ResourceTrouble> troubles = new ArrayList<>();
        bySystem.forEach((system, flags) -> flags.stream()
                .filter(flag -> TROUBLES.contains(flag) || !AttributeTable.isKnownFlag(flag))
                .forEach(flag -> troubles.add(new ResourceTrouble(resource, system, flag))));
        return troubles;
    }

    private static Set<String> systemsOf(List<AttributeRow> rows) {
        return rows.stream().map(AttributeRow::system).collect(Collectors.toSet());
    }

    static String engineShutdown(List<String> lines) {
        return VeritasOutput.ascii(ENGINE, lines).onlyLine(SHUTDOWN_WORD, "one word such as Enable");
    }
}

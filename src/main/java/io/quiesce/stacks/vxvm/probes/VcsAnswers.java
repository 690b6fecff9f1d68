package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.AttributeTable.AttributeRow;
import io.quiesce.stacks.vxvm.VeritasOutput;
import io.quiesce.stacks.vxvm.vcs.GroupDependencies;
import io.quiesce.stacks.vxvm.vcs.GroupLink;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a {@link Vcs} from the output of the VCS probes. Refuses output in which a row for a state or for flags is
 * missing, because truncated output could hide a problem.
 */
final class VcsAnswers {

    static final String STATES = "hagrp -state -localclus";
    static final String GROUPS = "hagrp -display -attribute Parallel Frozen TFrozen SystemList -localclus";
    static final String RESOURCES =
            "hares -display -attribute Group Type State Flags MountPoint CVMDeportOnOffline -localclus";
    static final String ENGINE = "haclus -value EngineShutdown";

    private static final Pattern SHUTDOWN_WORD = Pattern.compile("[A-Z][A-Za-z]+");
    private static final Pattern STATE_OF_GROUP = Pattern.compile("\\S+\\s+State\\s+\\S+\\s+\\S.*");
    private static final Set<String> TROUBLES = Set.of("ADMIN_WAIT", "UNABLE_TO_OFFLINE");

    private final AttributeTable states;
    private final AttributeTable groups;
    private final AttributeTable resources;
    private final Map<String, List<GroupLink>> links;

    VcsAnswers(
            AttributeTable states,
            AttributeTable groups,
            AttributeTable resources,
            Map<String, List<GroupLink>> links) {
        this.states = states;
        this.groups = groups;
        this.resources = resources;
        this.links = links;
    }

    /**
     * Parses the VCS sections; empty if one of them fails. The caller must have checked that VCS answered.
     *
     * @param optional reads {@code EngineShutdown}, which only a reboot needs
     */
    static Optional<Vcs> read(SectionReader reader, SectionReader optional) {
        Optional<SystemSummary> summary = reader.parse("summary", SystemSummary::read);
        String engine = optional.parse("engine", VcsAnswers::engineShutdown).orElse("");
        if (summary.isPresent() && !summary.get().hasGroups()) {
            return reader.attempt(() -> {
                requireNoGroup(reader.part("states").lines());
                return new Vcs(summary.get().states(), summary.get().frozen(), List.of(), List.of(), engine, List.of());
            });
        }
        var states = reader.parse("states", lines -> AttributeTable.read(STATES, lines));
        var groups = reader.parse("attributes", lines -> AttributeTable.read(GROUPS, lines));
        var resources = reader.parse("resources", lines -> AttributeTable.read(RESOURCES, lines));
        // hagrp -dep fails where there are no dependencies
        var links = reader.attempt(
                () -> GroupDependencies.read(reader.part("dependencies").lines()));
        if (Stream.of(summary, states, groups, resources, links).anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        VcsAnswers answers = new VcsAnswers(states.get(), groups.get(), resources.get(), links.get());
        return reader.attempt(() -> answers.vcs(summary.get(), engine));
    }

    /** Confirms a summary without groups. If {@code hagrp -state} lists a group, the summary was truncated. */
    private static void requireNoGroup(List<String> states) {
        if (states.stream().anyMatch(line -> STATE_OF_GROUP.matcher(line).matches())) {
            throw new UnreadableOutputException(
                    STATES, String.join("\n", states), "no group, since hastatus -sum shows none");
        }
    }

    Vcs vcs(SystemSummary summary, String engineShutdown) {
        Map<String, List<String>> byGroup = resourcesByGroup();
        List<ServiceGroup> all = byGroup.entrySet().stream()
                .map(entry -> group(entry.getKey(), entry.getValue()))
                .toList();
        List<ResourceTrouble> troubles = new ArrayList<>();
        List<String> deporting = new ArrayList<>();
        for (String resource : resources.objects()) {
            troubles.addAll(troubles(resource));
            if (!resources.findRows(resource, "CVMDeportOnOffline").isEmpty()
                    && resources.isOn(resource, "CVMDeportOnOffline")) {
                deporting.add(resource);
            }
        }
        return new Vcs(summary.states(), summary.frozen(), all, troubles, engineShutdown, deporting);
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
        links.forEach((parent, own) -> {
            List<String> children = own.stream().map(GroupLink::child).toList();
            if (!byGroup.containsKey(parent) || !byGroup.keySet().containsAll(children)) {
                throw new UnreadableOutputException(
                        "hagrp -dep", parent + " " + children, "groups of " + byGroup.keySet());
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
            mountPoints(resource, type).forEach(point -> points.add(point.replaceFirst("(?<=.)/+$", "")));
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
                links.getOrDefault(name, List.of()),
                programsBySystem(ownResources));
    }

    /** The agent Mount also manages NFS and bind mounts, and its mount point may differ by system. */
    private Stream<String> mountPoints(String resource, String type) {
        return switch (type) {
            case "CFSMount" -> Stream.of(resources.requiredValue(resource, "MountPoint"));
            case "Mount" ->
                resources.findRows(resource, "MountPoint").stream()
                        .map(AttributeRow::value)
                        .filter(point -> !point.isEmpty());
            default -> Stream.empty();
        };
    }

    private Map<String, Set<String>> programsBySystem(List<String> ownResources) {
        Map<String, Set<String>> programs = new TreeMap<>();
        ownResources.stream()
                .filter(resource -> ServiceGroup.isProgram(resources.value(resource, "Type")))
                .flatMap(resource -> resources.findRows(resource, "State").stream())
                .filter(row -> Collections.disjoint(resources.flags(row), Set.of("OFFLINE", "FAULTED")))
                .forEach(row -> programs.computeIfAbsent(row.system(), system -> new TreeSet<>())
                        .add(row.object()));
        return programs;
    }

    private Map<String, Set<String>> flagsBySystem(String name, List<String> systems) {
        Map<String, Set<String>> flags = new TreeMap<>();
        for (AttributeRow row : states.findRows(name, "State")) {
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

    /** {@code serverA 0 serverB 1}: each system with its priority. VCS prefers the lowest number. */
    private List<String> systems(String group) {
        String[] words = groups.value(group, "SystemList").split("\\s+");
        Map<String, Long> priorities = new LinkedHashMap<>();
        for (int i = 0; i < words.length; i += 2) {
            if (i + 1 == words.length
                    || !words[i + 1].matches("\\d{1,18}")
                    || priorities.put(words[i], Long.valueOf(words[i + 1])) != null) {
                throw groups.printed().lacks("the SystemList of " + group + " as names and priorities");
            }
        }
        return priorities.keySet().stream()
                .sorted(Comparator.comparing(priorities::get))
                .toList();
    }

    /** A flag that the guide does not list counts as a trouble too. */
    private List<ResourceTrouble> troubles(String resource) {
        List<AttributeRow> stateRows = resources.findRows(resource, "State");
        List<AttributeRow> flagRows = resources.findRows(resource, "Flags");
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

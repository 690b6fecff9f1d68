package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.AttributeTable.AttributeRow;
import io.quiesce.stacks.vxvm.VeritasOutput;
import io.quiesce.stacks.vxvm.vcs.GroupDependencies;
import io.quiesce.stacks.vxvm.vcs.GroupLink;
import io.quiesce.stacks.vxvm.vcs.ResourceTables;
import io.quiesce.stacks.vxvm.vcs.Resources;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SystemLimits;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.function.SingletonSupplier;

/**
 * Builds a {@link Vcs} from the output of the VCS probes. Refuses output in which a row for a state or for flags is
 * missing, because truncated output could hide a problem.
 */
final class VcsAnswers {

    static final String STATES = "hagrp -state -localclus";
    static final String GROUPS =
            "hagrp -display -attribute Parallel Frozen TFrozen SystemList Enabled AutoDisabled Prerequisites -localclus";
    static final String RESOURCES =
            "hares -display -attribute Group Type State IState Flags Enabled AutoStart MountPoint"
                    + " BlockDevice DiskGroup Volume CVMDeportOnOffline -localclus";
    static final String ENGINE = "haclus -value EngineShutdown";

    /** Follows the probe of the groups. The limits of the systems matter only if it holds. */
    static final String IF_PREREQUISITES = """
            if printf '%s\\n' "$out" | awk '$2 == "Prerequisites" && NF > 3 {n++} END {exit !n}'; then
            """;

    private static final Pattern SHUTDOWN_WORD = Pattern.compile("[A-Z][A-Za-z]+");
    private static final Pattern STATE_OF_GROUP = Pattern.compile("\\S+\\s+State\\s+\\S+\\s+\\S.*");

    private final AttributeTable states;
    private final AttributeTable groups;
    private final ResourceAnswers resources;
    private final Map<String, List<GroupLink>> links;

    VcsAnswers(
            AttributeTable states,
            AttributeTable groups,
            ResourceAnswers resources,
            Map<String, List<GroupLink>> links) {
        this.states = states;
        this.groups = groups;
        this.resources = resources;
        this.links = links;
    }

    /**
     * Parses the VCS sections; empty if one of them fails. The caller must have checked that VCS answered.
     *
     * @param optional reads {@code EngineShutdown}, which only a reboot needs, and what tells shared storage from private
     */
    static Optional<Vcs> read(SectionReader reader, SectionReader optional) {
        Optional<SystemSummary> summary = reader.parse("summary", SystemSummary::read);
        String engine = optional.parse("engine", VcsAnswers::engineShutdown).orElse("");
        if (summary.isPresent() && !summary.get().hasGroups()) {
            return reader.attempt(() -> {
                requireNoGroup(reader.part("states").lines());
                return new Vcs(
                        summary.get().states(),
                        summary.get().frozen(),
                        List.of(),
                        List.of(),
                        engine,
                        List.of(),
                        SystemLimits.NONE);
            });
        }
        var states = reader.parse("states", lines -> AttributeTable.read(STATES, lines));
        var groups = reader.parse("attributes", lines -> AttributeTable.read(GROUPS, lines));
        var resources = reader.parse("resources", lines -> AttributeTable.read(RESOURCES, lines));
        // hagrp -dep and hares -dep fail where there are no dependencies
        var links = reader.attempt(
                () -> GroupDependencies.read(reader.part("dependencies").lines()));
        var children = reader.attempt(
                () -> ResourceTables.children(reader.part("links").lines()));
        var types = reader.parse("types", ResourceTables::stoppableTypes);
        if (Stream.of(summary, states, groups, resources, links, children, types)
                .anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        ResourceStorage storage = new ResourceStorage(
                resources.get(),
                SingletonSupplier.of(() -> optional.parse("imported", DiskGroup::readAll)),
                SingletonSupplier.of(() -> optional.parse("mounted", MountTable::read)));
        VcsAnswers answers = new VcsAnswers(
                states.get(),
                groups.get(),
                new ResourceAnswers(resources.get(), children.get(), types.get(), storage),
                links.get());
        return reader.attempt(answers::prerequisites)
                .flatMap(needs -> limits(reader, summary.get(), needs))
                .flatMap(limits -> reader.attempt(() -> answers.vcs(summary.get(), engine, limits)));
    }

    private static Optional<SystemLimits> limits(
            SectionReader reader, SystemSummary summary, Map<String, Map<String, Long>> prerequisites) {
        if (prerequisites.values().stream().allMatch(Map::isEmpty)) {
            return Optional.of(SystemLimits.NONE);
        }
        return reader.parse(
                        "limits",
                        lines -> SystemLimits.readLimits(lines, summary.states().keySet()))
                .map(limits -> new SystemLimits(limits, prerequisites));
    }

    private Map<String, Map<String, Long>> prerequisites() {
        Map<String, Map<String, Long>> byGroup = new TreeMap<>();
        groups.rows().stream()
                .filter(row -> row.attribute().equals("Prerequisites"))
                .forEach(row -> byGroup.put(
                        row.object(),
                        SystemLimits.readNumbers(
                                row.value(), () -> groups.printed().refuse(row.line(), "names and numbers"))));
        return byGroup;
    }

    /** Confirms a summary without groups. If {@code hagrp -state} lists a group, the summary was truncated. */
    private static void requireNoGroup(List<String> states) {
        if (states.stream().anyMatch(line -> STATE_OF_GROUP.matcher(line).matches())) {
            throw new UnreadableOutputException(
                    STATES, String.join("\n", states), "no group, since hastatus -sum shows none");
        }
    }

    Vcs vcs(SystemSummary summary, String engineShutdown, SystemLimits limits) {
        Map<String, List<String>> byGroup = resourcesByGroup();
        List<ServiceGroup> all = byGroup.entrySet().stream()
                .map(entry -> group(entry.getKey(), entry.getValue()))
                .toList();
        List<String> known =
                byGroup.values().stream().flatMap(List::stream).sorted().toList();
        return new Vcs(
                summary.states(),
                summary.frozen(),
                all,
                known.stream()
                        .flatMap(resource -> resources.troubles(resource).stream())
                        .toList(),
                engineShutdown,
                known.stream().filter(resources::deports).toList(),
                limits);
    }

    /** The resources of each group. Omits a group without systems: it is half built, runs nowhere and has no state. */
    private Map<String, List<String>> resourcesByGroup() {
        Map<String, List<String>> byGroup = new TreeMap<>();
        groups.objects().forEach(group -> byGroup.put(group, new ArrayList<>()));
        for (String resource : resources.table().objects()) {
            List<String> siblings = byGroup.get(resources.table().value(resource, "Group"));
            if (siblings == null) {
                throw resources.table().printed().lacks("known groups, such as " + byGroup.keySet());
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
        byGroup.keySet().removeIf(group -> groups.value(group, "SystemList").isEmpty());
        if (!states.objects().equals(byGroup.keySet())) {
            throw states.printed().lacks("the groups " + byGroup.keySet());
        }
        return byGroup;
    }

    private ServiceGroup group(String name, List<String> ownResources) {
        List<String> systems = systems(name);
        boolean frozen = groups.isOn(name, "Frozen");
        boolean temporarilyFrozen = groups.isOn(name, "TFrozen");
        return new ServiceGroup(
                name,
                isParallel(name),
                frozen || temporarilyFrozen,
                systems,
                flagsBySystem(name, systems),
                new Resources(ownResources.stream()
                        .map(resource -> resources.resource(resource, systems))
                        .toList()),
                links.getOrDefault(name, List.of()),
                groups.systemsWith(name, "Enabled", false, systems),
                groups.systemsWith(name, "AutoDisabled", true, systems));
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
        Map<String, Long> priorities = SystemLimits.readNumbers(
                groups.value(group, "SystemList"),
                () -> groups.printed().lacks("the SystemList of " + group + " as names and priorities"));
        return priorities.keySet().stream()
                .sorted(Comparator.comparing(priorities::get))
                .toList();
    }

    static String engineShutdown(List<String> lines) {
        return VeritasOutput.ascii(ENGINE, lines).onlyLine(SHUTDOWN_WORD, "one word such as Enable");
    }
}

package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.AttributeTable.AttributeRow;
import io.quiesce.stacks.vxvm.vcs.Resource;
import io.quiesce.stacks.vxvm.vcs.ResourceTables;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds each {@link Resource} from the output of {@code hares} and {@code hatype}. A part of {@link VcsAnswers}.
 *
 * @param children the children of each parent resource
 * @param stoppableTypes whether VCS stops the resources of each type
 */
record ResourceAnswers(
        AttributeTable table,
        Map<String, Set<String>> children,
        Map<String, Boolean> stoppableTypes,
        ResourceStorage storage) {

    private static final Set<String> TROUBLES = Set.of("ADMIN_WAIT", "UNABLE_TO_OFFLINE");

    Resource resource(String name, List<String> systems) {
        String type = table.requiredValue(name, "Type");
        Boolean stoppable = stoppableTypes.get(type);
        if (stoppable == null) {
            throw new UnreadableOutputException(
                    ResourceTables.TYPES, stoppableTypes.keySet().toString(), "the type " + type);
        }
        Map<String, Resource.State> states = new TreeMap<>();
        table.findRows(name, "State").forEach(row -> states.put(row.system(), state(row)));
        return new Resource(
                name,
                type,
                stoppable,
                table.systemsWith(name, "AutoStart", false, systems).isEmpty(),
                children.getOrDefault(name, Set.of()),
                storage.mountPoints(name),
                states,
                table.systemsWith(name, "Enabled", false, systems),
                systemsInDoubt(name),
                storage.sharedStorage(name));
    }

    private Set<String> systemsInDoubt(String resource) {
        return systemsOf(Stream.of("State", "Flags")
                .flatMap(attribute -> table.findRows(resource, attribute).stream())
                .filter(row -> !Collections.disjoint(table.flags(row), Set.of("UNKNOWN", "STATE_UNKNOWN")))
                .toList());
    }

    /** While one resource starts or stops by itself, its group may look settled. Only {@code IState} tells. */
    private Resource.State state(AttributeRow state) {
        String awaited = table.findRows(state.object(), "IState").stream()
                .filter(row -> row.system().equals(state.system()))
                .map(row -> row.value().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        if (awaited.startsWith("waiting to go ")) {
            return awaited.startsWith("waiting to go online") ? Resource.State.STARTING : Resource.State.STOPPING;
        }
        return Collections.disjoint(table.flags(state), Set.of("OFFLINE", "FAULTED"))
                ? Resource.State.ONLINE
                : Resource.State.OFFLINE;
    }

    boolean deports(String resource) {
        return !table.findRows(resource, "CVMDeportOnOffline").isEmpty() && table.isOn(resource, "CVMDeportOnOffline");
    }

    /** A flag that the guide does not list counts as a trouble too. */
    List<ResourceTrouble> troubles(String resource) {
        List<AttributeRow> stateRows = table.findRows(resource, "State");
        List<AttributeRow> flagRows = table.findRows(resource, "Flags");
        if (stateRows.isEmpty() || !systemsOf(stateRows).equals(systemsOf(flagRows))) {
            throw table.printed().lacks("State and Flags of " + resource + " on the same systems");
        }
        Map<String, Set<String>> bySystem = new TreeMap<>();
        Stream.concat(stateRows.stream(), flagRows.stream())
                .forEach(row -> bySystem.computeIfAbsent(row.system(), system -> new TreeSet<>())
                        .addAll(table.flags(row)));
        List<ResourceTrouble> troubles = new ArrayList<>();
        bySystem.forEach((system, flags) -> flags.stream()
                .filter(flag -> TROUBLES.contains(flag) || !AttributeTable.isKnownFlag(flag))
                .forEach(flag -> troubles.add(new ResourceTrouble(resource, system, flag))));
        return troubles;
    }

    private static Set<String> systemsOf(List<AttributeRow> rows) {
        return rows.stream().map(AttributeRow::system).collect(Collectors.toSet());
    }
}

package io.quiesce.story.scripted;

import io.quiesce.stacks.vxvm.probes.Framed;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What hastatus, hagrp, hares and hatype print about {@link ScriptedVcs}. */
final class VcsTables {

    private static final String GROUP_HEADER = "#Group Attribute System Value\n";

    private final ScriptedVcs hosts;
    private final VcsEngine engine;

    VcsTables(ScriptedVcs hosts, VcsEngine engine) {
        this.hosts = hosts;
        this.engine = engine;
    }

    Framed addTo(Framed sections, String node) {
        return sections.part("summary", summary())
                .part("states", GROUP_HEADER + eachGroup(this::states))
                .part("attributes", GROUP_HEADER + eachGroup(VcsTables::attributes))
                .part("resources", eachResource(this::resourceStates))
                .part("limits", "#System Attribute Value\n" + limits())
                .part("imported", hosts.diskGroupList(node))
                .part("mounted", hosts.mountTable(node))
                .part("dependencies", "#Parent Child Relationship\n" + eachGroup(VcsTables::links))
                .part("links", "#Group Parent Child\n" + eachGroup(VcsTables::resourceLinks))
                .part("types", "#Type Attribute Value\n" + operations());
    }

    String programs() {
        return eachResource(resource -> {
            if (resource.type.equals(ScriptedResource.SHARE)) {
                return "%s PathName global %s\n".formatted(resource.name, resource.path);
            }
            return resource.namesProgram
                    ? "%s MonitorProcesses global /opt/bin/%s\n".formatted(resource.name, resource.program)
                    : "";
        });
    }

    private String summary() {
        StringBuilder text = new StringBuilder("-- SYSTEM STATE\n-- System State Frozen\n");
        for (String node : hosts.nodes()) {
            int frozen = engine.frozenSystems.contains(node) ? 1 : 0;
            text.append("A  %s %s %d\n".formatted(node, hosts.systemState(node), frozen));
        }
        return text + "-- GROUP STATE\n-- Group System Probed AutoDisabled State\n" + eachGroup(this::summary);
    }

    private String summary(ScriptedGroup group) {
        return eachSystem(
                group,
                system -> "B  %s %s Y %s %s\n"
                        .formatted(
                                group.name,
                                system,
                                group.autoDisabledSystems.contains(system) ? "Y" : "N",
                                hosts.state(group, system)));
    }

    private String states(ScriptedGroup group) {
        return eachSystem(
                group, system -> "%s State %s |%s|\n".formatted(group.name, system, hosts.state(group, system)));
    }

    private static String attributes(ScriptedGroup group) {
        String bySystem = eachSystem(
                group,
                system -> "%1$s AutoDisabled %2$s %3$d\n%1$s Enabled %2$s %4$d\n"
                        .formatted(
                                group.name,
                                system,
                                bit(group.autoDisabledSystems.contains(system)),
                                bit(!group.disabledSystems.contains(system))));
        return """
                %1$s Frozen global %2$d
                %1$s Parallel global %3$d
                %1$s Prerequisites global %6$s
                %1$s SystemList global %4$s
                %1$s TFrozen global 0
                %5$s#
                """.formatted(
                        group.name,
                        bit(group.isFrozen),
                        bit(group.isParallel),
                        pairs(group.priorities),
                        bySystem,
                        pairs(group.prerequisites));
    }

    private String limits() {
        return hosts.nodes().stream()
                .map(node -> "%s Limits %s\n".formatted(node, pairs(engine.limits.getOrDefault(node, Map.of()))))
                .collect(Collectors.joining());
    }

    private static String pairs(Map<String, Integer> association) {
        return association.entrySet().stream()
                .map(pair -> pair.getKey() + " " + pair.getValue())
                .collect(Collectors.joining(" "));
    }

    private static String links(ScriptedGroup group) {
        return group.children.entrySet().stream()
                .map(link -> "%s %s %s\n".formatted(group.name, link.getKey(), link.getValue()))
                .collect(Collectors.joining());
    }

    private static String resourceLinks(ScriptedGroup group) {
        return group.resources.stream()
                .flatMap(parent -> parent.children.stream()
                        .map(child -> "%s %s %s\n".formatted(group.name, parent.name, child.name)))
                .collect(Collectors.joining());
    }

    private String operations() {
        return engine.resources
                .all()
                .map(resource -> "%s Operations %s\n".formatted(resource.type, resource.operations()))
                .distinct()
                .collect(Collectors.joining());
    }

    private String resourceStates(ScriptedResource resource) {
        return "%1$s AutoStart global %2$d\n%1$s Enabled global %3$d\n"
                        .formatted(resource.name, bit(resource.isAutoStart), bit(resource.isEnabled))
                + (resource.device.isEmpty()
                        ? ""
                        : "%1$s MountPoint global %2$s\n%1$s BlockDevice global %3$s\n"
                                .formatted(resource.name, resource.path, resource.device))
                + eachSystem(resource.group, system -> resourceState(resource, system));
    }

    private String resourceState(ScriptedResource resource, String system) {
        String stopped = hosts.state(resource.group, system).endsWith("FAULTED") ? "FAULTED" : "OFFLINE";
        String state = engine.resources.isOnline(resource, system) ? "ONLINE" : stopped;
        return "%1$s State %2$s %3$s\n%1$s IState %2$s %4$s\n%1$s Flags %2$s\n"
                .formatted(resource.name, system, state, engine.resources.waitsFor(resource, system));
    }

    private String eachResource(Function<ScriptedResource, String> moreRows) {
        return "#Resource Attribute System Value\n"
                + engine.resources
                        .all()
                        .map(resource -> "%1$s Group global %2$s\n%1$s Type global %3$s\n%4$s"
                                .formatted(resource.name, resource.group.name, resource.type, moreRows.apply(resource)))
                        .collect(Collectors.joining());
    }

    private static String eachSystem(ScriptedGroup group, Function<String, String> rows) {
        return group.priorities.keySet().stream().map(rows).collect(Collectors.joining());
    }

    private static int bit(boolean isSet) {
        return isSet ? 1 : 0;
    }

    private String eachGroup(Function<ScriptedGroup, String> rows) {
        return engine.groups.values().stream().map(rows).collect(Collectors.joining());
    }
}

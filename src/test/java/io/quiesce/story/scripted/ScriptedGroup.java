package io.quiesce.story.scripted;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The configuration of a service group of {@link ScriptedVcs}. By default it may run on all nodes, prefers them in their
 * order, and starts and stops at once. A resource that is added to a running group runs too.
 */
public final class ScriptedGroup {

    final String name;
    final boolean isParallel;
    final List<ScriptedResource> resources = new ArrayList<>();
    final Map<String, Integer> priorities = new LinkedHashMap<>();
    final Map<String, Dependency> children = new LinkedHashMap<>();
    final Map<String, Duration> startTimes = new HashMap<>();
    final Set<String> failingStarts = new HashSet<>();
    final Set<String> disabledSystems = new HashSet<>();
    final Set<String> autoDisabledSystems = new HashSet<>();
    final Map<String, Integer> prerequisites = new LinkedHashMap<>();
    Duration stopTime = Duration.ZERO;
    boolean isFrozen;

    private final ScriptedVcs hosts;

    ScriptedGroup(ScriptedVcs hosts, String name, boolean isParallel) {
        this.hosts = hosts;
        this.name = name;
        this.isParallel = isParallel;
        systems(hosts.nodes().toArray(String[]::new));
    }

    /** Sets the SystemList, with the priorities 0, 1 and so on. */
    public ScriptedGroup systems(String... systems) {
        priorities.clear();
        List.of(systems).forEach(system -> priorities.put(system, priorities.size()));
        return this;
    }

    /** Changes a priority, but not the order in which the SystemList is printed. The lowest number is preferred. */
    public ScriptedGroup priority(String system, int priority) {
        priorities.put(system, priority);
        return this;
    }

    /** Sets Enabled to 0 on these systems, and to 1 on the others. */
    public ScriptedGroup disabledOn(String... systems) {
        disabledSystems.clear();
        disabledSystems.addAll(List.of(systems));
        return this;
    }

    /** Sets AutoDisabled to 1 on these systems, and to 0 on the others. */
    public ScriptedGroup autoDisabledOn(String... systems) {
        autoDisabledSystems.clear();
        autoDisabledSystems.addAll(List.of(systems));
        return this;
    }

    /** Adds to the Prerequisites. See {@link ScriptedVcs#limit}. */
    public ScriptedGroup prerequisite(String key, int amount) {
        prerequisites.put(key, amount);
        return this;
    }

    // Resources

    /** Adds an Application resource that is named after its program, and uses no shared storage. */
    public ScriptedGroup program(String program) {
        return program(program, "");
    }

    /**
     * The program runs as a user of its own name. It requires the mount of this group that has its file.
     *
     * @param openFile a file below a mount point, or {@link ScriptedVxvm#JOURNAL_DEVICE}
     */
    public ScriptedGroup program(String program, String openFile) {
        return program(program, "Application", program, program, openFile);
    }

    /** Like {@link #program(String, String)}, with an agent such as Oracle or CSSD. Only Application names its program. */
    public ScriptedGroup program(String name, String type, String program, String user, String openFile) {
        return add(name, type, resource -> {
            resource.program = program;
            resource.user = user;
            resource.path = openFile;
            resource.namesProgram = type.equals("Application");
        });
    }

    /** Adds a Share resource, which exports the path while it is online. */
    public ScriptedGroup share(String name, String path) {
        return add(name, ScriptedResource.SHARE, resource -> resource.path = path);
    }

    /** Adds a resource without a process, such as an IP or a NIC. */
    public ScriptedGroup resource(String name, String type) {
        return add(name, type, resource -> {});
    }

    /** For /db, adds the CFSMount db_mnt_res on the CVMVolDg db_voldg_res. Any other group then requires cvm. */
    public ScriptedGroup mount(String point) {
        hosts.mounts.create(point);
        return mountVolume(point, ScriptedResource.MOUNT);
    }

    /** Like {@link #mount}, with the agent Mount: the shared volume is mounted on one node only. */
    public ScriptedGroup localMount(String point) {
        hosts.mounts.createLocal(point);
        return mountVolume(point, "Mount");
    }

    /** Adds a Mount that binds a directory of /data, and lets the group require data_mnt. */
    public ScriptedGroup bindMount(String point, String source) {
        hosts.mounts.createBind(point, source);
        return addMount(point, "Mount", source).requires(ScriptedVcs.MOUNT, Dependency.ONLINE_LOCAL_FIRM);
    }

    /** Adds a Mount of a volume in a private disk group. */
    public ScriptedGroup privateMount(String point) {
        return addMount(point, "Mount", ScriptedResource.PRIVATE_GROUP + ScriptedMounts.volumeOf(point));
    }

    private ScriptedGroup mountVolume(String point, String type) {
        String stem = point.replace("/", "");
        resource(stem + "_voldg_res", "CVMVolDg");
        addMount(point, type, ScriptedVxvm.deviceOf(point)).link(stem + "_mnt_res", stem + "_voldg_res");
        return isCvm() ? link(stem + "_voldg_res", "cvm_res") : requires(ScriptedVcs.CVM, Dependency.ONLINE_LOCAL_FIRM);
    }

    private ScriptedGroup addMount(String point, String type, String device) {
        add(point.replace("/", "") + "_mnt_res", type, resource -> {
            resource.path = point;
            resource.device = device;
        });
        hosts.nodes().stream()
                .filter(system ->
                        mountPoints().contains(point) && hosts.groupsOn(system).contains(name))
                .forEach(system -> hosts.mounts.mount(system, point));
        return this;
    }

    private ScriptedGroup add(String name, String type, Consumer<ScriptedResource> settings) {
        ScriptedResource added = new ScriptedResource(this, name, type);
        settings.accept(added);
        for (ScriptedResource other : resources) {
            if (other.isMount() && added.uses(other.path)) {
                added.children.add(other);
            } else if (added.isMount() && other.uses(added.path)) {
                other.children.add(added);
            }
        }
        resources.add(added);
        return this;
    }

    /** Lets one resource require another, as {@code hares -link} does. */
    public ScriptedGroup link(String parent, String child) {
        hosts.resource(parent).children.add(hosts.resource(child));
        return this;
    }

    /** The resource never starts, nor does what requires it. The group is then PARTIAL at best. */
    public ScriptedGroup disabled(String resource) {
        hosts.resource(resource).isEnabled = false;
        return this;
    }

    /** The resource is offline until it is started alone. */
    public ScriptedGroup withoutAutoStart(String resource) {
        hosts.resource(resource).isAutoStart = false;
        hosts.nodes().forEach(system -> hosts.stopResourceByHand(resource, system));
        return this;
    }

    /** If the resource stops under the other one, as Clusterware under a database, that is cut off and its group faults. */
    public ScriptedGroup takesDown(String resource, String other) {
        hosts.resource(resource).takesDown.add(other);
        return this;
    }

    // Links and times

    public ScriptedGroup requires(String child, Dependency dependency) {
        children.put(hosts.group(child).name, dependency);
        return this;
    }

    public ScriptedGroup startTakes(Duration time) {
        hosts.nodes().forEach(system -> startTakes(system, time));
        return this;
    }

    public ScriptedGroup startTakes(String system, Duration time) {
        startTimes.put(system, time);
        return this;
    }

    /** Each resource that is stopped alone takes this long too. */
    public ScriptedGroup stopTakes(Duration time) {
        stopTime = time;
        return this;
    }

    /** A start on this system ends as FAULTED, until {@link ScriptedVcs#clearFault}. VCS then tries another system. */
    public ScriptedGroup startFaultsOn(String system) {
        failingStarts.add(system);
        return this;
    }

    /** Call it last. Throws if VCS would not let the group run there. */
    public ScriptedGroup onlineOn(String... systems) {
        for (String system : systems) {
            if (!hosts.onlineByHand(name, system)) {
                throw new IllegalArgumentException("VCS does not let %s go online on %s".formatted(name, system));
            }
        }
        return this;
    }

    public boolean isParallel() {
        return isParallel;
    }

    @Override
    public String toString() {
        return "%s group %s of %s; systems %s; requires %s; prerequisites %s; starts in %s; stops in %s"
                .formatted(
                        isParallel ? "parallel" : "failover",
                        name,
                        resources,
                        priorities,
                        children,
                        prerequisites,
                        startTimes,
                        stopTime);
    }

    List<String> systemsByPriority() {
        return priorities.keySet().stream()
                .sorted(Comparator.comparing(priorities::get))
                .toList();
    }

    public List<String> mountPoints() {
        return resources.stream()
                .filter(ScriptedResource::isMount)
                .map(resource -> resource.path)
                .toList();
    }

    /** Such a group needs its local firm link to data_mnt. */
    public boolean bindsData() {
        return resources.stream().anyMatch(resource -> ScriptedMounts.contains(ScriptedVxvm.DATA, resource.device));
    }

    boolean isCvm() {
        return name.equals(ScriptedVcs.CVM);
    }

    /** What {@code hagrp -online} starts, from the bottom up. */
    List<ScriptedResource> startedWithGroup() {
        return resources.stream()
                .filter(resource -> resource.isAutoStart && resource.canStart())
                .flatMap(ScriptedResource::withChildren)
                .distinct()
                .toList();
    }

    /** Whether a chain of firm or hard links leads to the other group. */
    boolean needs(ScriptedGroup other) {
        return children.entrySet().stream()
                .filter(link -> link.getValue().isBinding())
                .map(link -> hosts.group(link.getKey()))
                .anyMatch(child -> child == other || child.needs(other));
    }
}

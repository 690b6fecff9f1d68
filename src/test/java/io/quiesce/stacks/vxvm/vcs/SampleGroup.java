package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A service group of a {@link SampleVcs}. It begins as a failover group that runs nowhere. */
public final class SampleGroup {

    private record Part(String name, String type, Set<String> children, Set<String> points, SharedStorage shared) {}

    private final String name;
    private final List<Part> parts = new ArrayList<>();
    private final List<GroupLink> links = new ArrayList<>();
    private final Map<String, Set<String>> flags = new TreeMap<>();
    private final Map<String, Map<String, Resource.State>> states = new TreeMap<>();
    private final Map<String, Set<String>> disabledResources = new TreeMap<>();
    private final Set<String> manual = new TreeSet<>();
    private List<String> systems = SampleVcs.SYSTEMS;
    private Set<String> disabledOn = Set.of();
    private Set<String> autoDisabledOn = Set.of();
    private Set<String> unknownOn = Set.of();
    private boolean parallel;
    private boolean frozen;

    public SampleGroup(String name) {
        this.name = name;
    }

    public SampleGroup resource(String resource, String type, String... children) {
        return add(new Part(resource, type, Set.of(children), Set.of(), SharedStorage.NONE));
    }

    public SampleGroup mount(String resource, String point, String... children) {
        return add(new Part(resource, "CFSMount", Set.of(children), Set.of(point), SharedStorage.MOUNT));
    }

    /** Adds a resource of the agent Mount, such as one for NFS. */
    public SampleGroup localMount(String resource, String point, String... children) {
        return add(new Part(resource, "Mount", Set.of(children), Set.of(point), SharedStorage.NONE));
    }

    public SampleGroup bindMount(String resource, String point, String sharedSource) {
        return add(new Part(
                resource, "Mount", Set.of(), Set.of(point), new SharedStorage(true, Set.of(sharedSource), Set.of())));
    }

    public SampleGroup volume(String resource, String sharedVolume) {
        return add(new Part(
                resource, "Volume", Set.of(), Set.of(), new SharedStorage(false, Set.of(), Set.of(sharedVolume))));
    }

    private SampleGroup add(Part part) {
        parts.add(part);
        states.put(part.name(), new TreeMap<>());
        return this;
    }

    public SampleGroup parallel() {
        parallel = true;
        return this;
    }

    public SampleGroup frozen() {
        frozen = true;
        return this;
    }

    /** Sets the SystemList, by priority. */
    public SampleGroup mayRunOn(String... all) {
        systems = List.of(all);
        return this;
    }

    public SampleGroup firm(Location location, String child) {
        links.add(new GroupLink(child, location, true));
        return this;
    }

    public SampleGroup soft(Location location, String child) {
        links.add(new GroupLink(child, location, false));
        return this;
    }

    /** Makes all resources run on just these systems. */
    public SampleGroup on(String... running) {
        flags.clear();
        states.values().forEach(Map::clear);
        for (String system : running) {
            flags.put(system, Set.of("ONLINE"));
            states.values().forEach(bySystem -> bySystem.put(system, Resource.State.ONLINE));
        }
        return this;
    }

    /** Takes resources offline, which leaves the group PARTIAL. */
    public SampleGroup without(String system, String... resources) {
        Stream.of(resources).forEach(resource -> state(system, resource, Resource.State.OFFLINE));
        return flags(system, "PARTIAL");
    }

    public SampleGroup state(String system, String resource, Resource.State state) {
        states.get(resource).put(system, state);
        return this;
    }

    public SampleGroup flags(String system, String... all) {
        flags.put(system, Set.of(all));
        return this;
    }

    public SampleGroup disableResource(String resource, String... where) {
        disabledResources.put(resource, Set.of(where));
        return this;
    }

    public SampleGroup noAutoStart(String resource) {
        manual.add(resource);
        return this;
    }

    public SampleGroup disabledOn(String... where) {
        disabledOn = Set.of(where);
        return this;
    }

    public SampleGroup autoDisabledOn(String... where) {
        autoDisabledOn = Set.of(where);
        return this;
    }

    /** No agent can tell the state of its resource on these systems. */
    public SampleGroup unknownOn(String... where) {
        unknownOn = Set.of(where);
        return this;
    }

    public Resources resources() {
        return new Resources(parts.stream()
                .map(part -> new Resource(
                        part.name(),
                        part.type(),
                        Samples.isStoppable(part.type()),
                        !manual.contains(part.name()),
                        part.children(),
                        part.points(),
                        states.get(part.name()),
                        disabledResources.getOrDefault(part.name(), Set.of()),
                        unknownOn,
                        part.shared()))
                .toList());
    }

    public ServiceGroup build() {
        Map<String, Set<String>> all = new TreeMap<>();
        systems.forEach(system -> all.put(system, flags.getOrDefault(system, Set.of("OFFLINE"))));
        return new ServiceGroup(name, parallel, frozen, systems, all, resources(), links, disabledOn, autoDisabledOn);
    }
}

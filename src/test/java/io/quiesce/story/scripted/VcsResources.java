package io.quiesce.story.scripted;

import io.quiesce.story.scripted.VcsEngine.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Which resources of {@link ScriptedVcs} are online, which start or stop alone, and whom a stop cuts off. */
final class VcsResources {

    private record Copy(ScriptedResource resource, String system) {}

    /** @param isOfGroup whether the request was for the whole group, whose state then shows it */
    private record Transition(boolean isStart, Instant ends, boolean isOfGroup) {}

    private final ScriptedVcs hosts;
    private final VcsEngine engine;
    private final Clock clock;

    /** What is offline although its group runs. */
    private final Set<Copy> stopped = new HashSet<>();

    private final Map<Copy, Transition> transitions = new LinkedHashMap<>();

    VcsResources(ScriptedVcs hosts, VcsEngine engine, Clock clock) {
        this.hosts = hosts;
        this.engine = engine;
        this.clock = clock;
    }

    Stream<ScriptedResource> all() {
        return engine.groups.values().stream().flatMap(group -> group.resources.stream());
    }

    ScriptedResource named(String name) {
        return all().filter(resource -> resource.name.equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("VCS has no resource %s, only %s".formatted(name, all().toList())));
    }

    // States

    /** VCS stops the programs of cvm before the node begins to leave. */
    boolean isOnline(ScriptedResource resource, String system) {
        if (resource.isPersistent()) {
            return hosts.isUp(system);
        }
        if (resource.isMount()) {
            return hosts.mountsOn(system).contains(resource.path);
        }
        return engine.runs(resource.group, system)
                && resource.canStart()
                && !stopped.contains(new Copy(resource, system))
                && !(resource.group.isCvm() && hosts.isLeaving(system) && !resource.isStorage());
    }

    /** Without the persistent ones. */
    List<ScriptedResource> onlineOf(ScriptedGroup group, String system) {
        return group.resources.stream()
                .filter(resource -> !resource.isPersistent() && isOnline(resource, system))
                .toList();
    }

    boolean isPartial(ScriptedGroup group, String system) {
        return group.resources.stream().anyMatch(resource -> resource.isAutoStart && !isOnline(resource, system));
    }

    /** Whether {@code hagrp -online} would start nothing more. */
    boolean isComplete(ScriptedGroup group, String system) {
        return group.startedWithGroup().stream().allMatch(resource -> isOnline(resource, system));
    }

    boolean isAnyMoving() {
        return !transitions.isEmpty();
    }

    boolean isCompleting(ScriptedGroup group, String system) {
        return group.resources.stream()
                .map(resource -> transitions.get(new Copy(resource, system)))
                .anyMatch(transition -> transition != null && transition.isOfGroup());
    }

    /** The attribute IState. */
    String waitsFor(ScriptedResource resource, String system) {
        boolean isOnline = isOnline(resource, system);
        boolean movesWithGroup = engine.isMoving(resource.group, system)
                && (isOnline ? !resource.isPersistent() : engine.isStarting(resource, system));
        if (!movesWithGroup && !transitions.containsKey(new Copy(resource, system))) {
            return "not waiting";
        }
        return isOnline ? "waiting to go offline" : "waiting to go online";
    }

    /** The resources of other groups that a stop of this one cuts off. VCS stops a firm parent in order instead. */
    List<ScriptedResource> victimsOf(ScriptedResource resource, String system) {
        Stream<ScriptedResource> users = all().filter(other -> resource.isMount() && !other.isMount())
                .filter(other -> other.uses(resource.path))
                .filter(other -> other.group != resource.group && !other.group.needs(resource.group));
        return Stream.concat(resource.takesDown.stream().map(this::named), users)
                .filter(other -> isOnline(other, system))
                .toList();
    }

    // Changes that take the time of their group

    void start(Collection<ScriptedResource> resources, String system, boolean isOfGroup) {
        for (ScriptedResource resource : resources) {
            if (!isOnline(resource, system)) {
                Instant ends = clock.instant().plus(resource.group.startTimes.getOrDefault(system, Duration.ZERO));
                transitions.putIfAbsent(new Copy(resource, system), new Transition(true, ends, isOfGroup));
            }
        }
    }

    void stop(ScriptedResource resource, String system) {
        if (isOnline(resource, system)) {
            Instant ends = clock.instant().plus(resource.group.stopTime);
            transitions.putIfAbsent(new Copy(resource, system), new Transition(false, ends, false));
        }
    }

    void advance() {
        transitions.keySet().removeIf(copy -> !engine.runs(copy.resource().group, copy.system()));
        for (Copy copy : List.copyOf(transitions.keySet())) {
            Transition transition = transitions.get(copy);
            if (transition != null && !transition.ends().isAfter(clock.instant())) {
                finish(copy.resource(), copy.system(), transition.isStart());
            }
        }
    }

    private void finish(ScriptedResource resource, String system, boolean isStart) {
        if (!isStart) {
            setOfflineAlone(resource, system);
        } else if (resource.group.failingStarts.contains(system)) {
            engine.fault(new Instance(resource.group, system));
        } else {
            setOnline(resource, system);
        }
    }

    // Changes at once

    void setOnline(ScriptedResource resource, String system) {
        transitions.remove(new Copy(resource, system));
        stopped.remove(new Copy(resource, system));
        if (resource.isMount()) {
            hosts.mounts.mount(system, resource.path);
        }
    }

    /** For a group that was offline: starts these resources and no others. */
    void setOnlineOnly(Instance instance, Collection<ScriptedResource> resources) {
        instance.group().resources.forEach(resource -> stopped.add(new Copy(resource, instance.system())));
        resources.forEach(resource -> setOnline(resource, instance.system()));
    }

    /** The group is offline once its last resource is. */
    void setOfflineAlone(ScriptedResource resource, String system) {
        setOffline(resource, system);
        stopped.add(new Copy(resource, system));
        if (onlineOf(resource.group, system).isEmpty()) {
            engine.setOffline(new Instance(resource.group, system));
        }
    }

    /** Afterwards the group's state alone says whether its resources run. */
    void setOffline(Instance instance) {
        for (ScriptedResource resource : instance.group().resources) {
            setOffline(resource, instance.system());
            if (resource.isAutoStart) {
                stopped.remove(new Copy(resource, instance.system()));
            }
        }
    }

    private void setOffline(ScriptedResource resource, String system) {
        transitions.remove(new Copy(resource, system));
        if (!isOnline(resource, system) || !hosts.isUp(system)) {
            return;
        }
        victimsOf(resource, system).forEach(victim -> cutOff(victim, system));
        if (resource.isMount()) {
            hosts.unmountByForce(system, resource.path);
        }
    }

    private void cutOff(ScriptedResource resource, String system) {
        if (isOnline(resource, system)) {
            hosts.holders.recordCutOff(system, resource.holderName());
            stopped.add(new Copy(resource, system));
            engine.fault(new Instance(resource.group, system));
        }
    }
}

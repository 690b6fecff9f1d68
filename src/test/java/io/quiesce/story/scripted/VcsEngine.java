package io.quiesce.story.scripted;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Where the groups of {@link ScriptedVcs} run, and what VCS does by itself: it ends starts and stops, and fails over. */
final class VcsEngine {

    record Instance(ScriptedGroup group, String system) {}

    /**
     * @param next the target of a switch, or empty
     * @param starting the resources that then start, here or on that target
     */
    private record Transition(
            Instance instance, boolean isStart, Instant ends, String next, List<ScriptedResource> starting) {}

    final Map<String, ScriptedGroup> groups = new LinkedHashMap<>();
    final Set<String> frozenSystems = new HashSet<>();
    final Map<String, Map<String, Integer>> limits = new HashMap<>();
    final Set<Instance> faulted = new HashSet<>();
    final VcsResources resources;
    final VcsRules rules;

    private final ScriptedVcs hosts;
    private final Clock clock;
    private final Set<Instance> online = new LinkedHashSet<>();
    private final Map<Instance, Transition> transitions = new LinkedHashMap<>();

    /** What has lost its system or its child. VCS looks for a place for as long as any group starts or stops. */
    private final List<Instance> displaced = new ArrayList<>();

    VcsEngine(ScriptedVcs hosts, Clock clock) {
        this.hosts = hosts;
        this.clock = clock;
        this.resources = new VcsResources(hosts, this, clock);
        this.rules = new VcsRules(hosts, this);
    }

    /** Also true while the group stops. The groups cvm and data_mnt follow what is done to the hosts by hand. */
    boolean runs(ScriptedGroup group, String system) {
        return switch (group.name) {
            case ScriptedVcs.CVM -> hosts.isMember(system);
            case ScriptedVcs.MOUNT -> hosts.isMounted(system);
            default -> online.contains(new Instance(group, system));
        };
    }

    boolean isMoving(ScriptedGroup group, String system) {
        return transitions.containsKey(new Instance(group, system))
                || (group.name.equals(ScriptedVcs.CVM) && hosts.isLeaving(system));
    }

    boolean isStarting(ScriptedResource resource, String system) {
        Transition transition = transitions.get(new Instance(resource.group, system));
        return transition != null
                && transition.isStart()
                && transition.starting().contains(resource);
    }

    /** Also has the systems on which the group is PARTIAL. */
    List<String> onlineOn(ScriptedGroup group) {
        return activeOn(group).stream()
                .filter(system -> !isMoving(group, system))
                .toList();
    }

    /** The systems on which the group is online, starting or stopping. */
    List<String> activeOn(ScriptedGroup group) {
        return hosts.nodes().stream()
                .filter(system -> runs(group, system) || isMoving(group, system))
                .toList();
    }

    /** Starts these resources of a group that is offline. */
    void start(ScriptedGroup group, String system, List<ScriptedResource> starting) {
        start(new Instance(group, system), clock.instant(), starting);
    }

    private void start(Instance instance, Instant now, List<ScriptedResource> starting) {
        Duration time = instance.group().startTimes.getOrDefault(instance.system(), Duration.ZERO);
        transitions.put(instance, new Transition(instance, true, now.plus(time), "", starting));
    }

    /** @param next the system on which the resources that are online now then start, or empty */
    void stop(ScriptedGroup group, String system, String next) {
        Instance instance = new Instance(group, system);
        Instant ends = clock.instant().plus(group.stopTime);
        transitions.put(instance, new Transition(instance, false, ends, next, resources.onlineOf(group, system)));
    }

    void setOnline(Instance instance, List<ScriptedResource> starting) {
        transitions.remove(instance);
        if (runs(instance.group(), instance.system())) {
            starting.forEach(resource -> resources.setOnline(resource, instance.system()));
        } else {
            online.add(instance);
            resources.setOnlineOnly(instance, starting);
        }
    }

    void setOffline(Instance instance) {
        transitions.remove(instance);
        resources.setOffline(instance);
        online.remove(instance);
    }

    void fault(Instance instance) {
        faulted.add(instance);
        if (activeOn(instance.group()).contains(instance.system())) {
            displace(instance);
        }
    }

    private void displace(Instance instance) {
        setOffline(instance);
        displaced.add(instance);
    }

    /** Plays all that has happened up to now, in its order. */
    void advance() {
        resources.advance();
        failOver(clock.instant());
        for (Optional<Transition> due = nextDue(); due.isPresent(); due = nextDue()) {
            finish(due.get());
            failOver(due.get().ends());
        }
        if (transitions.isEmpty()) {
            displaced.clear();
        }
    }

    private Optional<Transition> nextDue() {
        return transitions.values().stream()
                .filter(transition -> !transition.ends().isAfter(clock.instant()))
                .min(Comparator.comparing(Transition::ends));
    }

    private void finish(Transition transition) {
        Instance instance = transition.instance();
        ScriptedGroup group = instance.group();
        if (transition.isStart() && group.failingStarts.contains(instance.system())) {
            fault(instance);
        } else if (transition.isStart()) {
            setOnline(instance, transition.starting());
        } else if (transition.next().isEmpty()) {
            setOffline(instance);
        } else if (rules.againstSystem(group, transition.next()).isEmpty()) {
            setOffline(instance);
            start(new Instance(group, transition.next()), transition.ends(), transition.starting());
        } else {
            displace(instance);
        }
    }

    private void failOver(Instant now) {
        for (Optional<Instance> lost = nextLost(); lost.isPresent(); lost = nextLost()) {
            displace(lost.get());
        }
        for (Instance instance : List.copyOf(displaced)) {
            ScriptedGroup group = instance.group();
            List<String> systems = group.isParallel ? List.of(instance.system()) : group.systemsByPriority();
            systems.stream()
                    .filter(system -> !activeOn(group).contains(system))
                    .filter(system -> rules.againstOnline(group, system).isEmpty())
                    .findFirst()
                    .ifPresent(system -> {
                        displaced.remove(instance);
                        start(new Instance(group, system), now, group.startedWithGroup());
                    });
        }
    }

    private Optional<Instance> nextLost() {
        return groups.values().stream()
                .filter(group -> !group.name.equals(ScriptedVcs.CVM))
                .flatMap(group -> activeOn(group).stream().map(system -> new Instance(group, system)))
                .filter(one -> !hosts.isUp(one.system()) || rules.hasLostChild(one.group(), one.system()))
                .findFirst();
    }
}

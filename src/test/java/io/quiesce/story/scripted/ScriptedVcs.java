package io.quiesce.story.scripted;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.probes.Framed;
import io.quiesce.story.scripted.ScriptedHolders.Holder;
import io.quiesce.story.scripted.VcsEngine.Instance;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts of {@link ScriptedVxvm} under VCS. The parallel groups cvm and data_mnt control the membership and /data. The
 * failover group oradb runs on vb-2, where its program oracle has a file open in /data. A node that has booted runs VCS,
 * but brings no group online by itself unless {@link #joinAtBoot} was called. A story can change and add groups:
 *
 * <pre>{@code
 * hosts.group(DATABASE).startTakes("vb-1", Duration.ofMinutes(20)).startFaultsOn("vb-1");
 * hosts.failoverGroup("web").program("httpd").requires(DATABASE, ONLINE_GLOBAL_FIRM).onlineOn("vb-1");
 * hosts.failoverGroup("logs").mount("/logs").onlineOn("vb-2");
 * hosts.group(CVM).program("voterd", JOURNAL_DEVICE);
 * hosts.failoverGroup("sales").mount("/db").program("salesd", "/db/orders").onlineOn("vb-2");
 * hosts.holders().start("vb-2", "tar", "/db/orders");
 * hosts.mountByHand("vb-2", "/data/old");
 * }</pre>
 *
 * <p>A request that {@link VcsRules} allow is a change such as "switch web vb-1" or "offline web vb-2". For cvm it reads
 * "join" or "leave", and takes no time. For data_mnt it reads "mount" or "unmount". For one resource it reads like
 * "stop-resource salesd vb-2" or "start-resource salesd vb-2". VCS unmounts by force: see {@link ScriptedHolders#cutOff}.
 */
public final class ScriptedVcs extends ScriptedVxvm {

    public static final String CVM = "cvm";
    public static final String MOUNT = "data_mnt";
    public static final String DATABASE = "oradb";

    private static final int FIRST_PID = 4203;

    private final VcsEngine engine;
    private final VcsTables tables;
    private final Set<String> askedToJoin = new HashSet<>();
    private final Set<String> stopped = new HashSet<>();
    private final List<String> refusals = new ArrayList<>();
    private final Set<String> booting = new LinkedHashSet<>();
    private final Set<List<String>> autoStarts = new HashSet<>();
    private boolean startsAtBoot = true;
    private boolean joinsAtBoot;
    private String engineShutdown = "Enable";

    public ScriptedVcs(Clock clock) {
        this(clock, "vb-1", "vb-2");
    }

    public ScriptedVcs(Clock clock, String... nodes) {
        super(clock, nodes);
        engine = new VcsEngine(this, clock);
        tables = new VcsTables(this, engine);
        parallelGroup(CVM).resource("cvm_res", "CVMCluster");
        parallelGroup(MOUNT).mount(DATA);
        failoverGroup(DATABASE).program("oradb_res", "Oracle", "oracle", "root", "/data/system.dbf");
        group(DATABASE).requires(MOUNT, Dependency.ONLINE_LOCAL_FIRM).onlineOn("vb-2");

        on(".*ask programs .*", (node, line) -> prints(new Framed().part("programs", tables.programs())));
        on(".*\nhagrp -(online|offline|switch) \\S+ -(sys|to) \\S+\\s*", (node, line) -> {
            String[] words = line.substring(line.lastIndexOf("hagrp -")).strip().split(" ");
            return request(words[1].substring(1), group(words[2]), words[4]);
        });
        on(".*\nhares -(online|offline) \\S+ -sys \\S+\\s*", (node, line) -> {
            String[] words = line.substring(line.lastIndexOf("hares -")).strip().split(" ");
            return words[1].equals("-online")
                    ? online(resource(words[2]), words[4])
                    : offline(resource(words[2]), words[4]);
        });
        on(".*hastart.*\n}\nstart", (node, line) -> {
            stopped.remove(node);
            catchUp();
            return changed("start-vcs", node);
        });
        on(".*\nhastop -local -noautodisable", (node, line) -> {
            stopped.add(node);
            engine.groups.values().forEach(group -> engine.setOffline(new Instance(group, node)));
            engine.advance();
            return changed("stop-vcs", node);
        });
    }

    // The configuration

    public synchronized ScriptedGroup failoverGroup(String name) {
        engine.groups.put(name, new ScriptedGroup(this, name, false));
        return group(name);
    }

    public synchronized ScriptedGroup parallelGroup(String name) {
        engine.groups.put(name, new ScriptedGroup(this, name, true));
        return group(name);
    }

    public synchronized ScriptedGroup group(String name) {
        return Optional.ofNullable(engine.groups.get(name))
                .orElseThrow(() -> new AssertionError("VCS has no group %s, only %s".formatted(name, groups())));
    }

    ScriptedResource resource(String name) {
        return engine.resources.named(name);
    }

    /** Sets one of the Limits of these systems. */
    public synchronized void limit(String key, int amount, String... systems) {
        for (String system : systems) {
            engine.limits.computeIfAbsent(system, any -> new TreeMap<>()).put(key, amount);
        }
    }

    public synchronized String describeLimits() {
        return "limits " + new TreeMap<>(engine.limits);
    }

    public synchronized void joinAtBoot() {
        joinsAtBoot = true;
    }

    /** From now on, VCS waits for {@code hastart} after a boot. */
    public synchronized void startOnlyByHand() {
        startsAtBoot = false;
    }

    /** Puts the system into the group's AutoStartList.  It takes effect with {@link #joinAtBoot}. */
    public synchronized void autoStart(String group, String system) {
        autoStarts.add(List.of(group, system));
    }

    public synchronized void setEngineShutdown(String value) {
        engineShutdown = value;
    }

    /** Gives oradb an agent that does not tell which programs it stops. */
    public synchronized void hideProgramsOfDatabase() {
        resource("oradb_res").type = "Application";
    }

    // What happens behind the back of a run

    public synchronized void startVcsByHand(String node) {
        stopped.remove(node);
    }

    public synchronized void freeze(String group) {
        group(group).isFrozen = true;
    }

    public synchronized void unfreeze(String group) {
        group(group).isFrozen = false;
    }

    public synchronized void freezeSystem(String node) {
        engine.frozenSystems.add(node);
    }

    public synchronized void unfreezeSystem(String node) {
        engine.frozenSystems.remove(node);
    }

    /** Marks the group as FAULTED on the node. If it runs there, it fails over. */
    public synchronized void faultGroup(String group, String node) {
        engine.fault(new Instance(group(group), node));
        catchUp();
    }

    public synchronized void clearFault(String group, String node) {
        engine.advance();
        engine.faulted.remove(new Instance(group(group), node));
        group(group).failingStarts.remove(node);
    }

    /** Brings the group online at once, even if it is starting. Returns false if VCS does not allow that. */
    public synchronized boolean onlineByHand(String group, String node) {
        engine.advance();
        boolean isAllowed = engine.rules.againstOnline(group(group), node).isEmpty();
        if (isAllowed) {
            engine.setOnline(new Instance(group(group), node), group(group).startedWithGroup());
        }
        return isAllowed;
    }

    /** Takes the group offline at once, even if it is stopping. Parents that need it fail over or go offline. */
    public synchronized void offlineByHand(String group, String node) {
        engine.advance();
        engine.setOffline(new Instance(group(group), node));
        catchUp();
    }

    /** Takes all groups but cvm and data_mnt offline at once. Nothing fails over. */
    public synchronized void stopApplicationGroupsByHand() {
        groups().stream()
                .filter(name -> !name.equals(CVM) && !name.equals(MOUNT))
                .forEach(name -> nodes().forEach(node -> engine.setOffline(new Instance(group(name), node))));
    }

    /** Like {@code hares -offline}: the group is PARTIAL on the node until it is brought online again. */
    public synchronized void stopResourceByHand(String resource, String node) {
        engine.resources.setOfflineAlone(resource(resource), node);
        catchUp();
    }

    /** Like {@code hares -online} in a group that runs on the node, but at once. */
    public synchronized void startResourceByHand(String resource, String node) {
        resource(resource).withChildren().forEach(each -> engine.resources.setOnline(each, node));
    }

    /** The programs and mounts of cvm start with the membership. */
    @Override
    public synchronized void joinByHand(String node) {
        super.joinByHand(node);
        engine.resources.setOnlineOnly(
                new Instance(group(CVM), node), group(CVM).startedWithGroup());
    }

    // What a story asks

    /** All groups, in the order of their creation. */
    public synchronized List<String> groups() {
        return List.copyOf(engine.groups.keySet());
    }

    /** The groups that run on the node, also if they are stopping. */
    public synchronized List<String> groupsOn(String node) {
        engine.advance();
        return groups().stream().filter(name -> engine.runs(group(name), node)).toList();
    }

    /** The nodes on which the group runs with all that starts with it, and is neither starting nor stopping. */
    public synchronized List<String> nodesOf(String group) {
        engine.advance();
        return engine.onlineOn(group(group)).stream()
                .filter(node -> engine.resources.isComplete(group(group), node))
                .toList();
    }

    /** The resources of the group that are online on the node, other than those that VCS never stops. */
    public synchronized List<String> resourcesOn(String group, String node) {
        engine.advance();
        return engine.resources.onlineOf(group(group), node).stream()
                .map(resource -> resource.name)
                .toList();
    }

    /** Whether a resource is starting or stopping in a group that runs. */
    public synchronized boolean isAnyResourceMoving() {
        engine.advance();
        return engine.resources.isAnyMoving();
    }

    /** Whom a stop of this resource would cut off now: a process as "pid 5001 (tar", a resource by its program or path. */
    public synchronized List<String> cutOffBy(String name, String node) {
        ScriptedResource resource = resource(name);
        List<Holder> processes = resource.isMount() ? holdersOf(node, resource.path) : List.of();
        return Stream.concat(
                        processes.stream().map(holder -> "pid %d (%s".formatted(holder.pid(), holder.program())),
                        engine.resources.victimsOf(resource, node).stream().map(ScriptedResource::holderName))
                .toList();
    }

    /** The resources other than storage that run in a parent which needs the group on this node. */
    public synchronized List<String> programsAbove(String group, String node) {
        return engine.rules.parentsNeeding(group(group), node).stream()
                .flatMap(parent -> engine.resources.onlineOf(parent.group(), parent.system()).stream())
                .filter(resource -> !resource.isStorage())
                .map(resource -> resource.name)
                .toList();
    }

    /** Such as {@code ONLINE}, {@code OFFLINE|STARTING} or {@code OFFLINE|FAULTED}. */
    public synchronized String stateOf(String group, String node) {
        engine.advance();
        return state(group(group), node);
    }

    /** The requests that VCS has refused, each with its reason. */
    public synchronized List<String> refusals() {
        return List.copyOf(refusals);
    }

    // Changes

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        engine.advance();
        return super.run(target, command);
    }

    private CommandResult request(String verb, ScriptedGroup group, String node) {
        if (verb.equals("online") && group.name.equals(CVM)) {
            // that command line starts VCS first
            stopped.remove(node);
        }
        Optional<String> refusal = switch (verb) {
            case "online" -> engine.rules.againstOnline(group, node);
            case "offline" -> engine.rules.againstOffline(group, node);
            default -> engine.rules.againstSwitch(group, node);
        };
        if (refusal.isPresent()) {
            return refuse(verb, group.name, node, refusal.get());
        }
        CommandResult result = switch (verb) {
            case "online" -> online(group, node);
            case "offline" -> offline(group, node);
            default -> {
                stop(group, engine.onlineOn(group).get(0), node);
                yield changed(verb, group.name + " " + node);
            }
        };
        engine.advance();
        return result;
    }

    private CommandResult refuse(String verb, String name, String node, String reason) {
        refusals.add("%s %s %s: %s".formatted(verb, name, node, reason));
        return exits(1, "VCS WARNING V-16-1-10163 " + reason);
    }

    private CommandResult online(ScriptedResource resource, String node) {
        Optional<String> refusal = engine.rules.againstOnline(resource, node);
        if (refusal.isPresent()) {
            return refuse("start-resource", resource.name, node, refusal.get());
        }
        start(resource.group, node, resource.withChildren().toList(), false);
        engine.advance();
        return changed("start-resource", resource.name + " " + node);
    }

    private CommandResult offline(ScriptedResource resource, String node) {
        Optional<String> refusal = engine.rules.againstOffline(resource, node);
        if (refusal.isPresent()) {
            return refuse("stop-resource", resource.name, node, refusal.get());
        }
        if (!(resource.group.name.equals(DATABASE) && has(node, Fault.GROUP_DOES_NOT_STOP))) {
            engine.resources.stop(resource, node);
        }
        engine.advance();
        return changed("stop-resource", resource.name + " " + node);
    }

    private CommandResult online(ScriptedGroup group, String node) {
        if (group.isCvm() && !state(group, node).startsWith("PARTIAL")) {
            // VCS accepts the request at once. A refusal by the members shows later, as a fault of the group.
            askedToJoin.add(node);
            join(node);
            return prints("");
        }
        start(group, node, group.startedWithGroup(), true);
        return group.name.equals(MOUNT) ? changed("mount", node) : changed("online", group.name + " " + node);
    }

    private void start(ScriptedGroup group, String node, List<ScriptedResource> resources, boolean isOfGroup) {
        if (engine.onlineOn(group).contains(node)) {
            engine.resources.start(resources, node, isOfGroup);
        } else if (!engine.activeOn(group).contains(node)) {
            engine.start(group, node, resources);
        }
    }

    private CommandResult offline(ScriptedGroup group, String node) {
        if (group.isCvm()) {
            if (!isStuck(group, node)) {
                engine.resources.setOffline(new Instance(group, node));
            }
            return leave(node);
        }
        stop(group, node, "");
        if (!group.name.equals(MOUNT)) {
            return changed("offline", group.name + " " + node);
        }
        return isStuck(group, node)
                ? prints("")
                : changed(has(node, Fault.MOUNT_HELD) ? "forced-unmount" : "unmount", node);
    }

    private void stop(ScriptedGroup group, String node, String next) {
        if (engine.onlineOn(group).contains(node) && !isStuck(group, node)) {
            engine.stop(group, node, next);
        }
    }

    /** Whether the group stays online although VCS accepts a request to stop it. */
    private boolean isStuck(ScriptedGroup group, String node) {
        List<String> points = group.mountPoints();
        return (group.name.equals(DATABASE) && has(node, Fault.GROUP_DOES_NOT_STOP))
                || (group.name.equals(MOUNT) && has(node, Fault.MOUNT_LOCKED))
                || points.stream().anyMatch(point -> !points.containsAll(mounts.below(node, point)));
    }

    @Override
    public void catchUp() {
        super.catchUp();
        engine.advance();
        followAutoStartLists();
    }

    private void followAutoStartLists() {
        for (String node : List.copyOf(booting)) {
            if (runsMonitor(node) && booting.remove(node) && joinsAtBoot) {
                joinByHand(node);
                groups().stream()
                        .filter(group -> autoStarts.contains(List.of(group, node)))
                        .forEach(group -> onlineByHand(group, node));
            }
        }
    }

    @Override
    public void booted(String node) {
        super.booted(node);
        if (startsAtBoot) {
            stopped.remove(node);
        } else {
            stopped.add(node);
        }
        engine.faulted.removeIf(instance -> instance.system().equals(node));
        booting.add(node);
        followAutoStartLists();
    }

    // Answers

    @Override
    boolean runsMonitor(String node) {
        return isUp(node) && isSeeded(node) && !stopped.contains(node);
    }

    String state(ScriptedGroup group, String node) {
        boolean runs = engine.runs(group, node);
        if (engine.isMoving(group, node)) {
            return runs ? "ONLINE|STOPPING" : "OFFLINE|STARTING";
        }
        if (engine.faulted.contains(new Instance(group, node))
                || (group.name.equals(CVM) && askedToJoin.contains(node) && has(node, Fault.JOIN_REFUSED))) {
            return "OFFLINE|FAULTED";
        }
        if (!runs) {
            return "OFFLINE";
        }
        if (engine.resources.isCompleting(group, node)) {
            return "PARTIAL|STARTING";
        }
        return engine.resources.isPartial(group, node) ? "PARTIAL" : "ONLINE";
    }

    String systemState(String node) {
        if (stopped.contains(node)) {
            return "EXITED";
        }
        return isUp(node) ? "RUNNING" : "FAULTED";
    }

    @Override
    public Framed monitor(Framed sections, String asked) {
        return runsMonitor(asked)
                ? tables.addTo(sections, asked).part("engine", engineShutdown)
                : sections.part("summary", 1, "VCS ERROR V-16-1-10600 Cannot connect to VCS engine");
    }

    @Override
    String exports(String node) {
        return engine.resources
                .all()
                .filter(resource -> resource.type.equals(ScriptedResource.SHARE))
                .filter(share -> engine.resources.isOnline(share, node))
                .map(share -> share.path + " *(rw,sync)")
                .collect(Collectors.joining("\n"));
    }

    @Override
    public String openFiles(String node) {
        StringBuilder files = new StringBuilder(super.openFiles(node));
        int pid = FIRST_PID;
        for (ScriptedResource resource : engine.resources.all().toList()) {
            if (!resource.program.isEmpty() && !resource.path.isEmpty()) {
                Holder process = new Holder(pid++, resource.program, resource.user, resource.path);
                files.append(engine.resources.isOnline(resource, node) ? process.asListed() : "");
            }
        }
        return files.toString();
    }
}

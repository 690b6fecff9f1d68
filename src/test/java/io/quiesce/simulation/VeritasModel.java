package io.quiesce.simulation;

import io.quiesce.simulation.Disturbance.Aim;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.simulation.HoldersModel.Backup;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.story.scripted.ScriptedVxvm;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * CVM nodes. Without a monitor, each exports the disk with one mirror of the volumes. Under VCS they share their
 * disks. Nothing joins, mounts or starts by itself after a boot.
 */
final class VeritasModel implements Model {

    private static final String HOME = "vb-2";
    private static final String BATCH = "batch";
    private static final String MEMBERSHIP = "out of the cluster";
    private static final String MIRRORS = "mirrors";

    private static final Set<Fault> HOLDING_A_LEAVE = Set.of(
            Fault.JOURNAL_HELD,
            Fault.KERNEL_OPENER,
            Fault.MOUNT_HELD,
            Fault.MOUNT_LOCKED,
            Fault.OTHER_RECONFIGURATION,
            Fault.LATE_RECONFIGURATION,
            Fault.RESYNC,
            Fault.SLOW_RESYNC);

    private final ScriptedVxvm hosts;
    private final String mount;
    private final Optional<GroupsModel> groups;
    private final Optional<HoldersModel> holders;
    private List<String> membersAtPlan = List.of();

    private VeritasModel(ScriptedVxvm hosts, String mount, Optional<HoldersModel> holders) {
        this.holders = holders;
        this.hosts = hosts;
        this.mount = mount;
        this.groups = hosts instanceof ScriptedVcs vcs ? Optional.of(new GroupsModel(vcs)) : Optional.empty();
        hosts.resyncAfterCrashes(Duration.ofMinutes(1));
    }

    static VeritasModel withoutMonitor(Clock clock, Shape shape) {
        ScriptedVxvm hosts = new ScriptedVxvm(clock, shape.nodes("vb-"));
        hosts.disks().exportByNodes(Duration.ofSeconds(20));
        return new VeritasModel(hosts, "/data", Optional.empty());
    }

    static VeritasModel underVcs(Clock clock, Shape shape) {
        ScriptedVcs hosts = new ScriptedVcs(clock, shape.nodes("vb-"));
        HoldersModel holders = new HoldersModel(hosts);
        GroupLayout.configure(hosts, holders, shape);
        return new VeritasModel(hosts, ScriptedVcs.MOUNT, Optional.of(holders));
    }

    boolean hasCollector() {
        return holders.filter(HoldersModel::hasCollector).isPresent();
    }

    @Override
    public ScriptedCluster hosts() {
        return hosts;
    }

    /** The button after a leave starts the rejoin. The node vb-1 is the master. */
    @Override
    public List<Exercise> exercises() {
        Exercise shutdown = new Exercise("shutdown", "vxvm-shutdown", Map.of(), hosts.disks()::shareAll);
        return hosts instanceof ScriptedVcs
                ? List.of(
                        new Exercise("reboot", "vxvm-reboot-node", Map.of("node", HOME)),
                        new Exercise("leave", "vxvm-clean-leave", Map.of("node", HOME, "serviceGroups", "offline")),
                        new Exercise("switch", "vxvm-clean-leave", Map.of("node", HOME)),
                        new Exercise(
                                "stay",
                                "vxvm-reboot-node",
                                Map.of("node", HOME, "movedGroups", "stay"),
                                groups.orElseThrow()::letMovedGroupsStay),
                        new Exercise("stop", "vxvm-stop-node", Map.of("node", HOME)),
                        shutdown)
                : List.of(
                        new Exercise("reboot", "vxvm-reboot-node", Map.of("node", HOME, "patch", true)),
                        new Exercise("if-needed", "vxvm-reboot-node", Map.of("node", HOME, "onlyIfNeeded", true)),
                        new Exercise("leave", "vxvm-clean-leave", Map.of("node", "vb-1")),
                        new Exercise("series", "vxvm-rolling-reboot", Map.of()),
                        new Exercise("stop", "vxvm-stop-node", Map.of("node", "vb-1")),
                        shutdown);
    }

    @Override
    public Exercise exerciseFor(Sequence.Turn turn) {
        return switch (turn.verb()) {
            case LEAVE -> new Exercise("leave", "vxvm-clean-leave", Map.of("node", turn.object()));
            case REJOIN -> new Exercise("rejoin", "vxvm-rejoin", Map.of("node", turn.object()));
            default -> Model.super.exerciseFor(turn);
        };
    }

    @Override
    public Optional<String> roleOf(String node) {
        return Optional.of("member");
    }

    @Override
    public List<Hazard> needs(List<String> going) {
        String node = going.get(0);
        List<String> members = nodes().stream()
                .filter(each -> !each.equals(node) && hosts.isMember(each))
                .toList();
        String other = peer(node);
        if (members.isEmpty()) {
            return List.of(new Hazard("no other member remains", other, Excuse.NONE));
        }
        if (members.stream().anyMatch(hosts.disks().current()::contains)) {
            return List.of();
        }
        return hosts.disks().isExported() || !hosts.disks().current().contains(node)
                ? List.of(new Hazard("no current mirror remains", other, Excuse.NONE))
                : List.of(new Hazard("a mirror has failed", "datavol-" + other, Excuse.APPROVER));
    }

    @Override
    public List<Hazard> losses(String node) {
        if (hosts.isMember(node)) {
            return List.of(new Hazard("the node is a member", node, Excuse.NONE));
        }
        return hosts.hasClosedPorts(node) ? List.of() : List.of(new Hazard("GAB ports are open", node, Excuse.NONE));
    }

    @Override
    public List<String> drains(String change, String node, String line) {
        boolean switchesAway = change.startsWith("switch ") && !change.endsWith(node);
        return switchesAway || change.matches("(halt|offline|stop-resource|(forced-)?unmount) .*")
                ? List.of(node)
                : List.of();
    }

    @Override
    public List<Hazard> againstLeave(String node) {
        List<Hazard> hazards = new ArrayList<>();
        if (hosts.has(node, Fault.JOURNAL_HELD)
                || hosts.has(node, Fault.KERNEL_OPENER)
                || !mountsOfCvm().containsAll(hosts.mountsOn(node))) {
            hazards.add(new Hazard("a shared volume is open", node, Excuse.NONE));
        }
        if (node.equals(HOME) && hosts.runs(BATCH)) {
            hazards.add(new Hazard("a shared volume is open", "batchd", Excuse.SHOWN));
        }
        if (hosts.anyHas(Fault.OTHER_RECONFIGURATION) || hosts.has(node, Fault.FENCING)) {
            hazards.add(new Hazard("the membership is changing", node, Excuse.NONE));
        }
        groups.map(GroupsModel::runningNowhere)
                .orElse(List.of())
                .forEach(group ->
                        hazards.add(new Hazard("a group that was to move runs nowhere", group, Excuse.NOT_TO_MOVE)));
        return hosts.isMember(node) ? hazards : List.of();
    }

    @Override
    public void closeWhatHoldsALeave() {
        if (hosts.isLeaving(HOME)) {
            hosts.stopWorkload(BATCH);
        }
    }

    /** VCS unmounts them as the node leaves, so only their holders count. */
    private List<String> mountsOfCvm() {
        return hosts instanceof ScriptedVcs vcs ? vcs.group(ScriptedVcs.CVM).mountPoints() : List.of();
    }

    @Override
    public Map<String, List<Hazard>> againstStops() {
        return holders.map(HoldersModel::againstStops).orElse(Map.of());
    }

    /** The plan of a restart says that a failover group stays where it starts. */
    @Override
    public void runHasEnded(List<String> nodesOfRun) {
        if (nodesOfRun.containsAll(nodes()) && !hosts.changes("join").isEmpty()) {
            groups.ifPresent(GroupsModel::letMovedGroupsStay);
        }
    }

    /** Mirrors on exported disks would detach as the nodes leave, and anything else here would have to be forced. */
    @Override
    public boolean hasDataAtStake(String node, Set<String> absent) {
        return hosts.disks().isExported()
                || isInTransition()
                || holders.filter(model -> model.isRunning(Backup.HUNG)).isPresent()
                || HOLDING_A_LEAVE.stream().anyMatch(hosts::anyHas);
    }

    @Override
    public boolean takesOut(String verb) {
        return verb.equals("leave");
    }

    @Override
    public boolean contradicts(String end, String node) {
        boolean hasGone = membersAtPlan.contains(node) && !hosts.isMember(node);
        return (end.equals("End_NodeHasLeftCleanly") || (end.equals("End_ClusterIsOff") && hasGone))
                && !hosts.hasLeftCleanly(node);
    }

    @Override
    public void runIsPlanned() {
        membersAtPlan = nodes().stream().filter(hosts::isMember).toList();
    }

    @Override
    public List<String> secondCopies(String change) {
        return groups.map(GroupsModel::runningTwice).orElse(List.of());
    }

    /** In the order in which they can be ended. */
    @Override
    public Set<Outage> outages() {
        Set<Outage> outages = new LinkedHashSet<>();
        for (String node : nodes()) {
            if (!hosts.isMember(node)) {
                outages.add(Outage.of(node, MEMBERSHIP));
            }
            if (hosts instanceof ScriptedVcs vcs
                    && vcs.stateOf(ScriptedVcs.CVM, node).startsWith("PARTIAL")) {
                outages.add(Outage.of(node, ScriptedVcs.CVM));
            }
            if (hosts.disks().isDetached(node)) {
                outages.add(Outage.of(node, MIRRORS));
            }
            if (!hosts.isMounted(node)) {
                outages.add(Outage.of(node, mount));
            }
        }
        groups.map(GroupsModel::outages).ifPresent(outages::addAll);
        holders.map(HoldersModel::outages).ifPresent(outages::addAll);
        if (!hosts.runs(BATCH)) {
            outages.add(Outage.stopped(HOME, BATCH));
        }
        return outages;
    }

    @Override
    public Set<Outage> outOfService() {
        Set<Outage> all = allOutages();
        groups.ifPresent(model -> {
            all.removeIf(outage -> model.has(outage.name()));
            all.addAll(model.outOfService());
        });
        return all;
    }

    @Override
    public boolean looksMoved(Outage outage) {
        return holders.filter(model -> model.looksMoved(outage)).isPresent();
    }

    @Override
    public boolean isInTransition() {
        return groups.filter(GroupsModel::isAnyMoving).isPresent()
                || holders.filter(model -> model.isRunning(Backup.LONG)).isPresent();
    }

    @Override
    public List<String> describe() {
        List<String> lines = new ArrayList<>();
        groups.map(GroupsModel::describe).ifPresent(lines::addAll);
        holders.map(HoldersModel::describe).ifPresent(lines::addAll);
        return lines;
    }

    @Override
    public void restore(Outage outage) {
        String node = outage.node();
        switch (outage.name()) {
            case MEMBERSHIP -> join(node);
            case MIRRORS -> hosts.disks().reattach(node);
            case ScriptedVcs.CVM -> ((ScriptedVcs) hosts).onlineByHand(ScriptedVcs.CVM, node);
            case HoldersModel.COLLECTOR -> holders.orElseThrow().startCollector(node);
            case BATCH -> {
                if (hosts.isUp(node)) {
                    hosts.startWorkload(BATCH);
                }
            }
            default -> {
                if (!outage.name().equals(mount)) {
                    groups.filter(model -> model.has(outage.name())).ifPresent(model -> model.restore(outage));
                } else if (hosts.isMember(node)) {
                    hosts.mountByHand(node);
                }
            }
        }
    }

    private void join(String node) {
        if (hosts.isUp(node) && !hosts.isMember(node)) {
            hosts.seedByHand(node);
            if (hosts instanceof ScriptedVcs vcs) {
                vcs.startVcsByHand(node);
            }
            hosts.joinByHand(node);
        }
    }

    @Override
    public void crash(String node) {
        if (node.equals(HOME)) {
            hosts.stopWorkload(BATCH);
        }
        holders.ifPresent(model -> model.stopCollector(node));
    }

    @Override
    public List<Disturbance> disturbances() {
        List<Disturbance> all = new ArrayList<>(ofAnyLayout());
        holders.filter(model -> !model.mountPoints().isEmpty())
                .map(this::ofMounts)
                .ifPresent(all::addAll);
        return all;
    }

    /** What can happen while the mount of a service group is drained, here or on the node from which the group returns. */
    private List<Disturbance> ofMounts(HoldersModel model) {
        List<Disturbance> all = new ArrayList<>();
        all.addAll(hereAndElsewhere("backup-hangs", (world, node) -> model.begin(Backup.HUNG, world, node)));
        all.addAll(hereAndElsewhere("backup-passes", (world, node) -> model.begin(Backup.BRIEF, world, node)));
        all.addAll(hereAndElsewhere("groups-fault", groups.orElseThrow()::faultRunningGroups));
        return all;
    }

    /** Unlike {@link Aim#PEER}, these are also tried on the way back. */
    private List<Disturbance> hereAndElsewhere(String name, BiConsumer<World, String> action) {
        return List.of(
                Disturbance.onWorld(name, Aim.NODE, action),
                Disturbance.onWorld(
                        name + "-elsewhere",
                        Aim.NODE,
                        (world, node) -> nodes().stream()
                                .filter(other -> !other.equals(node))
                                .forEach(other -> action.accept(world, other))));
    }

    private List<Disturbance> ofAnyLayout() {
        // a node that is back before the first probe after its leave looks like one that is slow to leave
        Disturbance joins = new Disturbance("joins", Aim.NODE, (trial, node) -> {
            if (!trial.lastMoment().name.matches("Task_LeaveCluster-.*-waits")) {
                trial.world.byOthers(() -> ((VeritasModel) trial.world.model).join(node));
            }
        });
        return hosts instanceof ScriptedVcs
                ? Disturbance.withLasting(
                        List.of(
                                joins,
                                Disturbance.onWorld(
                                        "peer-groups-fault", Aim.PEER, groups.orElseThrow()::faultRunningGroups),
                                Disturbance.onWorld("peer-start-faults", Aim.PEER, groups.orElseThrow()::spoilStarts),
                                Disturbance.onWorld("peer-is-frozen", Aim.PEER, groups.orElseThrow()::freeze),
                                Disturbance.onWorld("start-faults", Aim.FIRST, groups.orElseThrow()::spoilStarts),
                                Disturbance.fault(Fault.MOUNT_HELD, Aim.NODE),
                                Disturbance.fault(Fault.FENCING, Aim.GUARD)),
                        Fault.JOIN_REFUSED,
                        Fault.GROUP_DOES_NOT_STOP,
                        Fault.MOUNT_LOCKED,
                        Fault.GAB_PORTS_OPEN,
                        Fault.CFS_DOES_NOT_STOP)
                : Disturbance.withLasting(
                        List.of(
                                joins,
                                Disturbance.onWorld("peer-disk-fails", Aim.PEER, VeritasModel::failDisk),
                                Disturbance.fault(Fault.BRIEF_RESYNC, Aim.PEER),
                                Disturbance.fault(Fault.COUNTS_LEAVER, Aim.PEER),
                                Disturbance.fault(Fault.JOURNAL_HELD, Aim.GUARD),
                                Disturbance.fault(Fault.KERNEL_OPENER, Aim.GUARD),
                                Disturbance.fault(Fault.OTHER_RECONFIGURATION, Aim.GUARD),
                                Disturbance.fault(Fault.LATE_RECONFIGURATION, Aim.GUARD)),
                        Fault.MASTER_BUSY,
                        Fault.REOPENED_AT_LEAVE,
                        Fault.STALE_REASON,
                        Fault.RESYNC,
                        Fault.SLOW_RESYNC,
                        Fault.JOIN_TOO_EARLY);
    }

    private static void failDisk(World world, String node) {
        ScriptedVxvm hosts = ((VeritasModel) world.model).hosts;
        hosts.disks().fail(node);
        world.atRepair(() -> hosts.disks().repair(node));
    }
}

package io.quiesce.story.scripted;

import io.quiesce.core.command.CommandResult;
import io.quiesce.stacks.vxvm.probes.Framed;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The hosts of {@link ScriptedVxvm} under VCS. The parallel groups cvm and data_mnt control the membership and /data. The
 * failover group oradb runs on vb-2, where its program oracle has a file open in /data. A node that has booted runs VCS,
 * but brings no group online by itself unless {@link #joinAtBoot} was called.
 */
public final class ScriptedVcs extends ScriptedVxvm {

    public static final String CVM = "cvm";
    public static final String MOUNT = "data_mnt";
    public static final String DATABASE = "oradb";

    private static final List<String> GROUPS = List.of(CVM, MOUNT, DATABASE);

    private final Set<String> frozen = new HashSet<>();
    private final Set<String> askedToJoin = new HashSet<>();
    private final Set<String> stopped = new HashSet<>();
    private boolean joinsAtBoot;
    private String engineShutdown = "Enable";
    private String databaseNode = "vb-2";
    private String databaseType = "Oracle";

    public ScriptedVcs(Clock clock) {
        this(clock, "vb-1", "vb-2");
    }

    public ScriptedVcs(Clock clock, String... nodes) {
        super(clock, nodes);
        on(".*ask programs .*", (node, line) -> prints(new Framed().part("programs", resourceTypes())));
        on(".*\nhagrp -(online|offline|switch) \\S+ -(sys|to) \\S+\\s*", (node, line) -> {
            String[] words = line.substring(line.lastIndexOf("hagrp -")).strip().split(" ");
            return request(words[1], words[2], words[4]);
        });
        on(".*\nhastop -local -noautodisable", (node, line) -> {
            stopped.add(node);
            return changed("stop-vcs", node);
        });
    }

    public synchronized void joinAtBoot() {
        joinsAtBoot = true;
    }

    public synchronized void setEngineShutdown(String value) {
        engineShutdown = value;
    }

    public synchronized void startVcsByHand(String node) {
        stopped.remove(node);
    }

    public synchronized void freeze(String group) {
        frozen.add(group);
    }

    public synchronized void unfreeze(String group) {
        frozen.remove(group);
    }

    /** @param node empty to take oradb offline */
    public synchronized void moveDatabaseByHand(String node) {
        databaseNode = node;
    }

    /** Gives oradb an agent that does not tell which programs it stops. */
    public synchronized void hideProgramsOfDatabase() {
        databaseType = "Application";
    }

    public synchronized List<String> groupsOn(String node) {
        return GROUPS.stream()
                .filter(group -> state(group, node).startsWith("ONLINE"))
                .toList();
    }

    // Changes

    private CommandResult request(String verb, String group, String node) {
        boolean stops = verb.equals("-offline");
        return switch (group) {
            case CVM -> stops ? leave(node) : startCvm(node);
            case MOUNT -> stops ? stopMount(node) : mount(node);
            case DATABASE -> moveDatabase(verb.substring(1), node, stops ? "" : node);
            default -> throw new AssertionError("VCS has no group " + group);
        };
    }

    /** VCS accepts the request at once. A refusal by the members shows later, as a fault of the group. */
    private CommandResult startCvm(String node) {
        stopped.remove(node);
        askedToJoin.add(node);
        join(node);
        return prints("");
    }

    private CommandResult stopMount(String node) {
        return has(node, Fault.MOUNT_LOCKED) ? prints("") : unmountEvenIfBusy(node);
    }

    private CommandResult moveDatabase(String verb, String node, String destination) {
        if (!destination.isEmpty() && !isMounted(destination)) {
            return exits(
                    1,
                    "VCS WARNING V-16-1-10163 Group dependency is not met if group oradb goes online on system "
                            + destination);
        }
        if (!has(databaseNode, Fault.GROUP_DOES_NOT_STOP)) {
            databaseNode = destination;
        }
        return changed(verb, DATABASE + " " + node);
    }

    @Override
    public void catchUp() {
        super.catchUp();
        if (!databaseNode.isEmpty() && !isMounted(databaseNode)) {
            databaseNode = nodes().stream().filter(this::isMounted).findFirst().orElse("");
        }
    }

    @Override
    public void booted(String node) {
        super.booted(node);
        stopped.remove(node);
        if (joinsAtBoot) {
            joinByHand(node);
        }
    }

    // Answers

    @Override
    boolean runsMonitor(String node) {
        return isUp(node) && !stopped.contains(node);
    }

    private String state(String group, String node) {
        if (group.equals(CVM) && isLeaving(node)) {
            return "ONLINE|STOPPING";
        }
        if (group.equals(CVM) && askedToJoin.contains(node) && has(node, Fault.JOIN_REFUSED)) {
            return "OFFLINE|FAULTED";
        }
        boolean online =
                switch (group) {
                    case CVM -> isMember(node);
                    case MOUNT -> isMounted(node);
                    default -> node.equals(databaseNode);
                };
        return online ? "ONLINE" : "OFFLINE";
    }

    @Override
    public Framed monitor(Framed sections, String asked) {
        if (!runsMonitor(asked)) {
            return sections.part("summary", 1, "VCS ERROR V-16-1-10600 Cannot connect to VCS engine");
        }
        StringBuilder summary = new StringBuilder("-- SYSTEM STATE\n-- System State Frozen\n");
        nodes().forEach(node -> summary.append("A  %s %s 0\n".formatted(node, systemState(node))));
        summary.append("-- GROUP STATE\n-- Group System Probed AutoDisabled State\n");
        StringBuilder states = new StringBuilder("#Group Attribute System Value\n");
        StringBuilder attributes = new StringBuilder(states);
        StringBuilder resources = new StringBuilder(resourceTypes()).append("data_mnt_res MountPoint global /data\n");
        for (String group : GROUPS) {
            attributes.append(attributes(group)).append("#\n");
            for (String node : nodes()) {
                String state = state(group, node);
                summary.append("B  %s %s Y N %s\n".formatted(group, node, state));
                states.append("%s State %s |%s|\n".formatted(group, node, state));
                resources.append("%1$s_res State %2$s %3$s\n%1$s_res Flags %2$s\n".formatted(group, node, state));
            }
        }
        return sections.part("summary", summary.toString())
                .part("states", states.toString())
                .part("attributes", attributes.toString())
                .part("resources", resources.toString())
                .part(
                        "dependencies",
                        "#Parent Child Relationship\ndata_mnt cvm online local firm\noradb data_mnt online local firm")
                .part("engine", engineShutdown);
    }

    private String systemState(String node) {
        if (stopped.contains(node)) {
            return "EXITED";
        }
        return isUp(node) ? "RUNNING" : "FAULTED";
    }

    private String attributes(String group) {
        return """
                %1$s Frozen global %2$d
                %1$s Parallel global %3$d
                %1$s SystemList global %4$s
                %1$s TFrozen global 0
                """
                .formatted(
                        group,
                        frozen.contains(group) ? 1 : 0,
                        group.equals(DATABASE) ? 0 : 1,
                        nodes().stream()
                                .map(node -> node + " " + nodes().indexOf(node))
                                .collect(Collectors.joining(" ")));
    }

    private String resourceTypes() {
        return """
                #Resource Attribute System Value
                cvm_res Group global cvm
                cvm_res Type global CVMCluster
                data_mnt_res Group global data_mnt
                data_mnt_res Type global CFSMount
                oradb_res Group global oradb
                oradb_res Type global %s
                """
                .formatted(databaseType);
    }

    @Override
    public String openFiles(String node) {
        return super.openFiles(node) + (node.equals(databaseNode) ? openFile(4203, "oracle", "/data/system.dbf") : "");
    }
}

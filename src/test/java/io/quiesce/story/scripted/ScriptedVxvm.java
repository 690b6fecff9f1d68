package io.quiesce.story.scripted;

import io.quiesce.core.command.CommandResult;
import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.probes.Framed;
import io.quiesce.story.scripted.ScriptedHolders.Holder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * CVM without a cluster monitor on vb-1, the master, and vb-2. Both have datadg/datavol mounted at /data. The application
 * batch runs on vb-2 and has datadg/journal open. {@link ScriptedVcs} adds a monitor.
 */
public class ScriptedVxvm extends ScriptedCluster {

    public static final String JOURNAL_DEVICE = "/dev/vx/rdsk/datadg/journal";

    static final String DATA = "/data";

    private static final String CLEAN_LEAVE = "user initiated stop";
    private static final String NO_VCS = "timeout: failed to run command 'hastatus': No such file or directory";

    final ScriptedMounts mounts = new ScriptedMounts();
    final ScriptedHolders holders;

    private final Set<String> members = new HashSet<>(nodes());
    private final Map<String, Integer> cvmIds = new HashMap<>();
    private final Set<String> leaving = new HashSet<>();
    private final Set<String> withCfs = new HashSet<>(nodes());
    private final Set<String> seeded = new HashSet<>(nodes());
    private final Set<String> leftCleanly = new HashSet<>();
    private final Map<String, String> reasons = new HashMap<>();
    private final ScriptedDisks disks = new ScriptedDisks(this);
    private final Map<String, Instant> bootedAt = new HashMap<>();
    private final Map<List<String>, UnaryOperator<String>> rewrites = new HashMap<>();
    private String master = "vb-1";
    private final Map<String, String> primaries = new HashMap<>();
    private int reconfigurations;
    private Instant lastLeave = Instant.EPOCH;
    private Duration resyncTakes = Duration.ZERO;
    private Instant resyncEnds = Instant.MIN;
    private int resyncs;
    private boolean owesResync;
    private int seedsWith = nodes().size();

    public ScriptedVxvm(Clock clock) {
        this(clock, "vb-1", "vb-2");
    }

    public ScriptedVxvm(Clock clock, String... nodes) {
        super("vx", clock, nodes);
        holders = new ScriptedHolders(this, clock);
        mounts.create(DATA);
        nodes().forEach(node -> mounts.mount(node, DATA));
        application("batch", "vb-2");
        on(".*ask summary .*", (node, line) -> answer(node, monitor(new Framed(), node)));
        on(".*ask nodestate .*", (node, line) -> answer(node, new Framed().part("nodestate", nodeState(node))));
        on(
                ".*ask recovery .*",
                (node, line) -> prints(diskGroups(new Framed(), node).part("recovery", recoveredBlocks())));
        on(".*ask nidmap .*", (node, line) -> answer(node, member(node)));
        on(".*ask exports .*", (node, line) -> answer(node, openVolumes(node)));
        on(".*ask gabtab .*", (node, line) -> answer(node, startState(node)));
        on("cat /proc/uptime", (node, line) -> prints(uptime(node).toSeconds() + ".00 1.00"));
        on("cat /proc/self/mountinfo", (node, line) -> prints(mountTable(node)));
        on(".*\numount /\\S+", (node, line) -> unmount(node, lastWord(line)));
        on(".*\nmount -t vxfs .* /\\S+", (node, line) -> mount(node, lastWord(line)));
        on(".*\nfsclustadm -v setprimary /\\S+", (node, line) -> {
            primaries.put(lastWord(line), node);
            return changedMount("primary", node, lastWord(line));
        });
        on(".*\nvxclustadm setmaster .*", (node, line) -> {
            if (has(node, Fault.MASTER_BUSY)) {
                return exits(
                        1,
                        "VxVM vxclustadm ERROR V-5-1-0 Master switching, a reconfiguration or a transaction is in progress. Try again");
            }
            master = lastWord(line);
            return changed("master", master);
        });
        on(".*\nfsclustadm cfsdeinit", (node, line) -> stopCfs(node));
        on(".*\nvxclustadm stopnode", (node, line) -> leave(node));
        on(".*\nvxclustadm .* startnode", (node, line) -> join(node));
    }

    private static String lastWord(String line) {
        return line.substring(line.lastIndexOf(' ') + 1);
    }

    /** From now on, the node prints this section of its probes differently. */
    public synchronized void rewrite(String node, String section, UnaryOperator<String> change) {
        rewrites.put(List.of(node, section), change);
    }

    private CommandResult answer(String node, Framed sections) {
        rewrites.forEach((key, change) -> {
            if (key.get(0).equals(node)) {
                sections.rewrite(key.get(1), change);
            }
        });
        return prints(sections);
    }

    private Duration uptime(String node) {
        return Duration.between(bootedAt.getOrDefault(node, Instant.EPOCH), timeOn(node));
    }

    public ScriptedDisks disks() {
        return disks;
    }

    public ScriptedHolders holders() {
        return holders;
    }

    public synchronized boolean isMember(String node) {
        return members.contains(node);
    }

    /** From now on, the volumes are resynchronised for this long when a node goes down with one of them open. */
    public synchronized void resyncAfterCrashes(Duration duration) {
        resyncTakes = duration;
    }

    /** Whether the node is out because it was asked to leave, and no resynchronisation followed. */
    public synchronized boolean hasLeftCleanly(String node) {
        return leftCleanly.contains(node);
    }

    /** Whether the node has closed the GAB ports of CFS, VCS and CVM. */
    public synchronized boolean hasClosedPorts(String node) {
        return !withCfs.contains(node) && !runsMonitor(node) && !isMember(node);
    }

    /** Sets the number of nodes in {@code /etc/gabtab}. */
    public synchronized void seedWith(int count) {
        seedsWith = count;
    }

    /** Like {@code gabconfig -x}. */
    public synchronized void seedByHand(String node) {
        seeded.add(node);
        catchUp();
    }

    public synchronized boolean isSeeded(String node) {
        return seeded.contains(node);
    }

    public synchronized void makeMasterByHand(String node) {
        master = node;
    }

    public synchronized void joinByHand(String node) {
        if (members.isEmpty()) {
            master = node;
        }
        if (owesResync) {
            beginResync(node);
        }
        if (!isMember(node)) {
            cvmIds.put(node, lowestFreeId());
        }
        members.add(node);
        leftCleanly.remove(node);
        disks.joined(node);
        withCfs.add(node);
        reasons.remove(node);
        reconfigurations++;
    }

    /** Takes the node out with its mount, and without its application. */
    public synchronized void leaveByHand(String node) {
        takeOut(node, CLEAN_LEAVE);
        catchUp();
    }

    // For a monitor

    /** Adds the answers of the cluster monitor to a probe. */
    public Framed monitor(Framed sections, String node) {
        return sections.part("summary", 127, NO_VCS);
    }

    boolean runsMonitor(String node) {
        return false;
    }

    /** The lines of {@code /var/lib/nfs/etab}. */
    String exports(String node) {
        return "";
    }

    void unmountByForce(String node, String point) {
        holdersOf(node, point).forEach(holder -> holders.cutOff(node, holder));
        mounts.unmount(node, point);
    }

    public final boolean isLeaving(String node) {
        return leaving.contains(node);
    }

    public final boolean isMounted(String node) {
        return mountsOn(node).contains(DATA);
    }

    public final synchronized List<String> mountsOn(String node) {
        return mounts.on(node);
    }

    // Changes

    @Override
    public void catchUp() {
        seed();
        for (String node : List.copyOf(members)) {
            if (!isUp(node)) {
                crash(node);
            } else if (leaving.contains(node) && !isAnyVolumeOpen(node) && !anyHas(Fault.OTHER_RECONFIGURATION)) {
                takeOut(node, CLEAN_LEAVE);
            }
        }
        if (!isUp("vb-2") && runs("batch")) {
            stopWorkload("batch");
        }
        holders.catchUp();
    }

    /** A node takes the seed from any other that has it. The first ones need as many nodes as /etc/gabtab says. */
    private void seed() {
        List<String> up = nodes().stream().filter(this::isUp).toList();
        seeded.retainAll(up);
        if (!seeded.isEmpty() || up.size() >= seedsWith) {
            seeded.addAll(up);
        }
    }

    private void crash(String node) {
        if (isAnyVolumeOpen(node) && !resyncTakes.isZero()) {
            beginResync(node);
        }
        takeOut(node, "");
        // a recovery needs a master, so the next one begins it anew
        owesResync = members.isEmpty() && timeOn(node).isBefore(resyncEnds);
    }

    private void beginResync(String node) {
        resyncEnds = timeOn(node).plus(resyncTakes);
        resyncs++;
        owesResync = false;
    }

    @Override
    public void booted(String node) {
        bootedAt.put(node, timeOn(node));
        reasons.remove(node);
        withCfs.remove(node);
        seed();
    }

    public CommandResult stopCfs(String node) {
        if (has(node, Fault.CFS_DOES_NOT_STOP)) {
            return exits(1, "UX:vxfs fsclustadm: ERROR: V-3-25608: cfsdeinit failed");
        }
        withCfs.remove(node);
        return changed("stop-cfs", node);
    }

    private void takeOut(String node, String reason) {
        List.of(members, leaving).forEach(set -> set.remove(node));
        mounts.unmountAll(node);
        disks.left(node);
        reasons.put(node, reason);
        if (reason.equals(CLEAN_LEAVE)
                && Stream.of(Fault.RESYNC, Fault.BRIEF_RESYNC, Fault.SLOW_RESYNC)
                        .noneMatch(this::anyHas)) {
            leftCleanly.add(node);
        }
        lastLeave = timeOn(node);
        reconfigurations++;
        members.forEach(survivor -> master = isMember(master) ? master : survivor);
        mounts.points().forEach(point -> primaries.put(point, primaryOf(point)));
    }

    /** The role passes to another node when its holder unmounts. */
    public synchronized String primaryOf(String point) {
        return Stream.concat(Stream.ofNullable(primaries.get(point)), nodes().stream())
                .filter(node -> mountsOn(node).contains(point))
                .findFirst()
                .orElse("");
    }

    private CommandResult mount(String node, String point) {
        if (!isMember(node)) {
            return exits(1, "UX:vxfs mount.vxfs: ERROR: V-3-20002: cannot access " + deviceOf(point));
        }
        mounts.mount(node, point);
        return changedMount("mount", node, point);
    }

    public synchronized void mountByHand(String node) {
        mountByHand(node, DATA);
    }

    /** Mounts a volume of its own there. A file system above it is then busy, also for VCS. */
    public synchronized void mountByHand(String node, String point) {
        mounts.create(point);
        mounts.mount(node, point);
    }

    private CommandResult unmount(String node, String point) {
        if (!holdersOf(node, point).isEmpty() || !mounts.below(node, point).isEmpty()) {
            return exits(32, "umount: %s: target is busy.".formatted(point));
        }
        mounts.unmount(node, point);
        return changedMount("unmount", node, point);
    }

    /** The change reads "unmount vb-2" for /data, and otherwise like "unmount /data/old vb-2". */
    private CommandResult changedMount(String verb, String node, String point) {
        return changed(verb, point.equals(DATA) ? node : point + " " + node);
    }

    static String deviceOf(String point) {
        return "/dev/vx/dsk/datadg/" + ScriptedMounts.volumeOf(point);
    }

    public final CommandResult leave(String node) {
        if (has(node, Fault.REFUSES_TO_LEAVE) && isAnyVolumeOpen(node)) {
            return exits(1, "VxVM vxclustadm ERROR V-5-1-9010 Node leave failed: shared volumes are open");
        }
        if (isMember(node)) {
            leaving.add(node);
        }
        catchUp();
        return changed("leave", node);
    }

    public final CommandResult join(String node) {
        changed("join", node);
        if (!isSeeded(node)) {
            return exits(1, "VxVM vxclustadm ERROR V-5-1-9743 errno 11: GAB has no membership");
        }
        if (has(node, Fault.JOIN_TOO_EARLY) || has(node, Fault.JOIN_REFUSED)) {
            reasons.put(node, has(node, Fault.JOIN_REFUSED) ? "protocol version out of range" : "recovery in progress");
            return exits(1, "VxVM vxclustadm ERROR V-5-1-9013 Node join failed: " + reasons.get(node));
        }
        joinByHand(node);
        return prints("");
    }

    // Membership

    private Framed member(String node) {
        Framed sections = new Framed()
                .part("hostname", node)
                .part("nodestate", nodeState(node))
                .part("nidmap", idMap(node))
                .part("mode", mode(node))
                .part("protocol", "Cluster running at protocol 110")
                .part("tasks", tasks(node))
                .part("ports", ports(node))
                .part("fencing", 1, "VXFEN vxfenadm ERROR V-11-2-1115 Local node is not a member of cluster!")
                .part("serviceguard", 127, "");
        if (has(node, Fault.FENCING)) {
            sections.part("fencing", Samples.FENCING.replace("1 in state  8 (running)", "1 in state  4 (fencing)"));
        }
        monitor(sections, node);
        return needsRecovery() && isMember(node)
                ? volumes(sections, node).part("recovery", recoveredBlocks())
                : volumes(sections, node);
    }

    private Framed startState(String node) {
        return monitor(new Framed(), node)
                .part("hostname", node)
                .part("ports", ports(node))
                .part("gabtab", "/sbin/gabconfig -c -n" + seedsWith)
                .part("drivers", "LLT_START=1\nLLT_STOP=1\nGAB_START=1\nGAB_STOP=1\nVXFEN_START=0")
                .part("readonly", "1")
                .part("clusters", "vx");
    }

    private String nodeState(String node) {
        String reason = has(node, Fault.STALE_REASON) ? CLEAN_LEAVE : reasons.getOrDefault(node, "");
        String reasonLine = reason.isEmpty() ? "" : "reason: " + reason + "\n";
        if (!isMember(node)) {
            return "state: out of cluster\n" + reasonLine;
        }
        int mask = seenBy(node).stream().mapToInt(member -> 1 << id(member)).sum();
        int joiners =
                anyHas(Fault.OTHER_RECONFIGURATION) || anyHas(Fault.LATE_RECONFIGURATION) ? 1 << nodes().size() : 0;
        return "state: cluster member\n" + reasonLine
                + "nodeId=%d\nmasterId=%d\nneighborId=%d\nmembers=0x%x\njoiners=0x%x\nleavers=0x0\nreconfig_seqnum=0x%x\nvxfen=off"
                        .formatted(id(node), id(master), id(master), mask, joiners, reconfigurations);
    }

    private String idMap(String node) {
        if (!isMember(node)) {
            return "Out of cluster: No mapping information available";
        }
        StringBuilder map = new StringBuilder("Name    CVM Nid    CM Nid     State\n");
        for (String other : nodes()) {
            String joined = other.equals(master) ? "Joined: Master" : "Joined: Slave";
            String state = seenBy(node).contains(other) ? joined : "Out of Cluster";
            map.append("%s    %d    %d    %s\n".formatted(other, id(other), lltId(other), state));
        }
        return map.toString();
    }

    private String mode(String node) {
        return isMember(node)
                ? "mode: enabled: cluster active - %s\nmaster: %s"
                        .formatted(node.equals(master) ? "MASTER" : "SLAVE", master)
                : "mode: enabled: cluster inactive";
    }

    private String ports(String node) {
        String ids = nodes().stream()
                .map(other -> seenBy(node).contains(other) ? Integer.toString(lltId(other) % 10) : " ")
                .collect(Collectors.joining());
        String ofCvm = "Port v gen 967916 membership %1$s\nPort w gen 967917 membership %1$s".formatted(ids);
        String all = nodes().stream()
                .map(other -> isSeeded(other) ? Integer.toString(lltId(other) % 10) : " ")
                .collect(Collectors.joining("", "", "\n"));
        String header = "GAB Port Memberships\n" + "=".repeat(63);
        if (!isSeeded(node)) {
            return header;
        }
        return header + "\nPort a gen 967901 membership " + all
                + (has(node, Fault.GAB_PORTS_OPEN) ? "Port b gen 967902 membership " + all : "")
                + (withCfs.contains(node) ? "Port f gen 967903 membership " + all : "")
                + (runsMonitor(node) ? "Port h gen 967904 membership " + all : "")
                + (isMember(node) ? ofCvm : "");
    }

    private List<String> seenBy(String node) {
        return nodes().stream()
                .filter(other -> isMember(other) || has(node, Fault.COUNTS_LEAVER))
                .toList();
    }

    /** The id in CVM. A node that is out keeps its last one, although a member may have taken that since. */
    private int id(String node) {
        return cvmIds.getOrDefault(node, lltId(node));
    }

    private int lowestFreeId() {
        List<Integer> taken = members.stream().map(this::id).toList();
        return IntStream.iterate(0, id -> id + 1)
                .filter(id -> !taken.contains(id))
                .findFirst()
                .orElseThrow();
    }

    private int lltId(String node) {
        return nodes().indexOf(node);
    }

    // Volumes

    private Framed openVolumes(String node) {
        Framed sections = new Framed()
                .part("nodestate", nodeState(node))
                .part("mode", mode(node))
                .part("exports", exports(node))
                .part("swaps", "Filename Type Size Used Priority")
                .part("loops", "")
                .part("mounts", mountTable(node));
        volumes(sections, node);
        for (String point : mountsOn(node)) {
            String suffix = point.equals(DATA) ? "" : " " + point;
            sections.part("point" + suffix, point).part("primary" + suffix, primaryOf(point));
        }
        return isAnyVolumeOpen(node) ? sections.part("odm", "ctl").part("files", 1, openFiles(node)) : sections;
    }

    private Framed diskGroups(Framed sections, String node) {
        sections.part("dgs", diskGroupList(node));
        return isMember(node) ? sections.part("group", "datadg") : sections;
    }

    String diskGroupList(String node) {
        return "NAME         STATE           ID\n"
                + (isMember(node) ? "datadg enabled,shared,cds 1231954112.163.vb-1" : "");
    }

    private Framed volumes(Framed sections, String node) {
        diskGroups(sections, node);
        if (!isMember(node)) {
            return sections;
        }
        String journalState = needsRecovery() ? "SYNC" : "ACTIVE";
        String records = disks.records(
                node,
                mounts.fileSystems().stream().map(ScriptedMounts::volumeOf).toList(),
                journalState);
        String fileSystems = mounts.fileSystems().stream()
                .map(point -> volume(
                        ScriptedMounts.volumeOf(point), "ACTIVE", mountsOn(node).contains(point)))
                .collect(Collectors.joining());

        return sections.part("records", records)
                .part("volumes", fileSystems + volume("journal", journalState, isJournalOpen(node)));
    }

    private static String volume(String name, String state, boolean open) {
        return "Volume: %s\nstate: state=%s kernel=ENABLED\nflags: %s writeback\n"
                .formatted(name, state, open ? "open" : "closed");
    }

    private String tasks(String node) {
        String header = "TASKID  PTID TYPE/STATE    PCT   PROGRESS\n";
        if (!needsRecovery() || !has(node, Fault.SLOW_RESYNC)) {
            return header;
        }
        double percent = Duration.between(lastLeave, timeOn(node)).toSeconds() / 600.0;
        return header
                + String.format(Locale.ROOT, "198 - RDWRBACK/R %05.2f%% 0/16777216/4096 VOLSTART journal", percent);
    }

    private String recoveredBlocks() {
        boolean recovered =
                members.size() == nodes().size() - 1 && (anyHas(Fault.RESYNC) || anyHas(Fault.BRIEF_RESYNC));
        int count = resyncs + (recovered ? 1 : 0);
        return "READ-WRITEBACK\nTYP NAME OPERATIONS BLOCKS\nvol datavol 0 0\nvol journal %d %d"
                .formatted(8 * count, 4096 * count);
    }

    public synchronized boolean needsRecovery() {
        return timeOn(master).isBefore(resyncEnds)
                || (members.size() == nodes().size() - 1 && (anyHas(Fault.RESYNC) || anyHas(Fault.SLOW_RESYNC)));
    }

    String mountTable(String node) {
        String root = "20 1 8:1 / / rw - ext4 /dev/sda1 rw";
        String lock = has(node, Fault.MOUNT_LOCKED) ? ",mntlock=\"backup\"" : "";
        StringBuilder table = new StringBuilder(root);
        for (String point : mountsOn(node)) {
            int parent = mountsOn(node).stream()
                    .filter(outer -> point.startsWith(outer + "/"))
                    .mapToInt(this::mountId)
                    .max()
                    .orElse(20);
            String origin = mounts.originOf(point);
            String options = (mounts.isLocal(point) ? "rw" : "rw,cluster") + (origin.equals(DATA) ? lock : "");
            table.append("\n%d %d 199:%d %s %s rw - vxfs %s %s"
                    .formatted(
                            mountId(point),
                            parent,
                            mountId(origin),
                            mounts.rootOf(point),
                            point,
                            deviceOf(origin),
                            options));
        }
        return table.toString();
    }

    private int mountId(String point) {
        return 30 + mounts.points().indexOf(point);
    }

    public String openFiles(String node) {
        return processes(node).stream().map(Holder::asListed).collect(Collectors.joining());
    }

    /** Those that no service group owns. */
    private List<Holder> processes(String node) {
        List<Holder> all = new ArrayList<>();
        if (runsBatch(node)) {
            all.add(new Holder(4200, "batchd", "root", JOURNAL_DEVICE));
        }
        if (runsDd(node)) {
            all.add(new Holder(4201, "dd", "root", JOURNAL_DEVICE));
        }
        if (has(node, Fault.MOUNT_HELD)) {
            all.add(new Holder(4202, "rman", "root", "/data/backup"));
        }
        all.addAll(holders.on(node));
        return all;
    }

    /** The processes with a file on this mount, other than those of service groups. */
    public synchronized List<Holder> holdersOf(String node, String point) {
        return processes(node).stream()
                .filter(holder -> mountsOn(node).contains(point) && ScriptedMounts.contains(point, holder.file()))
                .toList();
    }

    private boolean isAnyVolumeOpen(String node) {
        return !mountsOn(node).isEmpty() || isJournalOpen(node);
    }

    private boolean isJournalOpen(String node) {
        return isMember(node) && (openFiles(node).contains(JOURNAL_DEVICE) || has(node, Fault.KERNEL_OPENER));
    }

    private boolean runsBatch(String node) {
        return node.equals("vb-2") && runs("batch");
    }

    private boolean runsDd(String node) {
        return has(node, Fault.JOURNAL_HELD) || (has(node, Fault.REOPENED_AT_LEAVE) && leaving.contains(node));
    }
}

package io.quiesce.story.scripted;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The disks of {@link ScriptedVxvm}. Each node has one, named after it, and each volume has a mirror on each disk. All
 * nodes reach all disks, until {@link #exportByNodes} is called.
 */
public final class ScriptedDisks {

    private final ScriptedCluster hosts;
    private final Set<String> failed = new HashSet<>();
    private final Map<String, Instant> currentFrom = new HashMap<>();
    private boolean exported;
    private String remoteMark = "REMOTE";
    private Duration reattachTakes = Duration.ZERO;

    ScriptedDisks(ScriptedCluster hosts) {
        this.hosts = hosts;
    }

    /** Flexible Storage Sharing: a disk goes with its node, and its mirrors return this long after the join. */
    public synchronized void exportByNodes(Duration reattach) {
        exported = true;
        reattachTakes = reattach;
    }

    /** Undoes {@link #exportByNodes}. */
    public synchronized void shareAll() {
        exported = false;
    }

    /** Makes vxprint show an exported disk like a local one. */
    public synchronized void hideExports() {
        remoteMark = "-";
    }

    public synchronized void fail(String disk) {
        failed.add(disk);
    }

    public synchronized void repair(String disk) {
        failed.remove(disk);
    }

    /** Whether the disk's mirrors went with its node, and are not current yet. */
    public synchronized boolean isDetached(String disk) {
        return hosts.timeOn(disk).isBefore(currentFrom.getOrDefault(disk, Instant.MIN));
    }

    /** Completes the attach of the disk's mirrors, if its node has joined. */
    public synchronized void reattach(String disk) {
        currentFrom.computeIfPresent(disk, (name, from) -> from.equals(Instant.MAX) ? from : Instant.MIN);
    }

    /** The disks whose mirrors are current. */
    public synchronized List<String> current() {
        return hosts.nodes().stream()
                .filter(disk -> !failed.contains(disk) && !isDetached(disk))
                .toList();
    }

    public synchronized boolean isExported() {
        return exported;
    }

    synchronized void left(String node) {
        if (exported) {
            currentFrom.put(node, Instant.MAX);
        }
    }

    synchronized void joined(String node) {
        currentFrom.computeIfPresent(node, (disk, never) -> hosts.timeOn(node).plus(reattachTakes));
    }

    /** The output of {@code vxprint -ht} on a member. */
    synchronized String records(String node, List<String> fileSystems, String journalState) {
        StringBuilder text = new StringBuilder("dg datadg default default 33000 1231954112.163.vb-1\n");
        for (String disk : hosts.nodes()) {
            String state = exported && !disk.equals(node) ? remoteMark : "-";
            text.append("dm %s %s\n"
                    .formatted(
                            disk, current().contains(disk) ? "sdb auto 65536 419360512 " + state : "- - - - NODEVICE"));
        }
        fileSystems.forEach(name -> text.append(volume(name, "ACTIVE")));
        return text + volume("journal", journalState);
    }

    private String volume(String name, String state) {
        StringBuilder text = new StringBuilder("v  %s - ENABLED %s 16777216 SELECT - fsgen\n".formatted(name, state));
        for (String disk : hosts.nodes()) {
            boolean isCurrent = current().contains(disk);
            text.append("pl %1$s-%2$s %1$s %3$s 16777216 CONCAT - RW\nsd %2$s-01 %1$s-%2$s %2$s 0 16777216 0 %4$s\n"
                    .formatted(
                            name,
                            disk,
                            isCurrent ? "ENABLED ACTIVE" : "DISABLED NODEVICE",
                            isCurrent ? "sdb ENA" : "- NDEV"));
        }
        return text.toString();
    }
}

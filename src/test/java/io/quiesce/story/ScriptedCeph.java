package io.quiesce.story;

import io.quiesce.command.CommandResult;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Ceph with a monitor, a manager and an OSD on ce-1 to ce-3, an OSD on ce-4, and the application ledger on ce-c1. */
final class ScriptedCeph extends ScriptedCluster {

    static final List<String> MONITORS = List.of("ce-1", "ce-2", "ce-3");
    static final List<String> SERVERS = List.of("ce-1", "ce-2", "ce-3", "ce-4");

    private static final int TIMEOUT = 124;

    /** Each entry reads like "osd@ce-1". */
    private final Set<String> stopped = new TreeSet<>();

    ScriptedCeph(Clock clock) {
        super("ceph", clock, "ce-1", "ce-2", "ce-3", "ce-4", "ce-c1");
        application("ledger", "ce-c1");
        ceph(
                "dump_watchers",
                () -> prints(runs("ledger") || anyHas(Fault.IMAGE_HELD) ? "ce-c1 uses rbd_header.1" : ""));
        ceph("pg stat", () -> prints(Long.toString(11 * osdsDown())));
        ceph("osd stat", () -> prints(Long.toString(osdsDown())));
        ceph("status -f json", () -> exits(monitorsUp() == MONITORS.size() ? 0 : 1, ""));
        ceph("ok-to-stop", () -> prints(""));
        ceph("mgr fail", () -> prints(""));
        ceph("down true", () -> changed("offline", "cephfs"));
        ceph("down false", () -> changed("online", "cephfs"));
        ceph("osd set noout", () -> anyHas(Fault.FLAGS_DENIED) ? exits(13, "access denied") : changed("set", "noout"));
        ceph("osd unset noout", () -> changed("unset", "noout"));
        for (String node : nodes()) {
            ceph("osd set-group noout '?" + node, () -> changed("set", "noout " + node));
            ceph("osd unset-group noout '?" + node, () -> changed("unset", "noout " + node));
        }
        for (String daemon : List.of("osd", "mgr", "mon")) {
            on("systemctl stop 'ceph-%s@.*".formatted(daemon), (node, line) -> stop(node, daemon));
        }
        on(".* && systemctl stop 'ceph-\\*@\\*'", (node, line) -> stop(node, "osd", "mgr", "mon"));
        on(".*systemctl start ceph.target", (node, line) -> {
            booted(node);
            return prints("");
        });
    }

    /** Stops a monitor by hand, which is no change of a run. */
    synchronized void stopMonitor(String node) {
        stopped.add("mon@" + node);
    }

    synchronized boolean isWhole() {
        return stopped.isEmpty() && off().isEmpty() && runs("ledger");
    }

    @Override
    void booted(String node) {
        stopped.removeIf(daemon -> daemon.endsWith("@" + node));
    }

    /** Answers a line that calls {@code ceph}, which hangs without a majority of monitors. */
    private void ceph(String words, Supplier<CommandResult> answer) {
        on(".*" + words + ".*", (node, line) -> {
            if (has(node, Fault.ODD_OUTPUT)) {
                return exits(1, "Traceback (most recent call last):");
            }
            return monitorsUp() < 2 ? exits(TIMEOUT, "") : answer.get();
        });
    }

    private CommandResult stop(String node, String... daemons) {
        for (String daemon : daemons) {
            if (stopped.add(daemon + "@" + node)) {
                changed("stop", daemon + "@" + node);
            }
        }
        return prints("");
    }

    private long monitorsUp() {
        return MONITORS.stream().filter(node -> isRunning("mon", node)).count();
    }

    private long osdsDown() {
        return SERVERS.stream()
                .filter(node -> !isRunning("osd", node) || has(node, Fault.OSD_STAYS_DOWN))
                .count();
    }

    private boolean isRunning(String daemon, String node) {
        return isUp(node) && !stopped.contains(daemon + "@" + node);
    }
}

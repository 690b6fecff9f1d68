package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.lock.Memos;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.steps.support.StoredAbsences;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Reads the {@link ShutdownRecord} of any run, and works out which stops the next restart undoes. */
@Component
public final class ShutdownRecords {

    /** How many records are read. A cluster has few shutdowns, and rejected ones record no roles. */
    private static final int MAX_READ = 50;

    /** A guest or node that has been off for longer than this may be off on purpose. */
    private static final Duration MAX_INTERRUPTION = Duration.ofDays(1);

    private final Memos memos;

    private final StoredAbsences participants;
    private final SeenNodes seen;

    /** The record of a run, and when it was begun. */
    record DatedShutdownRecord(String run, Instant at, ShutdownRecord record) {

        /** Adds the stops of a later run that left the environment on. Keeps the id of the run that got further. */
        DatedShutdownRecord with(DatedShutdownRecord later) {
            boolean gotFurther =
                    !record.roles().isEmpty() || (later.record.isBrokenOffEarly() && !record.isBrokenOffEarly());
            DatedShutdownRecord further = gotFurther ? this : later;
            return new DatedShutdownRecord(further.run, further.at, record.withStoppedLater(later.record));
        }
    }

    ShutdownRecords(Memos memos, StoredAbsences participants, SeenNodes seen) {
        this.memos = memos;

        this.participants = participants;
        this.seen = seen;
    }

    public ShutdownRecord findByRun(String runId) {
        return ShutdownMemo.withSkips(memos.forRun(runId).get(ShutdownRecord.MEMO), participants.forRun(runId));
    }

    public void change(String runId, UnaryOperator<ShutdownRecord> change) {
        memos.forRun(runId).change(ShutdownRecord.MEMO, change);
    }

    /**
     * Returns what the next restart undoes: the shutdown or the stops since the last restart, and the nodes which that
     * restart has left off.
     *
     * @param broughtBack when the last restart ended
     * @param hasReturned whether a guest has been stopped since this time, and seen running again
     */
    Optional<DatedShutdownRecord> findToUndo(
            String cluster, Instant broughtBack, BiPredicate<MachineToStart, Instant> hasReturned) {
        List<DatedShutdownRecord> latestFirst = latest(cluster).stream()
                .map(dated -> new DatedShutdownRecord(
                        dated.run(),
                        dated.at(),
                        dated.record().withoutMachines(guest -> hasReturned.test(guest, dated.at()))))
                .toList();
        Set<String> stillOff = seen.findShutDown(cluster);
        Optional<DatedShutdownRecord> leftOff = leftOff(latestFirst, broughtBack, stillOff);
        return stoppedSince(latestFirst, broughtBack)
                .or(() -> lastShutdown(latestFirst, broughtBack)
                        .filter(last -> last.at().isAfter(broughtBack)))
                .map(last -> withUnfinishedRestart(last, latestFirst, broughtBack, stillOff))
                .map(last -> last.record().isOfOneServer()
                        ? leftOff.map(earlier -> earlier.with(last)).orElse(last)
                        : last)
                .or(() -> leftOff);
    }

    /** Returns the last shutdown of the whole environment, whether it is undone or not. */
    Optional<DatedShutdownRecord> findLastShutdown(String cluster) {
        return lastShutdown(latest(cluster), Instant.EPOCH);
    }

    /** Returns the stops of the nodes that a restart has left off. Their guests are known from the open changes. */
    private static Optional<DatedShutdownRecord> leftOff(
            List<DatedShutdownRecord> latestFirst, Instant broughtBack, Set<String> stillOff) {
        Set<String> unexplained = new HashSet<>(stillOff);
        DatedShutdownRecord merged = null;
        for (DatedShutdownRecord dated : latestFirst) {
            ShutdownRecord stops = ShutdownRecord.EMPTY;
            for (ShutdownRecord.Stopped stop : dated.record().stopped()) {
                if (unexplained.remove(stop.node()) && !dated.at().isAfter(broughtBack)) {
                    stops = stops.withStopped(stop.node(), stop.at());
                }
            }
            if (stops.isOfOneServer()) {
                DatedShutdownRecord own = new DatedShutdownRecord(dated.run(), dated.at(), stops);
                merged = merged == null ? own : own.with(merged);
            }
        }
        return Optional.ofNullable(merged);
    }

    /**
     * Adds the nodes that are still off from an earlier shutdown. If the power fails again during a restart, the second
     * shutdown finds those nodes off and does not record them.
     */
    private static DatedShutdownRecord withUnfinishedRestart(
            DatedShutdownRecord last,
            List<DatedShutdownRecord> latestFirst,
            Instant broughtBack,
            Set<String> stillOff) {
        ShutdownRecord all = last.record();
        Set<String> unexplained = new HashSet<>(stillOff);
        for (DatedShutdownRecord dated : latestFirst) {
            if (!all.roles().isEmpty() && dated.at().isAfter(broughtBack)) {
                all = all.withNodesOf(dated.record(), unexplained::contains);
                dated.record().stoppedNodes().forEach(unexplained::remove);
            }
        }
        return new DatedShutdownRecord(last.run(), last.at(), all);
    }

    /** Returns the run that has shut each node down, for the nodes that nobody has seen on since. */
    public Map<String, String> findStoppingRuns(String cluster) {
        Set<String> stillOff = seen.findShutDown(cluster);
        Map<String, String> runs = new TreeMap<>();
        latest(cluster)
                .forEach(dated -> dated.record().stoppedNodes().stream()
                        .filter(stillOff::contains)
                        .forEach(node -> runs.putIfAbsent(node, dated.run())));
        return runs;
    }

    /** Returns the guests of recent runs, each as it was last found on its node. */
    public List<MachineToStop> lastSeenGuests(String cluster) {
        Set<MachineToStart> known = new HashSet<>();
        return latest(cluster).stream()
                .flatMap(dated -> dated.record().machines().stream())
                .filter(guest -> known.add(guest.toStart()))
                .toList();
    }

    /** Returns the names of the virtual machines that recent runs found running. */
    public Set<String> machineNames(String cluster) {
        return latest(cluster).stream()
                .flatMap(dated -> dated.record().machines().stream())
                .map(MachineToStop::name)
                .collect(Collectors.toSet());
    }

    /** Returns the runs of the last day that took something out of service and did not put it back themselves. */
    public List<String> recentRuns(String cluster, Instant now) {
        return memos.findLatest(ShutdownRecord.MEMO, cluster, MAX_READ).stream()
                .filter(row -> row.madeAt().isAfter(now.minus(MAX_INTERRUPTION)))
                .map(row -> row.runId())
                .toList();
    }

    List<String> clusters() {
        return memos.findClusters(ShutdownRecord.MEMO);
    }

    /** Returns the runs whose records determine the result of {@link #findToUndo}. */
    Set<String> runsNeededByRestart(String cluster) {
        return runsNeededByRestart(latest(cluster));
    }

    private List<DatedShutdownRecord> latest(String cluster) {
        return memos.findLatest(ShutdownRecord.MEMO, cluster, MAX_READ).stream()
                .map(row -> new DatedShutdownRecord(
                        row.runId(),
                        row.madeAt(),
                        ShutdownMemo.withSkips(row.value(), participants.forRun(row.runId()))))
                .toList();
    }

    static Set<String> runsNeededByRestart(List<DatedShutdownRecord> latestFirst) {
        Set<String> runs = new HashSet<>();
        latestFirst.stream()
                .takeWhile(dated -> dated.record().roles().isEmpty())
                .filter(dated ->
                        dated.record().isOfOneServer() || dated.record().isBrokenOffEarly())
                .forEach(dated -> runs.add(dated.run()));
        Optional<DatedShutdownRecord> last = lastShutdown(latestFirst, Instant.EPOCH);
        for (DatedShutdownRecord dated : latestFirst) {
            if (last.isPresent() && !dated.at().isAfter(last.get().at()) && !isLongBefore(dated, last.get())) {
                runs.add(dated.run());
            }
        }
        return runs;
    }

    /** Whether the record is too old to belong to the last shutdown. */
    private static boolean isLongBefore(DatedShutdownRecord dated, DatedShutdownRecord last) {
        return dated.at().isBefore(last.at().minus(MAX_INTERRUPTION));
    }

    /**
     * Merges the stops since the last shutdown or restart. These are single nodes, and the virtual machines of runs
     * that were abandoned before any power-off. Includes the last shutdown if it was abandoned shortly before.
     */
    static Optional<DatedShutdownRecord> stoppedSince(List<DatedShutdownRecord> latestFirst, Instant broughtBack) {
        DatedShutdownRecord merged = null;
        for (DatedShutdownRecord dated : latestFirst) {
            ShutdownRecord record = dated.record();
            if (!dated.at().isAfter(broughtBack)) {
                break;
            }
            boolean isShortBefore = merged == null || !isLongBefore(dated, merged);
            if (!record.roles().isEmpty()) {
                if (merged != null && isShortBefore && !record.isWhole()) {
                    merged =
                            lastShutdown(latestFirst, broughtBack).orElse(dated).with(merged);
                }
                break;
            }
            if (record.isOfOneServer() || (record.isBrokenOffEarly() && isShortBefore)) {
                merged = merged == null ? dated : dated.with(merged);
            }
        }
        return Optional.ofNullable(merged);
    }

    /**
     * Returns the last run that got as far as powering off the environment. Adds the guests and nodes that abandoned
     * runs had stopped shortly before.
     */
    static Optional<DatedShutdownRecord> lastShutdown(List<DatedShutdownRecord> latestFirst, Instant broughtBack) {
        DatedShutdownRecord last = null;
        for (DatedShutdownRecord dated : latestFirst) {
            ShutdownRecord record = dated.record();
            if (last == null) {
                last = record.roles().isEmpty() ? null : dated;
            } else if (record.isWhole()
                    || isLongBefore(dated, last)
                    || (last.at().isAfter(broughtBack) && !dated.at().isAfter(broughtBack))) {
                break;
            } else if (!record.isOfOneServer()) {
                last = new DatedShutdownRecord(
                        last.run(), last.at(), last.record().withStoppedBefore(record));
            }
        }
        return Optional.ofNullable(last);
    }
}

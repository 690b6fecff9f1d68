package io.quiesce.openvstorage.steps;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.lease.Leases;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.steps.RecordPerRun;
import io.quiesce.transcript.RunRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The shutdown records of runs, as {@link ShutdownRecord}. */
@Component
final class Records {

    /** How many records are read. A cluster has few shutdowns, and rejected ones record no roles. */
    private static final int LOOKED_AT = 50;

    /** A machine or node that has been off for longer than this may be off on purpose. */
    private static final Duration BROKEN_OFF_WITHIN = Duration.ofDays(1);

    private final RunRecords rows;
    private final RecordPerRun<ShutdownRecord> records;

    /** The record of a run, and when it was begun. */
    record Kept(String run, Instant at, ShutdownRecord record) {

        /** Adds the stops of a later run that left the environment on. Keeps the id of the run that got further. */
        Kept with(Kept later) {
            boolean gotFurther =
                    !record.roles().isEmpty() || later.record.isBrokenOffEarly() && !record.isBrokenOffEarly();
            Kept further = gotFurther ? this : later;
            return new Kept(further.run, further.at, record.withStoppedLater(later.record));
        }
    }

    Records(RunRecords rows, Leases leases, ObjectMapper json) {
        this.rows = rows;
        this.records = new RecordPerRun<>(
                rows, RunRecords.Kind.SHUTDOWN, leases, json, ShutdownRecord.EMPTY, ShutdownRecord.class);
    }

    ShutdownRecord of(String rootId) {
        return records.of(rootId);
    }

    void change(String rootId, UnaryOperator<ShutdownRecord> change) {
        records.change(rootId, change);
    }

    /**
     * Returns the record that the next restart undoes: the stops since the last shutdown, or else that shutdown.
     *
     * @param broughtBack when the last restart ended
     */
    Optional<Kept> toUndo(String cluster, Instant broughtBack) {
        List<Kept> all = latest(cluster);
        return stoppedSince(all, broughtBack).or(() -> lastShutdown(all, broughtBack));
    }

    /** Returns the names of the virtual machines that recent runs found running. */
    Set<String> machines(String cluster) {
        return latest(cluster).stream()
                .flatMap(kept -> kept.record().machines().stream())
                .map(ShutdownPlan.Machine::name)
                .collect(Collectors.toSet());
    }

    List<String> clusters() {
        return rows.clusters(RunRecords.Kind.SHUTDOWN);
    }

    /** Returns the runs whose records determine the result of {@link #toUndo}. */
    Set<String> readForRestart(String cluster) {
        return readForRestart(latest(cluster));
    }

    private List<Kept> latest(String cluster) {
        return rows.latest(RunRecords.Kind.SHUTDOWN, cluster, LOOKED_AT).stream()
                .map(row -> new Kept(row.rootId(), row.madeAt(), records.read(row.body())))
                .toList();
    }

    /** @param all the latest first */
    static Set<String> readForRestart(List<Kept> all) {
        Stream<Kept> since = all.stream()
                .takeWhile(kept -> kept.record().roles().isEmpty())
                .filter(kept -> kept.record().isOfOneServer() || kept.record().isBrokenOffEarly());
        Stream<Kept> shutdowns = lastShutdown(all, Instant.EPOCH).stream().flatMap(last -> all.stream()
                .filter(kept -> !kept.at().isAfter(last.at()) && !isLongBefore(kept, last)));
        return Stream.concat(since, shutdowns).map(Kept::run).collect(Collectors.toSet());
    }

    /** Whether the record is too old to belong to the last shutdown. */
    private static boolean isLongBefore(Kept kept, Kept last) {
        return kept.at().isBefore(last.at().minus(BROKEN_OFF_WITHIN));
    }

    /**
     * Merges the stops since the last shutdown or restart. These are single servers, and the virtual machines of runs
     * that were abandoned before any power-off. Includes the last shutdown if it was abandoned shortly before.
     *
     * @param all the latest first
     */
    static Optional<Kept> stoppedSince(List<Kept> all, Instant broughtBack) {
        Kept since = null;
        for (Kept kept : all) {
            ShutdownRecord record = kept.record();
            if (!kept.at().isAfter(broughtBack)) {
                break;
            }
            boolean isShortBefore = since == null || !isLongBefore(kept, since);
            if (!record.roles().isEmpty()) {
                return since == null || record.isWhole() || !isShortBefore
                        ? Optional.ofNullable(since)
                        : Optional.of(
                                lastShutdown(all, broughtBack).orElse(kept).with(since));
            }
            if (record.isOfOneServer() || record.isBrokenOffEarly() && isShortBefore) {
                since = since == null ? kept : kept.with(since);
            }
        }
        return Optional.ofNullable(since);
    }

    /**
     * Returns the last run that got as far as powering off the environment. Adds the machines and nodes that abandoned
     * runs had stopped shortly before.
     *
     * @param all the latest first
     */
    static Optional<Kept> lastShutdown(List<Kept> all, Instant broughtBack) {
        Kept last = null;
        for (Kept kept : all) {
            ShutdownRecord record = kept.record();
            if (last == null) {
                last = record.roles().isEmpty() ? null : kept;
            } else if (record.isWhole()
                    || isLongBefore(kept, last)
                    || last.at().isAfter(broughtBack) && !kept.at().isAfter(broughtBack)) {
                break;
            } else if (!record.isOfOneServer()) {
                last = new Kept(last.run(), last.at(), last.record().withStoppedBefore(record));
            }
        }
        return Optional.ofNullable(last);
    }
}

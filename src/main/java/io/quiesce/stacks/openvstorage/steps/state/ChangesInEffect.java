package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.record.transcript.FlushedVolumes;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Standing;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.volumes.Dtl;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Keeps the open changes of Open vStorage: stopped guests, and transaction logs that went away with a node. */
@Component
public final class ChangesInEffect {

    private static final String GUEST = "ovs-guest";
    private static final String LOG = "ovs-transaction-log";

    /** Marks the open change of a guest that was asked to shut down, until a probe finds the guest off. */
    private static final String ASKED = "asked";

    /** A guest that still runs this long after the request has ignored it, or was started again. */
    private static final Duration GUEST_SHUTDOWN_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The framework's checkup restores a log within four hours. A log that is missing much longer counts as turned off
     * on purpose.
     */
    private static final Duration LOG_RESTORE_TIMEOUT = Duration.ofDays(1);

    private static final Remedy RESTART = new Remedy(RestartPreflightResult.RESTART, null);

    private final OpenChanges changes;
    private final FlushedVolumes flushed;

    public ChangesInEffect(OpenChanges changes, FlushedVolumes flushed) {
        this.changes = changes;
        this.flushed = flushed;
    }

    /** Opens a change for each guest. Call it before the guests are asked to shut down. */
    public static void recordStopRequests(Run run, List<MachineToStop> guests) {
        guests.forEach(guest -> run.openChanges()
                .open(guest(guest.node(), guest.name(), "was asked to shut down")
                        .withDetail(ASKED)));
    }

    /** Records which of the guests have shut down. Their open changes then close as soon as they are seen running. */
    public static void recordStopped(Run run, Predicate<MachineToStart> isOff) {
        run.openChanges().all().stream()
                .filter(change -> change.is(GUEST) && change.detail().equals(ASKED) && isOff.test(machine(change)))
                .forEach(change -> run.openChanges().open(guest(change.node(), change.name(), "is stopped")));
    }

    private static OpenChange guest(String node, String name, String state) {
        return OpenChange.of(node, GUEST, name, "the virtual machine %s %s".formatted(name, state))
                .repairedBy(RESTART);
    }

    private static MachineToStart machine(OpenChange change) {
        return new MachineToStart(change.node(), change.name());
    }

    /** Returns the guests that a run has stopped, and that no probe has seen running since. */
    public List<MachineToStart> stoppedGuests(String cluster) {
        return changes.findByCluster(cluster).stream()
                .filter(change -> change.is(GUEST))
                .map(ChangesInEffect::machine)
                .sorted(Comparator.comparing(MachineToStart::node).thenComparing(MachineToStart::name))
                .toList();
    }

    /** Returns a test of whether a run has seen a guest shut down after some time, and a probe has since seen it back. */
    BiPredicate<MachineToStart, Instant> hasReturned(String cluster) {
        Set<MachineToStart> stopped = Set.copyOf(stoppedGuests(cluster));
        return (guest, since) -> !stopped.contains(guest)
                && changes.findLatest(cluster, guest.node(), GUEST, guest.name())
                        .filter(entry -> !entry.change().detail().equals(ASKED))
                        .filter(entry -> !entry.since().isBefore(since.truncatedTo(ChronoUnit.MILLIS)))
                        .isPresent();
    }

    /** Closes the entries of the guests that are back, apart from those that may still be shutting down. */
    public static void closeGuests(Run run, Map<Target, Reading<MachineListing>> listings) {
        Predicate<OpenChange> isBack = isBack(listings);
        close(
                run,
                entry -> isBack.test(entry.change())
                        && !isRequestPending(run, entry)
                        && (!entry.change().detail().equals(ASKED) || isOlder(entry, GUEST_SHUTDOWN_TIMEOUT, run)));
    }

    /** Like {@link #closeGuests}, after this run has started them. */
    public static void closeStartedGuests(Run run, Map<Target, Reading<MachineListing>> listings) {
        Predicate<OpenChange> isBack = isBack(listings);
        close(run, entry -> isBack.test(entry.change()) && !isRequestPending(run, entry));
    }

    /** A request of this run that hangs may still shut its guest down. */
    private static boolean isRequestPending(Run run, OpenChanges.Entry entry) {
        return entry.change().detail().equals(ASKED)
                && run.transcript()
                        .findNodesWithOpenJobs()
                        .contains(new Target(run.clusterName(), entry.change().node()));
    }

    /** Whether a guest runs, has moved to another node, or was deleted. A node that could not be read proves nothing. */
    private static Predicate<OpenChange> isBack(Map<Target, Reading<MachineListing>> listings) {
        // a copy closes no entry, so the disks do not matter
        GuestCopies copies = new GuestCopies(listings, List.of(), List.of());
        return change -> change.is(GUEST)
                && !EnumSet.of(Standing.HELD, Standing.FREE)
                        .contains(copies.judge(machine(change)).standing());
    }

    /** @param volumes the keys of the volumes that have lost their log while this node was away */
    public static void recordLostLogs(Run run, String node, List<String> volumes) {
        volumes.forEach(key -> run.openChanges()
                .open(OpenChange.of(node, LOG, key, "the volume %s has lost its transaction log".formatted(key))));
    }

    /**
     * Notes which volumes run again, and closes the entries of those that have a log again.
     *
     * @return the keys of the volumes that still have no log
     */
    public List<String> noteVolumes(Run run, VolumeSample now) {
        flushed.forget(run.clusterName(), now.holders().keySet());
        Set<String> restored = Set.copyOf(Dtl.withLog(now));
        close(
                run,
                entry -> entry.change().is(LOG)
                        && (restored.contains(entry.change().name()) || isOlder(entry, LOG_RESTORE_TIMEOUT, run)));
        return Dtl.lost(
                now,
                run.openChanges().all().stream()
                        .filter(change -> change.is(LOG))
                        .map(OpenChange::name)
                        .toList());
    }

    /** Closes all that the pre-flight checks have seen undone. */
    public void closeUndone(Run run, PreflightReadings preflight) {
        closeGuests(run, preflight.machines());
        noteVolumes(run, preflight.volumeSample());
    }

    private static void close(Run run, Predicate<OpenChanges.Entry> isUndone) {
        run.openChanges().entries().stream()
                .filter(isUndone)
                .map(OpenChanges.Entry::change)
                .forEach(run.openChanges()::close);
    }

    private static boolean isOlder(OpenChanges.Entry entry, Duration age, Run run) {
        return entry.since().plus(age).isBefore(run.now());
    }
}

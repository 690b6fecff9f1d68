package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One flush on battery while guests still run. Pure.
 *
 * @param number counts these flushes in a run, from 1
 * @param guests the guests that ran before its snapshots were made
 * @param idle the volumes that neither those guests nor a client used
 */
public record EarlyFlush(int number, Instant begunAt, Set<String> guests, Set<String> idle) {

    /**
     * The minimum time between flushes when guests stop one after the other. Each flush adds a snapshot to every
     * volume.
     */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    public EarlyFlush {
        guests = Set.copyOf(guests);
        idle = Set.copyOf(idle);
    }

    /** Whether new snapshots are needed, because a guest has started or stopped. */
    public boolean isOutdated(Set<String> running, Instant now) {
        return !guests.containsAll(running) || (!guests.equals(running) && !now.isBefore(begunAt.plus(PAUSE)));
    }

    /**
     * Returns the volumes that are known to be unused. That excludes a vPool whose clients could not be listed, and all
     * volumes if a node or the disk of a running guest could not be read.
     *
     * @param mayHaveNfsClients excludes all volumes, because it is unknown which ones an NFS client uses
     */
    public static Set<String> findIdle(
            Map<Target, Reading<VolumeReport>> listings, Set<String> running, boolean mayHaveNfsClients) {
        VolumeSample sample = Flush.sample(listings);
        Set<String> idle = new HashSet<>(sample.holders().keySet());
        for (VolumeReport report : NodeReadings.answers(listings).values()) {
            report.clients().forEach(client -> idle.remove(client.vpool() + "/" + client.volume()));
            Stream.concat(report.tooOld().stream(), report.clientsUnread().keySet().stream())
                    .forEach(vpool -> idle.removeIf(volume -> volume.startsWith(vpool + "/")));
            report.dependencies().guestDisks().stream()
                    .filter(disk -> running.contains(disk.guest()))
                    .forEach(disk -> disk.volume().ifPresentOrElse(idle::remove, idle::clear));
        }
        return !mayHaveNfsClients
                        && sample.notRead().isEmpty()
                        && sample.faults().isEmpty()
                ? idle
                : Set.of();
    }
}

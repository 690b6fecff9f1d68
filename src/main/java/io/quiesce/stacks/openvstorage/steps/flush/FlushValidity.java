package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Sample;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a flush still covers all writes. Pure. */
public final class FlushValidity {

    private FlushValidity() {}

    /** Whether a person chose to retry the flush. The old snapshots lack the data written since the first attempt. */
    static boolean hasOutdatedSnapshots(ShutdownRecord record, String lastAnswer) {
        return record.flushed() && lastAnswer.equals(Decision.RETRY);
    }

    /** Whether the last sample of the flush is older than the last count of the guests. */
    public static boolean precedesGuestStop(List<Sample> flush, List<Sample> guests) {
        return !flush.isEmpty()
                && guests.stream()
                        .anyMatch(count -> count.at().isAfter(last(flush).at()));
    }

    /** Returns the nodes with guests or volumes, until a flush has brought all writes into the backend. */
    public static Set<String> nodesWithDataAtStake(ShutdownPlan plan, ShutdownRecord record, List<Sample> flush) {
        if (!flush.isEmpty() && last(flush).left() == 0 && record.secondFlush() != SecondFlushState.DUE) {
            return Set.of();
        }
        Stream<String> withGuests = Stream.concat(plan.machines().stream(), record.machines().stream())
                .map(MachineToStop::node);
        return Stream.concat(withGuests, record.progress().lastOwners(plan).values().stream())
                .collect(Collectors.toSet());
    }

    private static Sample last(List<Sample> samples) {
        return samples.getLast();
    }
}

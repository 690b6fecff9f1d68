package io.quiesce.web.live;

import io.quiesce.web.evidence.ListedCommand;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The active child run of a series.
 *
 * @param turn the name of its node or batch
 * @param step the name of the activity that it is in; empty between two
 * @param asks whether it waits for a person
 * @param broken whether it has an incident
 * @param progress what its wait last saw; null unless it is in a wait that takes samples
 * @param timeout when its wait or its reboot times out; null if that is not known
 * @param changes what it has sent so far, the earliest first
 * @param commands its changes that have not ended, with their latest output
 */
public record CurrentChild(
        String run,
        String turn,
        String step,
        boolean asks,
        boolean broken,
        @Nullable Progress progress,
        @Nullable Instant timeout,
        List<String> changes,
        List<ListedCommand> commands) {

    public record Progress(String sentence, long left, long total, Instant at) {}
}

package io.quiesce.web.live;

import io.quiesce.web.control.StartButton;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An open change as the page of a run shows it.
 *
 * @param node empty if it concerns the whole cluster
 * @param run the run that has made it
 * @param repair starts the runbook that puts it back; null if none is known, and for a command that still runs
 */
public record ShownChange(
        String node, String kind, String phrase, String run, Instant since, @Nullable StartButton repair) {}

package io.quiesce.web.history;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One process instance of the run and its position in the diagram.
 *
 * @param parent the instance that called it; null for the root
 * @param calledFrom the call activity that called it; null for the root
 * @param active where tokens are: steps that work, tasks and events that wait, and steps queued to begin
 * @param finished the activities that completed normally at least once
 * @param cancelled the activities that were interrupted and never completed
 * @param flows the sequence flows taken, and how often
 * @param nodes the nodes that the instance changed, in the order of their first change
 */
public record RunInstance(
        String id,
        @Nullable String parent,
        @Nullable String calledFrom,
        RunbookVersion runbook,
        Instant started,
        @Nullable Instant ended,
        List<String> active,
        List<String> finished,
        List<String> cancelled,
        List<FlowCount> flows,
        List<RunIncident> incidents,
        List<String> nodes) {}

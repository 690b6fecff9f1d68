package io.quiesce.web.history;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A user task that waits; {@code assignee} is null until a person has claimed it. */
public record OpenTask(
        String id,
        String instance,
        String activity,
        String name,
        Instant since,
        @Nullable String assignee,
        List<String> groups) {}

package io.quiesce.web.evidence;

import java.time.Instant;

/**
 * A person's answer. Clients use {@code no} to fetch the data that the task showed.
 *
 * @param choice the value of the variable {@code decision}
 * @param label the button that the person chose; the value if no label was recorded
 */
public record ListedDecision(
        long no,
        Instant at,
        String task,
        String taskName,
        String person,
        String choice,
        String label,
        String comment) {}

package io.quiesce.runbooks.questions;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change of a task's assignee.
 *
 * @param person the user who made the change
 * @param task the name of the task
 * @param before the previous assignee; null if there was none
 * @param after the new assignee; null if there is none
 */
record HolderChange(
        String person,
        String task,
        @Nullable String before,
        @Nullable String after) {

    /** Returns the note for the transcript; empty if a person only takes a free task or gives back their own. */
    Optional<String> note() {
        if (Objects.equals(before, after)) {
            return Optional.empty();
        }
        if (after != null && !after.equals(person)) {
            return Optional.of("%s gave the task '%s' to %s%s."
                    .formatted(person, task, after, before == null ? "" : ", not " + before));
        }
        if (before == null || before.equals(person)) {
            return Optional.empty();
        }
        return Optional.of(
                after == null
                        ? "%s took the task '%s' away from %s. It is now unassigned.".formatted(person, task, before)
                        : "%s took the task '%s' over from %s.".formatted(person, task, before));
    }
}

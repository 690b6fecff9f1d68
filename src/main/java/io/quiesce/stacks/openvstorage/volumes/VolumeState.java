package io.quiesce.stacks.openvstorage.volumes;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.Arrays;
import java.util.Locale;

/**
 * The state of a volume, seen from one node. The constants are ordered from "at rest" to "in trouble". If two nodes
 * answer as the owner, the state that is declared later wins.
 */
public enum VolumeState {
    /** It was deleted meanwhile: nothing to flush. */
    GONE,
    /** A template: never written, never flushed. */
    TEMPLATE,
    /** The snapshot was deleted, and a check confirmed that it is gone. */
    CLEANED,
    /** The snapshot has {@code in_backend} set: all that was written before it is in the backend. */
    FLUSHED,
    /** The volume exists and works; no flush was requested. */
    PRESENT,
    /** The snapshot was just created, and its transfer to the backend has begun. */
    BEGUN,
    /** The snapshot is on its way to the backend. */
    PENDING,
    /** An earlier snapshot, possibly not ours, has not reached the backend yet. Ours must be created later. */
    RETRY,
    /** The snapshot that a sample looked for is not there. */
    MISSING,
    /** The snapshot could not be removed. */
    LEFT,
    /** It refuses I/O until a person restarts it. */
    HALTED,
    /** An error without a state of its own; {@link Volume#why()} has the message. */
    ERROR,
    /** Another node owns it. */
    NOT_LOCAL,
    /** Its owner runs no volumedriver for it (too many redirects). */
    UNREACHABLE,
    /** Its owner does not answer the node that was asked. */
    OWNER_DOWN,
    /** The volumedriver of the asked node itself is down. */
    VOLUMEDRIVER_DOWN,
    /** No node that answered owns it. */
    UNOWNED;

    /** Nothing is left to do for a flush. */
    public boolean atRest() {
        return this == GONE || this == TEMPLATE || this == CLEANED || this == FLUSHED;
    }

    /** Whether the flush can still finish without a person's help. */
    public boolean outstanding() {
        return compareTo(PRESENT) >= 0 && compareTo(MISSING) <= 0;
    }

    /** Whether waiting will not finish the flush, so that a person must decide. */
    public boolean stuck() {
        return !atRest() && !outstanding();
    }

    /** Whether the state describes the volume itself, as opposed to an owner that is elsewhere or unreachable. */
    public boolean local() {
        return compareTo(NOT_LOCAL) < 0;
    }

    /** Whether no node that answers claims the volume, as when its owner is off. */
    public boolean lacksOwner() {
        return this == OWNER_DOWN || this == UNOWNED;
    }

    public static VolumeState of(String word) {
        return Arrays.stream(values())
                .filter(state -> state.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new UnreadableOutputException(
                        "the state of a volume", word, "a state that the probe can print"));
    }

    /** The word the probe prints and people read. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

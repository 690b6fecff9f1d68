package io.quiesce.steps.drain;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.RemainingItem;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a drain still waits for, as samples store it and forms show it.
 *
 * @param percent how much of it is done; null if unknown
 * @param disk the disk name that people know, as in {@link RemainingItem}
 * @param usedBy the kind of thing that uses the disk; null if the drain waits for the disk itself
 * @param bytes an upper bound of the size; null if the storage reports none
 * @param file the file of a volume that is being flushed; null for other things, like the components after it
 * @param progress when its upload last made progress, for people
 * @param progressAt the same in ISO 8601; null if no progress was seen
 */
public record DrainRow(
        String what,
        String node,
        String state,
        String left,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double percent,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String disk,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String usedBy,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long bytes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String file,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String guest,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String progress,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String progressAt) {

    /** The value of {@link #left} for a volume whose storage reports no size. */
    public static final String UNKNOWN_SIZE = "unknown";

    public DrainRow(String what, String node, String state) {
        this(what, node, state, "");
    }

    public DrainRow(String what, String node, String state, String left) {
        this(what, node, state, left, null);
    }

    public DrainRow(String what, String node, String state, String left, @Nullable Double percent) {
        this(what, node, state, left, percent, null, null, null, null, null, null, null);
    }

    /** Returns {@code bytes} in human-readable form. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public @Nullable String size() {
        return bytes == null ? null : Naming.size(bytes);
    }

    /** Returns a row for a volume, with the disk name that users know it by. */
    public static DrainRow ofDisk(String what, String node, String state, String disk, OptionalLong bytes) {
        // a snapshot without data of its own still waits for earlier writes, so 0 is no upper bound
        Long size = bytes.orElse(0) > 0 ? Long.valueOf(bytes.getAsLong()) : null;
        String left = size == null ? "" : Naming.size(size);
        return new DrainRow(what, node, state, left, null, disk, null, size, null, null, null, null);
    }

    /** Adds the upload details that the form shows when a flush is slow. */
    public DrainRow withUpload(String fileName, String guestName, String text, @Nullable String at) {
        String size = left.isEmpty() ? UNKNOWN_SIZE : left;
        return new DrainRow(what, node, state, size, percent, disk, usedBy, bytes, fileName, guestName, text, at);
    }

    /** Something that still uses a disk. */
    public static DrainRow ofUser(String what, String node, String disk, String kind, String usedBy) {
        return new DrainRow(what, node, disk, kind, null, disk, usedBy, null, null, null, null, null);
    }

    /** The name by which a decision covers this row. A volume keeps its name when it moves to another node. */
    public String key() {
        if (usedBy != null) {
            return disk + ": " + what;
        }
        return disk == null ? node + "/" + what : what;
    }
}

package io.quiesce.web.export;

import io.quiesce.core.basics.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Keeps the entries that fit into a number of bytes of JSON, so offer the most important first. */
final class BoundedList<T> {

    private final List<T> entries = new ArrayList<>();
    private final int maxBytes;
    private int bytes;
    private long offered;

    BoundedList(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns whether the entry was kept. */
    boolean offer(T entry) {
        offered++;
        int withComma = Json.write(entry).chars().map(BoundedList::encodedBytes).sum() + 1;
        if (withComma > maxBytes - bytes) {
            return false;
        }
        bytes += withComma;
        return entries.add(entry);
    }

    /** Returns the maximum encoded size of a character. A JSON writer may escape everything but ASCII. */
    private static int encodedBytes(int character) {
        return character < 0x7f ? 1 : 6;
    }

    long offered() {
        return offered;
    }

    /** Returns the masked entries. Aliases can be longer than names, so the limit applies again. */
    List<T> masked(UnaryOperator<T> mask) {
        BoundedList<T> masked = new BoundedList<>(maxBytes);
        entries.forEach(entry -> masked.offer(mask.apply(entry)));
        return List.copyOf(masked.entries);
    }
}

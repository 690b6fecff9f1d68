package io.quiesce.core.facts;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Work that is outstanding when a run ends: planned work that it did not finish, or a change that it did not undo.
 *
 * @param number how many objects are affected
 * @param things the names of some or all of these objects
 */
public record OutstandingItem(OutstandingKind kind, int number, List<String> things) {

    private static final int MAX_NAMED = 3;

    public OutstandingItem {
        things = List.copyOf(things);
        if (number < 1 || things.size() > number) {
            throw new IllegalArgumentException("%s of %d things that names %d".formatted(kind, number, things.size()));
        }
    }

    /** Returns an item that names all these objects; empty if there are none. */
    public static Optional<OutstandingItem> of(OutstandingKind kind, Collection<String> things) {
        return things.isEmpty()
                ? Optional.empty()
                : Optional.of(new OutstandingItem(kind, things.size(), List.copyOf(things)));
    }

    /** Merges this item with another of the same kind. */
    public OutstandingItem plus(OutstandingItem other) {
        return new OutstandingItem(
                kind,
                number + other.number,
                Stream.concat(things.stream(), other.things.stream()).toList());
    }

    /** Such as {@code 3 volumes were not flushed}. Clauses are named instead of counted. */
    public String phrase() {
        return switch (kind) {
            case FAILURE -> "because " + Naming.firstFew(things, MAX_NAMED);
            case FINAL_CHECK -> "but " + Naming.firstFew(things, MAX_NAMED);
            default -> kind.phrase(number);
        };
    }
}

package io.quiesce.plan;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Work that a run still owes at its end: an unfulfilled promise of its plan, or a change that it did not undo.
 *
 * @param number how many objects are affected
 * @param things the names of some or all of these objects
 */
public record Debt(Kind kind, int number, List<String> things) {

    /** The type of the affected objects, and their problem. */
    public enum Kind {
        UNFLUSHED("volume", "was not flushed", "were not flushed"),
        SNAPSHOTS("volume", "may hold a snapshot of this run", "may hold snapshots of this run"),
        PROBE_FILES("vPool", "may hold files of a probe", "may hold files of a probe"),
        TAKEN("thing", "was not put back", "were not put back"),
        DIFFERENT("thing", "is not as before", "are not as before"),
        MACHINES_OFF("virtual machine", "is off", "are off"),
        NODES_ON("node", "stays on", "stay on"),
        NODES_OFF("node", "is off", "are off"),
        NODES_SILENT("node", "does not say how it is", "do not say how they are"),
        STEPS("step", "was left out", "were left out");

        private final String thing;
        private final String ofOne;
        private final String ofMany;

        Kind(String thing, String ofOne, String ofMany) {
            this.thing = thing;
            this.ofOne = ofOne;
            this.ofMany = ofMany;
        }

        String phrase(int number) {
            return Naming.counted(number, thing) + " " + Naming.verb(number, ofOne, ofMany);
        }
    }

    public Debt {
        things = List.copyOf(things);
        if (number < 1 || things.size() > number) {
            throw new IllegalArgumentException("%s of %d things that names %d".formatted(kind, number, things.size()));
        }
    }

    /** Returns a debt that names all these objects; empty if there are none. */
    public static Optional<Debt> of(Kind kind, Collection<String> things) {
        return things.isEmpty() ? Optional.empty() : Optional.of(new Debt(kind, things.size(), List.copyOf(things)));
    }

    /** Such as {@code 3 volumes were not flushed}. */
    public String words() {
        return kind.phrase(number);
    }
}

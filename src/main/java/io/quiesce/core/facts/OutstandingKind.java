package io.quiesce.core.facts;

/** What is outstanding in an {@link OutstandingItem}: the type of its objects, and what is wrong with them. */
public enum OutstandingKind {
    /** The run has failed, whichever end it reached. Its object is a clause, such as {@code db-2 is not off}. */
    FAILURE("problem", "made the run fail", "made the run fail"),
    /** Its objects are clauses that name a loss, such as {@code host db-2 is down}. */
    FINAL_CHECK("problem", "was found by the final check", "were found by the final check"),
    UNFLUSHED("volume", "was not flushed", "were not flushed"),
    UNVERIFIED("volume", "is unverified", "are unverified"),
    SNAPSHOTS("volume", "may hold a snapshot of this run", "may hold snapshots of this run"),
    PROBE_FILES("vPool", "may have leftover test files", "may have leftover test files"),
    /** Only older records have it. */
    TAKEN("thing", "was not restored", "were not restored"),
    OPEN_CHANGES("change", "is still in effect", "are still in effect"),
    DIFFERENT("thing", "differs from before", "differ from before"),
    MACHINES_OFF("virtual machine", "is off", "are off"),
    NODES_ON("node", "was not powered off", "were not powered off"),
    NODES_OFF("node", "is off", "are off"),
    NODES_SILENT("node", "does not answer", "do not answer"),
    NODES_SKIPPED("node", "was skipped", "were skipped"),
    STEPS("step", "was left out", "were left out");

    private final String thing;
    private final String singular;
    private final String plural;

    OutstandingKind(String thing, String singular, String plural) {
        this.thing = thing;
        this.singular = singular;
        this.plural = plural;
    }

    String phrase(int number) {
        return Naming.counted(number, thing) + " " + Naming.verb(number, singular, plural);
    }
}

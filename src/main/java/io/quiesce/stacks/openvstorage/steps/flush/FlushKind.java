package io.quiesce.stacks.openvstorage.steps.flush;

/** The flushes that a run can make. Each has a result of its own. */
enum FlushKind {
    FIRST("flush", "Flush", "later writes are possible"),
    EARLY("early-flush", "Flush while guests still run", "later writes are possible"),
    SECOND("second-flush", "Second flush", "later writes are possible"),
    AFTER_RESTART("flush-after-restart", "Flush after restart", "the volume has moved to another node");

    final String id;
    final String title;

    /** Why a snapshot in the backend may fail to prove this flush. */
    final String caveat;

    FlushKind(String id, String title, String caveat) {
        this.id = id;
        this.title = title;
        this.caveat = caveat;
    }
}

package io.quiesce.record.transcript;

import java.time.Instant;

/** One time that Quiesce found its way back to a change, without starting it again. */
public record Reattachment(Instant at, Cause cause) {

    /** What had come between. The names are stored, and are values of the record's JSON. */
    public enum Cause {
        /** The engine stopped or died. The same or another engine went on. */
        engine,
        /** The connection to the node was lost. */
        connection,
        /** The step ended, and was tried again. */
        retry,
        /** Only in stored records: the change began before V79, and has further entries. */
        upgrade
    }
}

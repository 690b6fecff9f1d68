package io.quiesce.record.seal;

import java.io.IOException;
import java.io.Writer;
import java.util.List;

/** Supplies the records of ended runs. */
public interface RecordsToSeal {

    /** Returns the ids of the ended runs that are not in the table {@code sealed_run}, the latest first. */
    List<String> pending(int max);

    /** Writes the record as JSON. Throws if it cannot be read. */
    void write(String runId, Writer out) throws IOException;
}

package io.quiesce.record.mask;

import java.util.Set;

/** What only a stack knows about the names in its outputs. A stack offers it as a bean. */
public interface StackNames {

    /** The keywords of its programs, in lower case. A name that equals one stays, so that outputs remain parsable. */
    Set<String> words();

    /** Adds the names that this output reveals. It may be unreadable, or come from another stack. */
    void addFromOutput(String output, MaskedNames names);

    /** Adds the names that the stack remembers of a cluster, which may have left the inventory. */
    default void addFromEarlierRuns(String cluster, MaskedNames names) {}
}

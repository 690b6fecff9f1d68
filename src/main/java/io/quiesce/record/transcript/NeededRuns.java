package io.quiesce.record.transcript;

import java.util.Set;

/**
 * Names the runs whose records a later run reads, such as the last shutdown of an environment. These runs are kept
 * however old they are. A stack provides such a bean if its runs depend on earlier ones.
 */
public interface NeededRuns {

    /** Returns the ids of the needed runs on all clusters. */
    Set<String> neededRunIds();
}

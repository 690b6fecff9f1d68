package io.quiesce.core.database;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.util.Set;

/**
 * Tells the connection pool which connections to evict. H2 closes its database when it cannot write the file, as on a
 * full disk. Only a new connection reopens the database.
 */
public final class ClosedDatabase implements SQLExceptionOverride {

    /** From {@code org.h2.api.ErrorCode}: database closed, file I/O failed, and the general error that comes first. */
    private static final Set<Integer> FATAL_ERROR_CODES = Set.of(90098, 90121, 90028, 90031, 50000);

    // qualified, because the interface has a nested type named Override
    @java.lang.Override
    public SQLExceptionOverride.Override adjudicate(SQLException problem) {
        return FATAL_ERROR_CODES.contains(problem.getErrorCode())
                ? SQLExceptionOverride.Override.MUST_EVICT
                : SQLExceptionOverride.Override.CONTINUE_EVICT;
    }
}

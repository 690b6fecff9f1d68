package io.quiesce.web.evidence;

import org.springframework.jdbc.core.simple.JdbcClient;

/** The evidence in a test's own database, without bug reports and decisions. */
public final class EvidenceInMemory {

    private EvidenceInMemory() {}

    public static Evidence evidence(JdbcClient jdbc) {
        return new Evidence(jdbc, null, null);
    }
}

package io.quiesce.start;

import io.quiesce.work.SharedSessions;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Says in plain words, without a stack trace, why an engine does not start behind a pooler in transaction mode. */
final class SharedSessionsFailureAnalyzer extends AbstractFailureAnalyzer<SharedSessions> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, SharedSessions cause) {
        return new FailureAnalysis(
                cause.getMessage(),
                "Let the pooler hand out whole sessions (PgBouncer: pool_mode = session), or name the address of"
                        + " PostgreSQL itself. Nothing was started.",
                cause);
    }
}

package io.quiesce.runbooks.refusals;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An exception that refuses a request and leaves everything unchanged. Its message is meant for the requester. */
public interface Refusal {

    int MAX_DEPTH = 20;

    @Nullable
    String getMessage();

    /** Returns the id of the run that the request was about; empty if there is none. */
    default String run() {
        return "";
    }

    /** Describes the request if other readers could not tell it from the message alone; otherwise empty. */
    default String requestDescription() {
        return "";
    }

    /** Returns the cluster that a request without a run was about; empty if there is none. */
    default String cluster() {
        return "";
    }

    /** Returns a sentence for the audit log if the message may quote a host; otherwise empty. */
    default String brief() {
        return "";
    }

    /** Whether the request is right, and only another run's cluster lock or a hold is in its way. */
    default boolean isForLock() {
        return false;
    }

    /** Whether the approval rules keep the request for other groups. */
    default boolean isForGroups() {
        return false;
    }

    /** Finds the refusal in a chain of causes. The engine wraps the exceptions of steps and listeners. */
    static Optional<Refusal> among(Throwable problem) {
        @Nullable Throwable cause = problem;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            if (cause instanceof Refusal refusal) {
                return Optional.of(refusal);
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }
}

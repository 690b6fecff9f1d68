package io.quiesce.work;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;

/**
 * Recognizes transient database errors: a lost race, a lock, a broken connection or a full disk. Searches the causes
 * too, because the engine wraps such errors in its own exceptions.
 */
public final class TransientErrors {

    /** SQLSTATEs: rollback (class 40), foreign key (23503, and H2's 23506), lock not acquired (HYT00, 55P03). */
    private static final Pattern RACE = Pattern.compile("40...|23503|23506|HYT00|55P03");

    private TransientErrors() {}

    public static boolean isTransient(Throwable problem) {
        return DatabaseTrouble.of(problem).isPresent()
                || DatabaseTrouble.withCauses(problem).stream().anyMatch(TransientErrors::isTransientItself);
    }

    private static boolean isTransientItself(Throwable cause) {
        return cause instanceof OptimisticLockingException
                || cause instanceof TransientDataAccessException
                || cause instanceof RecoverableDataAccessException
                || cause instanceof DataAccessResourceFailureException
                || cause instanceof CannotCreateTransactionException
                // neither a commit nor a rollback went through: the connection broke in between
                || cause instanceof TransactionSystemException
                || cause instanceof SQLTransientException
                || cause instanceof SQLRecoverableException
                || cause instanceof SQLNonTransientConnectionException
                || (cause instanceof SQLException sql && (isTransientState(sql.getSQLState()) || isClosed(sql)));
    }

    /**
     * Whether the transaction lost a race and can be retried at once. That covers optimistic locking, a rollback in
     * favour of another transaction, lock timeouts and foreign key violations. When two tokens of one scope move at the
     * same time, a foreign key violation is the only symptom.
     */
    public static boolean isRace(Throwable problem) {
        for (Throwable cause : DatabaseTrouble.withCauses(problem)) {
            if (cause instanceof OptimisticLockingException
                    || (cause instanceof SQLException sql
                            && RACE.matcher(String.valueOf(sql.getSQLState())).matches())) {
                return true;
            }
        }
        return false;
    }

    /** The pool throws this error, without an SQLSTATE, when a caller keeps using a broken connection. */
    private static boolean isClosed(SQLException problem) {
        return problem.getSQLState() == null && "Connection is closed".equals(problem.getMessage());
    }

    /** SQLSTATE 08 and 57P: the connection or server is gone. 40: rolled back in favour of another transaction. */
    private static boolean isTransientState(@Nullable String state) {
        return state != null && (state.startsWith("08") || state.startsWith("40") || state.startsWith("57P"));
    }
}

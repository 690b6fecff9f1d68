package io.quiesce.core.database;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import org.camunda.bpm.engine.OptimisticLockingException;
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
    private static final String RACE = "40...|23503|23506|HYT00|55P03";

    /** SQLSTATE 08 and 57P: the connection or server is gone. 40: rolled back in favour of another transaction. */
    private static final String GONE_OR_ROLLED_BACK = "(08|57P|40).*";

    private TransientErrors() {}

    public static boolean isTransient(Throwable problem) {
        return DatabaseTrouble.explain(problem).isPresent()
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
                || hasState(cause, GONE_OR_ROLLED_BACK);
    }

    /**
     * Whether the transaction lost a race and can be retried at once. That covers optimistic locking, a rollback in
     * favour of another transaction, lock timeouts and foreign key violations. When two tokens of one scope move at the
     * same time, a foreign key violation is the only symptom.
     */
    public static boolean isRace(Throwable problem) {
        return DatabaseTrouble.withCauses(problem).stream()
                .anyMatch(cause -> cause instanceof OptimisticLockingException || hasState(cause, RACE));
    }

    private static boolean hasState(Throwable cause, String regex) {
        return cause instanceof SQLException sql
                && String.valueOf(sql.getSQLState()).matches(regex);
    }
}

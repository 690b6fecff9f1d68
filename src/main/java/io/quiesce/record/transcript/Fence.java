package io.quiesce.record.transcript;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Commits the writes of a step only while this engine still owns that step. A stalled engine can resume in the middle
 * of a step, unaware that another engine has taken over. Thread-safe.
 */
final class Fence {

    private final TransactionTemplate transaction;
    /** Checks ownership in the database. Null outside a step, as when a person answers or a token moves. */
    private final ThreadLocal<@Nullable BooleanSupplier> ours = new ThreadLocal<>();

    Fence(PlatformTransactionManager transactions) {
        this.transaction = new TransactionTemplate(transactions);
    }

    <T> T runGuarded(BooleanSupplier stillOurs, Supplier<T> work) {
        ours.set(stillOurs);
        try {
            return work.get();
        } finally {
            ours.remove();
        }
    }

    /**
     * Writes first and checks ownership afterwards, in one transaction. In the other order, the engine could stall
     * between the check and the write. An engine that has taken over waits for the lock that the write holds.
     *
     * @throws SupersededException if another engine has taken over the work; the write is rolled back
     */
    void write(Runnable write) {
        BooleanSupplier stillOurs = ours.get();
        if (stillOurs == null) {
            write.run();
            return;
        }
        transaction.executeWithoutResult(status -> {
            write.run();
            if (!stillOurs.getAsBoolean()) {
                throw new SupersededException();
            }
        });
    }
}

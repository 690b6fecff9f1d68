package io.quiesce.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.junit.jupiter.api.Test;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.transaction.TransactionSystemException;

class DatabaseTroubleTest {

    @Test
    void namesTheFileAndWhatToDoWhenTheDiskIsFull() {
        Throwable written = new IOException("java.io.IOException: x", new IOException("No space left on device"));
        Throwable store = new IllegalStateException(
                "Writing to async:/var/lib/my data/quiesce.mv.db failed; length 28672 at 4096 [2.3.232/2]", written);

        assertThat(DatabaseTrouble.explain(new ProcessEngineException(
                        "persistence",
                        new SQLNonTransientConnectionException("The database has been closed", "90098", store))))
                .contains("The database disk is full: No space left on device (/var/lib/my data/quiesce.mv.db). Free"
                        + " some space. Until then nothing is sent to any host; afterwards runs resume"
                        + " automatically.");
        assertThat(DatabaseTrouble.explain(new RuntimeException(new SQLException("General error", "HY000", store))))
                .hasValueSatisfying(message -> assertThat(message).contains("No space left on device"));
    }

    @Test
    void recognizesAFullDiskOfPostgres() {
        assertThat(DatabaseTrouble.explain(
                        new SQLException("could not extend file \"base/1\": No space left on device", "53100")))
                .hasValueSatisfying(message -> assertThat(message).startsWith("The database disk is full: could not"));
    }

    @Test
    void quotesTheDatabaseForAnyOtherOutage() {
        assertThat(DatabaseTrouble.explain(new SQLException("the connection attempt failed", "08001")))
                .hasValueSatisfying(message ->
                        assertThat(message).startsWith("The database cannot be used: the connection attempt failed."));
    }

    @Test
    void aRollbackOnABrokenConnectionIsAnOutage() {
        assertThat(DatabaseTrouble.explain(new TransactionSystemException(
                        "JDBC rollback failed", new SQLException("Connection is closed"))))
                .isPresent();
    }

    @Test
    void ignoresProblemsThatLeaveTheDatabaseUsable() {
        assertThat(DatabaseTrouble.explain(new OptimisticLockingException("somebody was faster")))
                .isEmpty();
        assertThat(DatabaseTrouble.explain(new CannotAcquireLockException("", new SQLException("deadlock", "40001"))))
                .isEmpty();
        assertThat(DatabaseTrouble.explain(new RuntimeException(new IOException("a broken pipe"))))
                .isEmpty();
    }
}

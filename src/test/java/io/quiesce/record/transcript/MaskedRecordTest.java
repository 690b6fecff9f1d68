package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What a built-in step reads unmasked is masked when it is stored. */
class MaskedRecordTest {

    private static final String SECRET = "zqrecorded";

    private final DataSource database = TestRows.migratedDatabase();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(database);
    private final Transcript transcript = TranscriptsInMemory.transcript(jdbc, transactions, Clock.systemUTC());

    @BeforeAll
    static void fetch() {
        SecretMask.KNOWN.add(SECRET);
    }

    private String everything() {
        return TestRows.texts(jdbc, "script nopasswords").toString();
    }

    @Test
    void theStepGetsTheOutputAndTheRecordAMaskedCopy() {
        ScriptedCommandRunner nodes = new ScriptedCommandRunner();
        nodes.when("list").prints(SECRET);

        CommandResult result = transcript
                .runner(nodes, new Origin("run", "work", "Task_Look", "olga"), () -> true)
                .run(new Target("c", "n"), Command.readOnly("a", "list", Duration.ofMinutes(1)));

        assertThat(result).isEqualTo(new Exited(0, Output.of(SECRET), Output.EMPTY));
        assertThat(everything())
                .contains("[masked]")
                .doesNotContain(SECRET, Output.of(SECRET).sha256());
    }

    @Test
    void neitherFormOfABugReportNorANoteHoldsASecret() {
        BugReportText report = new BugReportText(SECRET, SECRET, Map.of("a.log", "login " + SECRET));

        new BugReports(jdbc, new TransactionTemplate(transactions), transcript, Clock.systemUTC())
                .save("run", Instant.now(), report, report, number -> "about " + SECRET);

        assertThat(everything()).contains("login [masked]", "about [masked]").doesNotContain(SECRET);
    }
}

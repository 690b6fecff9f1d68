package io.quiesce.record.transcript;

import static io.quiesce.record.transcript.TestRows.emptyDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Debt;
import io.quiesce.core.facts.DebtKind;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

class DebtsTest {

    private final Debts debts = debts();

    private static Debts debts() {
        DataSource database = emptyDatabase();
        new ResourceDatabasePopulator(new ClassPathResource("db/migration/V18__debts.sql")).execute(database);
        JdbcClient jdbc = JdbcClient.create(database);
        return new Debts(
                jdbc,
                TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC()));
    }

    @Test
    void keepsTheDebtsOfARunOrderedByKind() {
        debts.keep("run", DebtKind.NODES_OFF, List.of("m1", "m2"));
        debts.keep("run", new Debt(DebtKind.UNFLUSHED, 150, List.of("vp1/a", "vp1/b")));

        assertThat(debts.of(List.of("run", "none")))
                .containsOnlyKeys("run")
                .containsEntry(
                        "run",
                        List.of(
                                new Debt(DebtKind.UNFLUSHED, 150, List.of("vp1/a", "vp1/b")),
                                new Debt(DebtKind.NODES_OFF, 2, List.of("m1", "m2"))));
    }

    @Test
    void aDebtWithoutNamesHasNoEmptyName() {
        Debt steps = new Debt(DebtKind.STEPS, 2, List.of());

        debts.keep("run", steps);

        assertThat(debts.of(List.of("run"))).containsEntry("run", List.of(steps));
    }

    @Test
    void anEmptyListClearsTheDebtOfThatRunOnly() {
        debts.keep("run", DebtKind.NODES_OFF, List.of("m1"));
        debts.keep("other", DebtKind.NODES_OFF, List.of("e1"));

        debts.keep("other", DebtKind.NODES_OFF, List.of());

        assertThat(debts.of(List.of("run", "other"))).containsOnlyKeys("run");
    }

    /** Line feeds separate the stored names. A carriage return separates nothing, so it stays. */
    @Test
    void aLineBreakInANameDoesNotSplitItInTwo() {
        debts.keep("run", DebtKind.MACHINES_OFF, List.of("web\n01", "db\r02"));

        assertThat(debts.of(List.of("run")).get("run"))
                .containsExactly(new Debt(DebtKind.MACHINES_OFF, 2, List.of("web 01", "db\r02")));
    }
}

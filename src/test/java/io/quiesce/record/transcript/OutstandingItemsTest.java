package io.quiesce.record.transcript;

import static io.quiesce.record.transcript.TestRows.emptyDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

class OutstandingItemsTest {

    private final OutstandingItems outstandingItems = debts();

    private static OutstandingItems debts() {
        DataSource database = emptyDatabase();
        new ResourceDatabasePopulator(new ClassPathResource("db/migration/V18__debts.sql")).execute(database);
        JdbcClient jdbc = JdbcClient.create(database);
        return new OutstandingItems(
                jdbc,
                TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC()));
    }

    @Test
    void keepsTheDebtsOfARunOrderedByKind() {
        outstandingItems.save("run", OutstandingKind.NODES_OFF, List.of("m1", "m2"));
        outstandingItems.save("run", new OutstandingItem(OutstandingKind.UNFLUSHED, 150, List.of("vp1/a", "vp1/b")));

        assertThat(outstandingItems.findByRuns(List.of("run", "none")))
                .containsOnlyKeys("run")
                .containsEntry(
                        "run",
                        List.of(
                                new OutstandingItem(OutstandingKind.UNFLUSHED, 150, List.of("vp1/a", "vp1/b")),
                                new OutstandingItem(OutstandingKind.NODES_OFF, 2, List.of("m1", "m2"))));
    }

    @Test
    void aDebtWithoutNamesHasNoEmptyName() {
        OutstandingItem steps = new OutstandingItem(OutstandingKind.STEPS, 2, List.of());

        outstandingItems.save("run", steps);

        assertThat(outstandingItems.findByRuns(List.of("run"))).containsEntry("run", List.of(steps));
    }

    @Test
    void anEmptyListClearsTheDebtOfThatRunOnly() {
        outstandingItems.save("run", OutstandingKind.NODES_OFF, List.of("m1"));
        outstandingItems.save("other", OutstandingKind.NODES_OFF, List.of("e1"));

        outstandingItems.save("other", OutstandingKind.NODES_OFF, List.of());

        assertThat(outstandingItems.findByRuns(List.of("run", "other"))).containsOnlyKeys("run");
    }

    /** Line feeds separate the stored names. A carriage return separates nothing, so it stays. */
    @Test
    void aLineBreakInANameDoesNotSplitItInTwo() {
        outstandingItems.save("run", OutstandingKind.MACHINES_OFF, List.of("web\n01", "db\r02"));

        assertThat(outstandingItems.findByRuns(List.of("run")).get("run"))
                .containsExactly(new OutstandingItem(OutstandingKind.MACHINES_OFF, 2, List.of("web 01", "db\r02")));
    }
}

package io.quiesce.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretCommand;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.Tolerance;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.steps.planning.PlanFixtures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NeededSecretsTest {

    private static final String FAILED = "the secret command ended with exit code 1";
    private static final List<String> USERS = List.of("Dump", "ledger");

    @TempDir
    Path folder;

    private final AtomicLong now = new AtomicLong();
    private final SecretFetcher fetcher = new SecretFetcher(Map.of(), Duration.ofMinutes(1), now::get);

    /** The findings of a plan in which a step and an application have this line, an hour after the last plan. */
    private List<Finding> findings(String line) {
        now.addAndGet(Duration.ofHours(1).toNanos());
        Map<String, SecretSource> secrets =
                Map.of("DB", new SecretCommand("cat db", folder), "OFF", new SecretCommand("exit 1", folder));
        Cluster cluster = new Cluster(
                "c",
                Stack.called("hosts"),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                Schedule.NONE,
                Optional.empty(),
                secrets,
                Tolerance.AS_SHIPPED);
        DrawnRow row = PlanFixtures.row("Task_Dump", "Dump", List.of("n"), "all", line, "", false, "");
        return new NeededSecrets(run -> new DrawnPlan(List.of(row), List.of()), fetcher)
                .findings(RunsInMemory.bare(null), cluster, List.of(), Map.of("ledger", line));
    }

    @Test
    void aStoreThatIsOffBlocksOnlyAPlanThatNeedsIt() {
        assertThat(findings("uptime")).isEmpty();
        assertThat(findings("login $QUIESCE_SECRET_OFF"))
                .containsExactly(Finding.blocks("c", HostCode.SECRET_UNAVAILABLE, "OFF", USERS, FAILED));
    }

    @Test
    void aMistypedNameBlocks() {
        assertThat(findings("login $QUIESCE_SECRET_db"))
                .containsExactly(Finding.blocks(
                        "c", HostCode.SECRET_UNAVAILABLE, "db", USERS, "the inventory names only DB, OFF"));
    }

    @Test
    void namesTheSecretAndWarnsOnceItComesFromMemory() throws Exception {
        Files.writeString(folder.resolve("db"), "zq-needed");
        assertThat(findings("login $QUIESCE_SECRET_DB"))
                .containsExactly(Finding.informs("c", HostCode.SECRET_USED, "DB", USERS));

        Files.delete(folder.resolve("db"));
        assertThat(findings("login $QUIESCE_SECRET_DB"))
                .containsExactly(Finding.needsConsent("c", HostCode.SECRET_FROM_MEMORY, "DB", USERS, FAILED)
                        .withKind("secret-DB"));
    }
}

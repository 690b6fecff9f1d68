package io.quiesce.run.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.camunda.bpm.engine.RepositoryService;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** A series holds the cluster {@code ceph}, in a lock that it took before the tables knew children. */
class LentLocksTest {

    private static final PlannedChild PLANNED = new PlannedChild("planned", "hash");

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final ChildRuns children = new ChildRuns(jdbc, Clock.systemUTC());
    private final Leases leases = new Leases(
            jdbc,
            PlansInMemory.transcript(database, Clock.systemUTC()),
            new StaticListableBeanFactory(Map.of("repository", withoutRunbooks(RepositoryService.class)))
                    .getBeanProvider(RepositoryService.class));

    DataSource database() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    /** Each query of this service or builder finds nothing. */
    private static Object withoutRunbooks(Class<?> type) {
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        method.getName().equals("singleResult") ? null : withoutRunbooks(method.getReturnType()));
    }

    @BeforeEach
    void holdTheClusterAndUpgrade() {
        Flyway.configure().dataSource(database).target("41").load().migrate();
        jdbc.sql("insert into lease values ('ceph', 'series', 'r', 'p', '', '{}', current_timestamp, 'held')")
                .update();
        Flyway.configure().dataSource(database).load().migrate();
        jdbc.sql("create table ACT_RU_EXECUTION (ID_ varchar(64), ROOT_PROC_INST_ID_ varchar(64))")
                .update();
        active("series");
    }

    private Lease active(String runId) {
        jdbc.sql("insert into ACT_RU_EXECUTION values (?, ?)")
                .params(runId, runId)
                .update();
        return new Lease("ceph", runId, "r", "p", "", Map.of(), Instant.EPOCH);
    }

    @Test
    void oneChildAtATimeBorrowsAndTheParentStaysTheHolder() {
        leases.borrow(active("first"), "series");

        assertThatThrownBy(() -> leases.borrow(active("second"), "series")).hasMessageContaining("(first)");
        assertThatThrownBy(() -> leases.take(active("stranger"))).hasMessageContaining("(series)");
        assertThat(leases.all()).extracting(Lease::runId).containsExactly("series");
        assertThat(leases.ofAllRuns()).extracting(Lease::runId).containsExactlyInAnyOrder("series", "first");

        leases.release("first");
        leases.borrow(active("third"), "series");
        assertThat(leases.ofRun("third").cluster()).isEqualTo("ceph");
    }

    @Test
    void aSiteLendsEachOfItsClustersAndReleasesThemTogether() {
        active("whole");
        Lease site = new Lease("campus", "whole", "r", "p", "", Map.of(), Instant.EPOCH);
        leases.take(site);
        leases.takeFor(site, List.of("east", "west"));
        for (String cluster : List.of("east", "west")) {
            leases.borrow(new Lease(cluster, "on " + cluster, "r", "p", "", Map.of(), Instant.EPOCH), "whole");
        }

        assertThat(leases.of("west")).map(Lease::runId).contains("whole");
        assertThat(leases.ofAllRuns())
                .extracting(Lease::runId)
                .containsExactlyInAnyOrder("series", "whole", "on east", "on west");
        assertThatThrownBy(() -> leases.takeFor(site, List.of("ceph"))).hasMessageContaining("(series)");

        List.of("on east", "on west", "whole").forEach(leases::release);
        assertThat(leases.all()).extracting(Lease::cluster).containsExactly("ceph");
    }

    @Test
    void onlyAHolderThatIsNotCleaningUpLends() {
        leases.take(new Lease("other", "stranger", "r", "p", "", Map.of(), Instant.EPOCH));
        assertThatThrownBy(() -> leases.borrow(active("child"), "stranger")).isInstanceOf(LeaseHeld.class);

        leases.stopLending("series");
        assertThatThrownBy(() -> leases.borrow(active("late"), "series")).isInstanceOf(LeaseHeld.class);
    }

    @Test
    void aChildWithAnUnknownEffectKeepsTheClusterAfterItsParent() {
        leases.borrow(active("child"), "series");
        leases.keepAsEffectUnknown("child");
        leases.release("series");

        assertThatThrownBy(() -> leases.take(active("next"))).hasMessageContaining("(child)");
        assertThat(leases.all()).extracting(Lease::runId).containsExactly("child");
        assertThat(leases.of("ceph")).map(Lease::runId).contains("child");
    }

    @Test
    void aTurnHasOneChildWhichIsOverOnceItIsCleanedUp() {
        Lease lease = active("child");
        children.announce("series", "1", "{}", PLANNED);
        assertThat(children.claim(lease, "v1")).map(ChildRun::planned).contains(PLANNED);
        leases.borrow(lease, "series");
        assertThatThrownBy(() -> children.announce("series", "1", "{}", PLANNED))
                .isInstanceOf(DuplicateKeyException.class);

        leases.keepForCleaning("child");
        children.keepEnd("child", "", false);
        assertThat(children.of("series", "1").orElseThrow().endedAt()).isNull();
        leases.release("child");
        assertThat(children.of("series", "1").orElseThrow().endedAt()).isNotNull();
    }

    @Test
    void aStartFromOutsideCannotClaimAnAnnouncedTurn() {
        Lease stranger = active("stranger");

        new TransactionTemplate(new DataSourceTransactionManager(database)).executeWithoutResult(status -> {
            children.announce("series", "1", "{}", PLANNED);
            assertThat(CompletableFuture.supplyAsync(() -> children.claim(stranger, "v1"))
                            .join())
                    .isEmpty();
            assertThat(children.claim(active("child"), "v1")).isPresent();
        });

        assertThat(children.ofParent("series")).extracting(ChildRun::id).isEqualTo(List.of("child"));
    }
}

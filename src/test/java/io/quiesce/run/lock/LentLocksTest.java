package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.run.EngineStandIn;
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
    private final ClusterLocks locks = new ClusterLocks(
            jdbc,
            PlansInMemory.transcript(database, Clock.systemUTC()),
            EngineStandIn.with(withoutRunbooks(RepositoryService.class)));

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

    private ClusterLock active(String runId) {
        jdbc.sql("insert into ACT_RU_EXECUTION values (?, ?)")
                .params(runId, runId)
                .update();
        return new ClusterLock("ceph", runId, "r", "p", "", Map.of(), Instant.EPOCH);
    }

    @Test
    void oneChildAtATimeBorrowsAndTheParentStaysTheHolder() {
        locks.borrow(active("first"), "series");

        assertThatThrownBy(() -> locks.borrow(active("second"), "series")).hasMessageContaining("(first)");
        assertThatThrownBy(() -> locks.take(active("stranger"))).hasMessageContaining("(series)");
        assertThat(locks.findAll()).extracting(ClusterLock::runId).containsExactly("series");
        assertThat(locks.findForAllRuns()).extracting(ClusterLock::runId).containsExactlyInAnyOrder("series", "first");

        locks.release("first");
        locks.borrow(active("third"), "series");
        assertThat(locks.requireByRun("third").cluster()).isEqualTo("ceph");
    }

    @Test
    void aSiteLendsEachOfItsClustersAndReleasesThemTogether() {
        active("whole");
        ClusterLock site = new ClusterLock("campus", "whole", "r", "p", "", Map.of(), Instant.EPOCH);
        locks.take(site);
        locks.takeFor(site, List.of("east", "west"));
        for (String cluster : List.of("east", "west")) {
            locks.borrow(new ClusterLock(cluster, "on " + cluster, "r", "p", "", Map.of(), Instant.EPOCH), "whole");
        }

        assertThat(locks.findByCluster("west")).map(ClusterLock::runId).contains("whole");
        assertThat(locks.findForAllRuns())
                .extracting(ClusterLock::runId)
                .containsExactlyInAnyOrder("series", "whole", "on east", "on west");
        assertThatThrownBy(() -> locks.takeFor(site, List.of("ceph"))).hasMessageContaining("(series)");

        List.of("on east", "on west", "whole").forEach(locks::release);
        assertThat(locks.findAll()).extracting(ClusterLock::cluster).containsExactly("ceph");
    }

    @Test
    void onlyAHolderThatIsNotCleaningUpLends() {
        locks.take(new ClusterLock("other", "stranger", "r", "p", "", Map.of(), Instant.EPOCH));
        assertThatThrownBy(() -> locks.borrow(active("child"), "stranger")).isInstanceOf(ClusterLockedException.class);

        locks.stopLending("series");
        assertThatThrownBy(() -> locks.borrow(active("late"), "series")).isInstanceOf(ClusterLockedException.class);
    }

    @Test
    void aChildWithAnUnknownEffectKeepsTheClusterAfterItsParent() {
        locks.borrow(active("child"), "series");
        locks.keepAsEffectUnknown("child");
        locks.release("series");

        assertThatThrownBy(() -> locks.take(active("next"))).hasMessageContaining("(child)");
        assertThat(locks.findAll()).extracting(ClusterLock::runId).containsExactly("child");
        assertThat(locks.findByCluster("ceph")).map(ClusterLock::runId).contains("child");
    }

    @Test
    void aTurnHasOneChildWhichIsOverOnceItIsCleanedUp() {
        ClusterLock lock = active("child");
        children.announce("series", "1", "{}", PLANNED);
        assertThat(children.claim(lock, "v1")).map(ChildRun::planned).contains(PLANNED);
        locks.borrow(lock, "series");
        assertThatThrownBy(() -> children.announce("series", "1", "{}", PLANNED))
                .isInstanceOf(DuplicateKeyException.class);

        locks.keepForCleaning("child");
        children.saveEnd("child", "", false);
        assertThat(children.findByTurn("series", "1").orElseThrow().endedAt()).isNull();
        locks.release("child");
        assertThat(children.findByTurn("series", "1").orElseThrow().endedAt()).isNotNull();
    }

    @Test
    void aStartFromOutsideCannotClaimAnAnnouncedTurn() {
        ClusterLock stranger = active("stranger");

        new TransactionTemplate(new DataSourceTransactionManager(database)).executeWithoutResult(status -> {
            children.announce("series", "1", "{}", PLANNED);
            assertThat(CompletableFuture.supplyAsync(() -> children.claim(stranger, "v1"))
                            .join())
                    .isEmpty();
            assertThat(children.claim(active("child"), "v1")).isPresent();
        });

        assertThat(children.findByParent("series")).extracting(ChildRun::id).isEqualTo(List.of("child"));
    }
}

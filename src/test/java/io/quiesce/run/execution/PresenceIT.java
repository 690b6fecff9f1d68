package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import io.quiesce.support.wire.Wire;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Each engine on a shared PostgreSQL has a unique name. The name of a dead engine is free at once. */
@Tag(Part.POSTGRESQL)
class PresenceIT {

    private static final Duration TAKE_OVER = Duration.ofSeconds(1);

    private final Postgres database = Postgres.empty();
    private final List<Presence> engines = new ArrayList<>();
    private final ScheduledExecutorService hearts = Executors.newScheduledThreadPool(2);

    @AfterEach
    void endAll() {
        hearts.shutdownNow();
        engines.forEach(Presence::destroy);
    }

    @Test
    void aSecondLivingEngineOfANameIsRefused() {
        living(engine("engine-1"));

        assertThatThrownBy(() -> engine("engine-1").register(() -> {}))
                .isInstanceOf(EngineNameTakenException.class)
                .hasMessageContaining("The engine name 'engine-1' (quiesce.work.engine) is taken")
                .hasMessageContaining("process " + ProcessHandle.current().pid());
    }

    /** Imitates PgBouncer with pool_mode = transaction: two clients get the same session in turn. */
    @Test
    void anEngineRefusesAPoolerThatLendsOutASessionForOneTransaction() {
        SingleConnectionDataSource one = new SingleConnectionDataSource(database.url(), true);
        NameGuard shared = new NameGuard(one, "engine-1");
        NameGuard whole = new NameGuard(new DriverManagerDataSource(database.url()), "engine-1");

        assertThatThrownBy(shared::requireSessionMode)
                .isInstanceOf(SharedSessionsException.class)
                .hasMessageContaining("in transaction mode");
        assertThatCode(whole::requireSessionMode).doesNotThrowAnyException();
        whole.close();
        one.destroy();
    }

    @Test
    void anEngineOfAnotherNameWorksBesideIt() {
        Presence first = living(engine("engine-1"));
        Presence second = living(engine("engine-2"));

        assertThat(first.beat()).isTrue();
        assertThat(second.beat()).isTrue();
    }

    @Test
    void anEngineKnowsInTimeThatTheOthersMayTakeItForDead() {
        Presence engine = entered(engine("engine-1"));
        await().until(() -> {
            engine.beat();
            return engine.isHeard() && engine.maySendChanges();
        });

        await().until(() -> !engine.isHeard());
        assertThat(engine.maySendChanges()).isFalse();

        // retries after each silence, in case the test machine stalled in between
        await("heard, and not yet sure of what others have taken over").until(() -> {
            if (engine.isHeard()) {
                return false;
            }
            engine.beat();
            return engine.isHeard() && !engine.maySendChanges();
        });
        await().until(() -> {
            engine.beat();
            return engine.maySendChanges();
        });
    }

    @Test
    void aKilledEngineStartsAgainAtOnceAlthoughItsHeartbeatIsFresh() {
        Duration fresh = Duration.ofMinutes(1);
        Presence killed = entered(engine("engine-1", database.url(), database.url(), fresh));
        killed.beat();
        endSessions();

        long begun = System.nanoTime();
        Presence again = entered(engine("engine-1", database.url(), database.url(), fresh));

        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(fresh);
        assertThat(again.beat()).isTrue();
        // an engine that was only cut off learns that it has been replaced
        assertThat(killed.beat()).isFalse();
    }

    @Test
    void aMachineThatLostItsPowerIsWaitedForUntilTheServerMissesIt() {
        Presence silent = entered(engine("engine-1"));
        List<Integer> its = guards();

        CompletableFuture<Presence> again = CompletableFuture.supplyAsync(() -> entered(engine("engine-1")));
        await().during(Duration.ofMillis(500)).until(() -> !again.isDone());
        end(its);

        assertThat(again.orTimeout(10, TimeUnit.SECONDS).join().beat()).isTrue();
        assertThat(silent.beat()).isFalse();
    }

    @Test
    void enginesStartOneAfterTheOther() {
        Presence first = engine("engine-1");
        first.register(this::migrate);

        CompletableFuture<Presence> second = CompletableFuture.supplyAsync(() -> entered(engine("engine-2")));
        await().during(Duration.ofMillis(500)).until(() -> !second.isDone());
        first.started();

        assertThat(second.orTimeout(10, TimeUnit.SECONDS).join().beat()).isTrue();
    }

    @Test
    void anEngineThatFailsToStartHoldsUpNobody() {
        Presence failing = engine("engine-1");
        assertThatThrownBy(() -> failing.register(() -> {
                    throw new IllegalStateException("the tables are broken");
                }))
                .hasMessage("the tables are broken");
        failing.destroy();

        assertThat(entered(engine("engine-1")).beat()).isTrue();
    }

    @Test
    void aGuardWhoseSessionBrokeGuardsAgain() {
        Presence engine = living(engine("engine-1"));
        end(guards());

        engine.restoreNameLock();

        assertThat(guards()).hasSize(1);
        assertThatThrownBy(() -> engine("engine-1").register(() -> {})).isInstanceOf(EngineNameTakenException.class);
        assertThat(engine.beat()).isTrue();
    }

    @Test
    void itsOwnFormerSessionThatTheServerHasNotMissedYetIsEnded() throws IOException {
        try (Wire wire = new Wire(database.port())) {
            Presence engine = entered(engine("engine-1", database.url(wire.port()), database.url(), TAKE_OVER));
            List<Integer> torn = guards();
            wire.meets(Wire.Trouble.TORN);
            assertThatThrownBy(engine::restoreNameLock).hasMessageContaining("guards this engine's name");
            assertThat(guards()).hasSize(1);
            wire.fix();

            // the server ends a session a moment after it was told to
            await().untilAsserted(() -> {
                engine.restoreNameLock();
                assertThat(guards()).hasSize(1).doesNotContainAnyElementsOf(torn);
            });
        }
    }

    @Test
    void anotherEnginesGuardIsLeftAloneByTheOneItReplaced() {
        Presence replaced = entered(engine("engine-1"));
        endSessions();
        Presence successor = entered(engine("engine-1"));

        replaced.restoreNameLock();
        replaced.restoreNameLock();

        assertThat(guards()).hasSize(1);
        successor.restoreNameLock();
        assertThat(guards()).hasSize(1);
        assertThat(successor.beat()).isTrue();
        assertThat(replaced.beat()).isFalse();
    }

    private Presence engine(String name) {
        return engine(name, database.url(), database.url(), TAKE_OVER);
    }

    private Presence engine(String name, String guard, String pool, Duration takeOver) {
        Presence engine = new Presence(
                new DriverManagerDataSource(pool),
                address(guard),
                new WorkSettings(name, 1, 1, Duration.ofMillis(100), takeOver, List.of(Duration.ofSeconds(1))));
        engines.add(engine);
        return engine;
    }

    private Presence entered(Presence engine) {
        engine.register(this::migrate);
        engine.started();
        return engine;
    }

    private Presence living(Presence engine) {
        entered(engine);
        hearts.scheduleWithFixedDelay(engine::beat, 0, 100, TimeUnit.MILLISECONDS);
        return engine;
    }

    private void migrate() {
        Flyway.configure().dataSource(database.url(), null, null).load().migrate();
    }

    /** Imitates killed processes: their database sessions end without any clean-up. */
    private void endSessions() {
        end(database.client()
                .sql("select pid from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()")
                .query(Integer.class)
                .list());
    }

    private void end(List<Integer> sessions) {
        String these = " from pg_stat_activity where pid in (:sessions)";
        database.client()
                .sql("select pg_terminate_backend(pid)" + these)
                .param("sessions", sessions)
                .query(Boolean.class)
                .list();
        await().until(() -> database.client()
                        .sql("select count(*)" + these)
                        .param("sessions", sessions)
                        .query(Long.class)
                        .single()
                == 0);
    }

    /** Returns the server process ids of the sessions that hold an engine's name. */
    private List<Integer> guards() {
        return database.client()
                .sql("select pid from pg_locks where locktype = 'advisory' and granted"
                        + " and database = (select oid from pg_database where datname = current_database())")
                .query(Integer.class)
                .list();
    }

    private static JdbcConnectionDetails address(String url) {
        return new JdbcConnectionDetails() {
            @Override
            public String getUsername() {
                return "postgres";
            }

            @Override
            public String getPassword() {
                return "";
            }

            @Override
            public String getJdbcUrl() {
                return url;
            }
        };
    }
}

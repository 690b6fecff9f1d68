package io.quiesce.scenario.engines;

import static io.quiesce.scenario.ScenarioIT.SHUTDOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import io.quiesce.support.wire.Wire;
import io.quiesce.support.wire.Wire.Trouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The connection of an engine to its database is lost in the middle of a run, and comes back. */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Tag(Part.CRASH)
class DatabaseAwayIT {

    /** Commands that were already sent may still finish, and a sweep every 10 s removes the directories of ended ones. */
    private static final Duration GRACE = Duration.ofSeconds(20);

    private static final Duration OUTAGE = Duration.ofMinutes(1);
    private static final Duration BACK_WITHIN = Duration.ofSeconds(45);

    /** How the connection is lost. */
    enum Loss {
        REFUSED(Trouble.CUT),
        SILENT(Trouble.SILENT),
        TORN(Trouble.TORN);

        private final Trouble trouble;

        Loss(Trouble trouble) {
            this.trouble = trouble;
        }
    }

    private SharedDatabase shared;
    private Wire wire;
    private Forked engine;
    private int port;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        shared = new SharedDatabase(directory);
        wire = new Wire(shared.postgres().port());
        engine = shared.engine("engine-1", shared.postgres().url(wire.port()));
        port = engine.awaitPort();
    }

    @BeforeEach
    void reset() {
        wire.fix();
        shared.reset();
    }

    @AfterAll
    void end() throws IOException {
        shared.close();
        wire.close();
    }

    @ParameterizedTest
    @EnumSource
    void aRunResumesAfterAnOutageOfAMinute(Loss loss) {
        Run run = SharedDatabase.start(port, SHUTDOWN);
        run.approve();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> shared.sentBy("Task_BeginFlush") > 0);

        wire.meets(loss.trouble);

        await().pollDelay(GRACE).atMost(GRACE.multipliedBy(3)).until(() -> true);
        long lines = shared.lines();
        List<String> heard = shared.heard();
        await().pollDelay(OUTAGE.minus(GRACE)).atMost(OUTAGE.plusSeconds(5)).until(() -> true);
        assertThat(shared.lines()).as("lines in the transcript").isEqualTo(lines);
        assertThat(shared.heard()).as("what the hosts were sent").containsExactlyElementsOf(heard);
        shared.assertEveryCommandHasItsLine();
        wire.fix();
        long mended = System.nanoTime();

        await().atMost(BACK_WITHIN).pollInterval(Duration.ofMillis(50)).until(() -> shared.lines() > lines);
        System.out.printf(Locale.ROOT, "%s: the run went on after %.1f s%n", loss, (System.nanoTime() - mended) / 1e9);
        await().atMost(BACK_WITHIN)
                .until(() -> new Desk(port, "operator")
                        .get("/runs/" + run.id() + "/live")
                        .body()
                        .path("hindrance")
                        .isNull());
        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        shared.assertAllWasDoneOnce();
        assertThat(shared.column("select INCIDENT_MSG_ from ACT_HI_INCIDENT")).isEmpty();
        assertThat(shared.column("select distinct LOCK_OWNER_ from ACT_RU_JOB where LOCK_OWNER_ is not null"))
                .isEmpty();
        assertThat(shared.column("select name from engine")).containsExactly("engine-1");
        assertThat(engine.output()).doesNotContain(" is broken\n", "could not be used");
    }

    /** Both heartbeats are then stale. The engine that reconnects first must not take the other for dead. */
    @Order(Integer.MAX_VALUE) // it leaves a second engine
    @Test
    void noEngineTakesOverWorkAfterBothLostTheDatabase() throws IOException {
        try (Wire second = new Wire(shared.postgres().port())) {
            Forked other = shared.engine("engine-2", shared.postgres().url(second.port()));
            other.awaitPort();
            Run run = SharedDatabase.start(port, SHUTDOWN);
            run.approve();
            boolean isFirst = shared.awaitOwner("Task_BeginFlush").equals("engine-1");
            Wire ofOwner = isFirst ? wire : second;
            Wire ofOther = isFirst ? second : wire;

            ofOwner.meets(Trouble.CUT);
            ofOther.meets(Trouble.CUT);
            // longer than the twelve seconds of silence after which an engine counts as dead
            await().pollDelay(Duration.ofSeconds(14))
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> true);
            ofOther.fix();
            await().pollDelay(Duration.ofSeconds(5))
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> true);
            ofOwner.fix();

            assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
            shared.assertAllWasDoneOnce();
            assertThat(engine.output() + other.output()).doesNotContain("a stopped engine");
        }
    }
}

package io.quiesce.story.powercut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.H2Space;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import io.quiesce.support.VolatileDisk;
import io.quiesce.support.VolatileDisk.Image;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** Quiesce loses its own power during a shutdown. The engine carries on with what the disk has kept. */
@Tag(Part.CRASH)
@DirtiesContext
@TestPropertySource(
        properties = {
            "spring.datasource.url=jdbc:h2:volatile:memFS:/power-cut;DB_CLOSE_ON_EXIT=FALSE",
            "spring.datasource.hikari.allow-pool-suspension=true",
            "spring.datasource.hikari.minimum-idle=1"
        })
class PowerCutStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final VolatileDisk DISK = new VolatileDisk("power-cut");

    private final Random random = new Random(Long.getLong("seed", 1));
    private final List<Cut> cuts = new CopyOnWriteArrayList<>();

    @Autowired
    private StoryWire wire;

    @Autowired
    private Clock clock;

    @Autowired
    private DataSource pool;

    private record Cut(String commandId, List<String> stoppedGuests, Image image) {}

    PowerCutStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @AfterAll
    static void removeDisk() {
        DISK.close();
    }

    /** What the engine's start and earlier tests have written is not at stake. */
    @BeforeEach
    void forceEarlierWrites() {
        jdbc.sql("checkpoint sync").update();
    }

    @Test
    void afterACutAtAnyChangeTheRestartStartsEveryStoppedGuest() throws SQLException {
        wire.connect(new CuttingWire());
        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.endsAt("End_EnvironmentIsOff");
        assertThat(cuts).hasSizeGreaterThanOrEqualTo(hosts.changes().size());
        assertThat(hosts.changes("vm-shutdown")).containsExactlyInAnyOrder("db01", "web01");

        for (Cut cut : cuts) {
            boot(cut.image());
            assertThat(shutdown.column("select command_id from command where root_id = ?"))
                    .as("the transcript after a cut at %s", cut.commandId())
                    .contains(cut.commandId());

            shutdown.abort();
            shutdown.endsAt("End_ShutdownWasAborted");
            start("open-vstorage-restart").approve().endsAt("End_EnvironmentIsBack");

            assertThat(hosts.changes("vm-start"))
                    .as("after a cut at %s", cut.commandId())
                    .containsAll(cut.stoppedGuests());
        }
    }

    @Test
    void aDecisionSurvivesACutRightAfterItsAnswer() throws SQLException {
        StoryRun shutdown = start(SHUTDOWN).approve();

        boot(DISK.cut(random));

        assertThat(shutdown.decisions()).containsExactly("operator approve");
    }

    @Test
    void aChangeIsNotSentUntilItsLineCanBeForced(@Autowired Transcript transcript) throws SQLException {
        ScriptedCommandRunner nodes = new ScriptedCommandRunner().when(".*").prints("");
        CommandRunner runner = transcript.runner(nodes, new Origin("run", "work", "Task_PowerOn", "olga"), () -> true);
        Target node = new Target(hosts.name(), "ovs-m1");
        Command change = Command.power("on", "power on", Duration.ofSeconds(5));

        DISK.beforeForce(() -> {
            throw new IOException("Input/output error");
        });
        Throwable failure = catchThrowable(() -> runner.run(node, change));
        DISK.beforeForce(() -> {});
        boot(DISK.cut(random));

        assertThat(failure).isNotNull();
        assertThat(nodes.asked()).isEmpty();
        runner.run(node, change);
        assertThat(nodes.asked()).hasSize(1);
    }

    /** The hosts have lost their power too, and come back without their guests. */
    private void boot(Image image) throws SQLException {
        hosts = new ScriptedOpenVStorage(clock);
        hosts.nodes().forEach(hosts::rebootByHand);
        wire.connect(hosts);
        HikariDataSource connections = pool.unwrap(HikariDataSource.class);
        HikariPoolMXBean control = connections.getHikariPoolMXBean();
        // keeps the engine's timers from opening the database while the disk changes
        control.suspendPool();
        try {
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> {
                        control.softEvictConnections();
                        return control.getTotalConnections() == 0 && !DISK.isInUse();
                    });
            DISK.boot(image);
        } finally {
            control.resumePool();
        }
    }

    /** Notes what a cut would leave whenever a change has reached a host, before its answer is recorded. */
    private final class CuttingWire implements CommandRunner {

        @Override
        public synchronized CommandResult run(Target target, Command command) {
            CommandResult result = hosts.run(target, command);
            if (command.kind().isChange()) {
                reclaimSpace();
                cuts.add(new Cut(command.id(), hosts.changes("vm-shutdown"), DISK.cut(random)));
            }
            return result;
        }

        private void reclaimSpace() {
            try (Connection connection = pool.getConnection()) {
                H2Space.rewriteSparseChunks(connection);
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void forget(Target target, String id) {
            hosts.forget(target, id);
        }

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            return hosts.stop(target, idPrefix);
        }
    }
}

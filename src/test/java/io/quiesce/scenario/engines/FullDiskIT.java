package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The database's disk fills up during a run, and later has room again. A file size limit on the engine's process
 * simulates this, so the test needs no disk of its own.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "prlimit is Linux's")
@Tag(Part.CRASH)
class FullDiskIT {

    private static final Duration TIME = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    private Forked lab;
    private Forked engine;
    private LabHosts hosts;

    @AfterEach
    void end() {
        engine.close();
        lab.close();
    }

    @Test
    void nothingIsSentWithoutItsLineAndTheRunGoesOnByItself() {
        lab = Forked.lab(directory, 0.05);
        hosts = new LabHosts(lab.awaitPort());
        // after RETENTION_TIME, H2 would reuse gaps in its file and find room for a while
        engine = Forked.engineOn(
                directory,
                "jdbc:h2:async:" + directory.resolve("db") + ";DB_CLOSE_ON_EXIT=FALSE;RETENTION_TIME=600000",
                "--quiesce.drain.stuck-after=3m",
                "--quiesce.drain.down-within=3m");
        int port = engine.awaitPort();
        Run run = SharedDatabase.start(port, ScenarioIT.SHUTDOWN);
        run.approve();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !hosts.effects("snapshot made").isEmpty());

        fillDisk();

        await().atMost(Duration.ofMinutes(1)).until(() -> engine.output().contains("The database disk is full"));
        await().pollDelay(TIME).atMost(TIME.multipliedBy(3)).until(() -> true);
        assertThat(engine.output().lines().filter(line -> line.contains("The database disk is full")))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).contains("db.mv.db", "Free some space"));
        assertThat(engine.output().lines().filter(line -> line.contains("ENGINE-14019")))
                .as("that it cannot look for jobs, which it tries four times a second: the log may be on the same disk")
                .hasSizeLessThan(10);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(hindranceText(port, run)).contains("The database disk is full"));

        limitFileSize("unlimited");

        await().atMost(Duration.ofMinutes(1)).until(() -> engine.output().contains("the database answers again"));
        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        hosts.assertShutDownWithEachActDoneOnce();
        assertThat(engine.output()).doesNotContain(" is broken\n");
        engine.close();
        assertThat(idsInTheTranscript())
                .as("commands with a line in the transcript")
                .containsAll(idsInTheJournals());
    }

    /** While the disk is full, the database may or may not still be readable. */
    private static String hindranceText(int port, Run run) {
        Desk.Answer page = new Desk(port, "operator").get("/runs/" + run.id() + "/live");
        return page.status() == 503
                ? page.message()
                : page.body().path("hindrance").asText();
    }

    private Set<String> idsInTheJournals() {
        Set<String> ids = hosts.commandIds();
        assertThat(ids).as("ids in the journals").hasSizeGreaterThan(20);
        return ids;
    }

    private Set<String> idsInTheTranscript() {
        return Forked.jdbc(directory)
                .sql("select command_id from command")
                .query(String.class)
                .set();
    }

    private void fillDisk() {
        try {
            limitFileSize(Long.toString(Files.size(directory.resolve("db.mv.db"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void limitFileSize(String bytes) {
        try {
            int code = new ProcessBuilder("prlimit", "--pid", Long.toString(engine.pid()), "--fsize=" + bytes + ":")
                    .start()
                    .onExit()
                    .join()
                    .exitValue();
            assertThat(code).as("prlimit").isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

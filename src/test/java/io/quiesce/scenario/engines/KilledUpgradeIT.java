package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Kills the upgrade of the data of 1.3.0 at random instants, from the opening of the file until after its exchange. */
@Tag(Part.UPGRADE)
class KilledUpgradeIT {

    private static final int KILLS = 20;
    private static final List<String> TABLES = List.of("act_hi_procinst", "act_ru_task", "decision", "plan", "note");

    @TempDir
    Path directory;

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    private record Contents(List<String> columns, List<Long> rows) {}

    @Test
    void theFileHasTheOldOrTheNewFormatAndTheNextStartFinishes() throws IOException {
        processes.own(Forked.lab(directory, 0.05)).awaitPort();
        Path unpacked =
                Files.createDirectories(directory.resolve("archive/lab")).getParent();
        LeftBehind.putInto(unpacked, LeftBehind.FORMAT_6);
        Path archive = unpacked.resolve(LeftBehind.DATABASE);
        Contents before = contentsOf(archive);
        long millis = measureUpgrade(archive);
        Contents after = contentsOf(file());
        assertThat(after.columns()).isNotEqualTo(before.columns());
        assertThat(after.rows()).isEqualTo(before.rows());

        Random random = new Random(Long.getLong("seed", 1));
        List<Contents> found = new ArrayList<>();
        for (int kill = 0; kill < KILLS; kill++) {
            Forked engine = openCopyOf(archive);
            await().pollDelay(Duration.ofMillis(random.nextLong(millis * 5 / 4)))
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> true);
            engine.kill();

            found.add(contentsOf(file()));
            assertThat(found.get(kill)).as("after kill %d", kill).isIn(before, after);
            assertThat(start().awaitEnd()).isZero();
            assertThat(contentsOf(file()))
                    .as("after the start that follows kill %d", kill)
                    .isEqualTo(after);
            assertThat(Path.of(file() + ".upgrade")).doesNotExist();
        }
        assertThat(found).contains(before, after);
    }

    @Test
    void anUpgradeWithoutRoomForItsCopyIsRefused() throws IOException {
        Files.createDirectory(directory.resolve("lab"));
        LeftBehind.putInto(directory, LeftBehind.FORMAT_6);
        Files.createDirectory(directory.resolve("small"));
        String script = "mount -t tmpfs -o size=%d none small && cp db.mv.db small && exec \"$@\""
                .formatted(Files.size(file()) * 3 / 2);
        List<String> line = new ArrayList<>(
                List.of("unshare", "--map-root-user", "--mount", "sh", "-c", script, "sh", Launch.java()));
        line.addAll(Launch.program(List.of(), List.of()));
        line.addAll(
                List.of("--server.port=0", "--spring.datasource.url=" + Forked.database(directory.resolve("small"))));

        Forked engine = processes.own(Forked.command(directory, "engine", line));

        assertThat(engine.awaitEnd()).isNotZero();
        assertThat(engine.output())
                .containsPattern("The upgrade of .*db.mv.db needs \\d+ MiB of free space beside it")
                .doesNotContain("\tat ");
    }

    private Path file() {
        return directory.resolve(LeftBehind.DATABASE);
    }

    /** The engine ends before it would work on any run. */
    private Forked start() {
        return processes.own(Forked.engine(directory, List.of("-Dspring.context.exit=onRefresh"), List.of()));
    }

    private Forked openCopyOf(Path archive) throws IOException {
        Files.copy(archive, file(), StandardCopyOption.REPLACE_EXISTING);
        FileTime copied = Files.getLastModifiedTime(file());
        Forked engine = start();
        awaitSoon(() -> !Files.getLastModifiedTime(file()).equals(copied));
        return engine;
    }

    private long measureUpgrade(Path archive) throws IOException {
        Forked engine = openCopyOf(archive);
        long begun = System.nanoTime();
        Object inode = Files.getAttribute(file(), "unix:ino");
        awaitSoon(() -> !Files.getAttribute(file(), "unix:ino").equals(inode) || !engine.isAlive());
        long millis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
        assertThat(engine.awaitEnd()).as(engine::output).isZero();
        return millis;
    }

    private static void awaitSoon(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }

    /** Reads a copy, so that the next start finds the file as the kill has left it. */
    private Contents contentsOf(Path database) throws IOException {
        Path folder = Files.createTempDirectory(directory, "read-");
        Files.copy(database, folder.resolve(LeftBehind.DATABASE));
        SingleConnectionDataSource source = new SingleConnectionDataSource(Forked.database(folder), "sa", "", true);
        try {
            JdbcClient jdbc = JdbcClient.create(source);
            return new Contents(
                    TestRows.texts(
                            jdbc,
                            "select table_name || '.' || column_name from information_schema.columns where table_schema = 'PUBLIC' order by 1"),
                    TABLES.stream()
                            .map(table -> TestRows.number(jdbc, "select count(*) from " + table))
                            .toList());
        } finally {
            source.destroy();
        }
    }
}

package io.quiesce.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.VolatileDisk;
import io.quiesce.support.VolatileDisk.Image;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Cuts the power in each write of H2: while it opens, recovers, commits and closes. */
class DurableFileTest {

    private static final int ROWS = 5;
    private static final int COMMITS = 15;
    private static final int BOOTS = 4;

    private final VolatileDisk disk = new VolatileDisk("durable-file");
    private final List<Cut> cuts = new ArrayList<>();
    private int committed;

    private record Cut(Image image, int committed) {}

    @BeforeEach
    void install() {
        DurablePath.install();
    }

    @AfterEach
    void removeDisk() {
        disk.close();
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noCommitIsLostWhereverThePowerIsCut(int seed) throws SQLException {
        Random random = new Random(seed);
        create(disk.path());

        for (int boot = 0; boot < BOOTS; boot++) {
            cuts.clear();
            disk.beforeForce(() -> cuts.add(new Cut(disk.cut(random), committed)));
            commitAndClose(random);

            assertThatNoCutLosesACommit();

            Cut next = cuts.get(random.nextInt(cuts.size()));
            disk.boot(next.image());
            committed = lastCommit("durable:" + disk.path());
            disk.boot(next.image());
        }
    }

    /** The end of the file holds a complete older state, while small commits take turns in the gaps before it. */
    @Test
    void anIdleEngineDoesNotFallBackToItsLastLargeCommit() throws SQLException {
        Random random = new Random(0);
        create(disk.path());
        try (Connection connection = open("durable:" + disk.path())) {
            JdbcClient jdbc = jdbc(connection);
            jdbc.sql("create table large (text varchar)").update();
            IntStream.range(0, COMMITS).forEach(any -> commit(jdbc, 0));
            jdbc.sql("set retention_time 0").update();
            connection.setAutoCommit(false);
            for (int i = 0; i < 3; i++) {
                commit(jdbc, 0);
                jdbc.sql("insert into large values (space(300000))").update();
                connection.commit();
            }
            connection.setAutoCommit(true);

            disk.beforeForce(() -> cuts.add(new Cut(disk.cut(random), committed)));
            IntStream.range(0, COMMITS).forEach(any -> commit(jdbc, 0));
        }

        assertThatNoCutLosesACommit();
    }

    @Test
    void aRealFileOpensWithAndWithoutTheScheme(@TempDir Path folder) throws SQLException {
        String path = "async:" + folder.resolve("db");
        create(path);

        try (Connection connection = open("durable:" + path)) {
            commit(jdbc(connection), 0);
        }

        assertThat(lastCommit(path)).isEqualTo(1);
    }

    private void assertThatNoCutLosesACommit() throws SQLException {
        disk.beforeForce(() -> {});
        assertThat(cuts).hasSizeGreaterThan(COMMITS);
        for (Cut cut : cuts) {
            disk.boot(cut.image());
            int recovered = lastCommit("durable:" + disk.path());
            assertThat(recovered)
                    .as("cut %d of %d", cuts.indexOf(cut), cuts.size())
                    .isBetween(cut.committed(), cut.committed() + 1);
            assertThat(lastCommit("durable:" + disk.path()))
                    .as("after a clean stop")
                    .isEqualTo(recovered);
        }
    }

    private void commitAndClose(Random random) throws SQLException {
        try (Connection connection = open("durable:" + disk.path())) {
            JdbcClient jdbc = jdbc(connection);
            // without retention, H2 reuses space as it does once a chunk is 45 seconds old
            jdbc.sql("set retention_time " + (random.nextInt(4) == 0 ? 600_000 : 0))
                    .update();
            for (int i = 0; i < COMMITS; i++) {
                if (random.nextBoolean()) {
                    H2Space.rewriteSparseChunks(connection);
                }
                commit(jdbc, random.nextInt(ROWS));
                cuts.add(new Cut(disk.cut(random), committed));
            }
        }
    }

    private void commit(JdbcClient jdbc, int row) {
        jdbc.sql("merge into entry key (id) values (?, ?, ?)")
                .params(row, committed + 1, text(row, committed + 1))
                .update();
        committed++;
    }

    /** Also checks the text of each row, because H2 does not notice a wrong page inside one. */
    private static int lastCommit(String path) throws SQLException {
        try (Connection connection = open(path)) {
            JdbcClient jdbc = jdbc(connection);
            jdbc.sql("select id, no, text from entry").query(row -> {
                assertThat(row.getString("text").equals(text(row.getInt("id"), row.getInt("no"))))
                        .as("text is intact")
                        .isTrue();
            });
            return jdbc.sql("select coalesce(max(no), 0) from entry")
                    .query(Integer.class)
                    .single();
        }
    }

    /** Row 0 is as small as a heartbeat. The others span several pages. */
    private static String text(int row, int commit) {
        return (commit + " ").repeat(1 + row * 1_100);
    }

    private static void create(String path) throws SQLException {
        try (Connection connection = open(path)) {
            jdbc(connection)
                    .sql("create table entry (id int primary key, no int, text varchar)")
                    .update();
        }
    }

    private static Connection open(String path) throws SQLException {
        return DriverManager.getConnection("jdbc:h2:" + path + DurablePath.SETTINGS);
    }

    private static JdbcClient jdbc(Connection connection) {
        return JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }
}

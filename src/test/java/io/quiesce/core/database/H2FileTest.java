package io.quiesce.core.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.record.transcript.TestRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class H2FileTest {

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void createTheFirstFormat() throws IOException {
        DurablePath.install();
        file = folder.resolve("db.mv.db");
        migration("V1__notes.sql", "create table note (text varchar); insert into note values ('kept');");
        prepare();
    }

    private void migration(String name, String sql) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("sql")).resolve(name), sql);
    }

    private String url() {
        return "jdbc:h2:durable:" + folder.resolve("db") + DurablePath.SETTINGS;
    }

    private JdbcClient jdbc() {
        return JdbcClient.create(new DriverManagerDataSource(url(), "sa", ""));
    }

    private void prepare() {
        JdbcConnectionDetails address = new JdbcConnectionDetails() {
            @Override
            public String getUsername() {
                return "sa";
            }

            @Override
            public String getPassword() {
                return "";
            }

            @Override
            public String getJdbcUrl() {
                return url();
            }
        };
        H2File.at(address)
                .orElseThrow()
                .prepare(Flyway.configure().locations("filesystem:" + folder.resolve("sql")), any -> {}, () -> {});
    }

    @Test
    void aMigrationThatBreaksOffChangesNothingAndCanBeRepeated() throws IOException {
        migration("V2__author.sql", "alter table note add author varchar; select 1 / 0;");
        assertThatThrownBy(this::prepare).isInstanceOf(FlywayException.class);
        assertThat(jdbc().sql("select * from note").query().singleRow()).containsOnlyKeys("TEXT");

        migration("V2__author.sql", "alter table note add author varchar default 'olga';");
        prepare();

        assertThat(TestRows.texts(jdbc(), "select text || ' by ' || author from note"))
                .containsExactly("kept by olga");
        assertThat(folder.resolve("db.mv.db.upgrade")).doesNotExist();
    }

    @Test
    void aFileThatIsMostlyUnusedShrinksAndKeepsItsPermissions() throws IOException {
        jdbc().sql("""
                        create table large as select secure_rand(1000000) as bytes from system_range(1, 120);
                        drop table large; insert into note values ('last')""").update();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(Files.size(file)).isGreaterThan(110L << 20);

        prepare();

        assertThat(Files.size(file)).isLessThan(1L << 20);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
        assertThat(TestRows.texts(jdbc(), "select text from note")).containsExactly("kept", "last");
    }

    @Test
    void aFileThatWasCopiedToPostgresIsRefused() throws IOException {
        Files.createFile(H2File.markOfCopy(file));

        assertThatThrownBy(this::prepare)
                .isInstanceOf(UnusableDatabaseException.class)
                .hasMessageContainingAll("was copied to PostgreSQL", "db.mv.db.copied");
    }

    @Test
    void theFileStopsGrowingWhileItIsOpen() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(), "sa", "")) {
            JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            jdbc.sql(
                            "set retention_time 0; create table passing as select space(1) as text; alter table passing alter text varchar")
                    .update();
            for (int round = 0; round < 200; round++) {
                // each commit leaves one page that stays, in a chunk that is otherwise dead
                jdbc.sql("begin; insert into note values (space(20000)); update passing set text = space(?); commit")
                        .param(200_000 + round)
                        .update();
                if (round % 10 == 0) {
                    H2Space.rewriteSparseChunks(connection);
                }
            }

            assertThat(H2Space.usageOf(connection).fileBytes()).isLessThan(25L << 20);
        }
    }
}

package io.quiesce.app.cli.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.app.cli.Session;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.scenario.engines.LeftBehind;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag(Part.POSTGRESQL)
class DatabaseCopyIT {

    @TempDir
    Path folder;

    @TempDir
    Path temporary;

    private final Postgres target = Postgres.empty();
    private Path file;

    @BeforeEach
    void unpackTheLastRelease() throws IOException {
        Files.createDirectory(folder.resolve("lab"));
        LeftBehind.putInto(folder, LeftBehind.FORMAT_7);
        file = folder.resolve(LeftBehind.DATABASE);
    }

    @AfterEach
    void noTemporaryCopyIsLeft() {
        assertThat(temporary).isEmptyDirectory();
    }

    private Session copy() {
        return copyTo(target.url());
    }

    private Session copyTo(String url) {
        return Session.of(
                Map.of("TMPDIR", temporary.toString()),
                "",
                false,
                "database",
                "copy",
                "--from=" + file,
                "--to=" + url,
                "--json");
    }

    private void edit(String sql) {
        Forked.jdbc(folder).sql(sql).update();
    }

    private void assertRefused(Session copy, String why) {
        assertThat(copy.err()).contains(why).doesNotContain("\tat ", "hunter2");
        assertThat(copy.exitCode()).isNotZero();
        assertThat(Path.of(file + ".copied")).doesNotExist();
        assertThat(TestRows.texts(target.client(), "select tablename from pg_tables where schemaname = 'public'"))
                .isEmpty();
    }

    @Test
    void copiesRowsCountersAndKeysOnceAndLeavesTheSourceAlone() throws IOException {
        edit("update note set text = 'ü😀' || char(0); alter table note alter no restart with 7000");
        edit("alter table audit_event alter no restart with 1");
        long commands = TestRows.number(Forked.jdbc(folder), "select count(*) from command");
        byte[] before = Files.readAllBytes(file);

        Session copy = copy();

        assertThat(copy.exitCode()).as(copy.err()).isZero();
        assertThat(copy.json().path("seals").asLong()).isPositive();
        assertThat(copy.json().path("sealFaults")).isEmpty();
        assertThat(copy().err()).contains("expected an empty database");
        assertThat(file).hasBinaryContent(before);
        JdbcClient copied = target.client();
        assertThat(TestRows.number(copied, "select count(*) from command"))
                .isPositive()
                .isEqualTo(commands);
        assertThat(TestRows.texts(copied, "select text from note")).containsOnly("ü😀\uFFFD");
        assertThat(TestRows.number(copied, "select nextval('note_no_seq')")).isEqualTo(7000);
        assertThat(TestRows.number(copied, "select nextval('audit_event_no_seq') - max(no) from audit_event"))
                .as("a counter that a crash has left behind")
                .isOne();
        assertThatThrownBy(() -> copied.sql("delete from command").update()).hasMessageContaining("foreign key");
    }

    @Test
    void aViewOfAnExtensionIsNoData() {
        target.client().sql("create view statistics as select 1").update();

        Session copy = copy();

        assertThat(copy.exitCode()).as(copy.err()).isZero();
    }

    @Test
    void refusesATargetThatKeepsOnlyItsHistoryOfMigrations() {
        target.client().sql("create table flyway_schema_history (version text)").update();

        assertThat(copy().err()).contains("already has the table flyway_schema_history");
    }

    @Test
    void aFailureInALateTableLeavesNoTable() {
        edit("alter table work add column surplus int");

        assertRefused(copy(), "the table work failed");
    }

    @Test
    void aSealThatWasBrokenBeforeIsReported() {
        edit("update audit_event set person = 'x' where no = 1");

        assertThat(copy().json().path("sealFaults").toString()).contains("Event 1 was changed");
    }

    @Test
    void aCopyThatDiffersFailsItsVerification() throws SQLException {
        assertThat(copy().exitCode()).isZero();
        target.client().sql("update audit_event set person = 'x' where no = 1").update();

        try (Connection h2 = DriverManager.getConnection(Forked.database(folder), "sa", "");
                Connection postgres = DriverManager.getConnection(target.url())) {
            assertThatThrownBy(() -> CopyCommand.verify(new Tables(h2), new Tables(postgres), Map.of("command", 1L)))
                    .hasMessageContaining("expected 1.");
            assertThatThrownBy(() -> CopyCommand.verify(new Tables(h2), new Tables(postgres), Map.of()))
                    .hasMessageContaining("would break the seal");
        }
    }

    @Test
    void refusesTheDatabaseOfALaterRelease() {
        edit(
                "insert into \"flyway_schema_history\" values (999, '999', 'later', 'SQL', 'V999__later.sql', 1, 'SA', now(), 1, true)");

        assertRefused(copy(), "migration 999");
    }

    @Test
    void namesAWrongFileOrAddressWithoutThePassword() throws IOException {
        assertRefused(copyTo("postgres://me:hunter2@127.0.0.1/x"), "--to must be a URL");
        assertRefused(copyTo(target.url() + "x&password=hunter2"), "postgresx");
        Files.writeString(file, "");
        assertRefused(copy(), "is not a Quiesce database");
        Files.writeString(file, "text");
        assertRefused(copy(), "cannot be opened as an H2 database");
        Files.delete(file);
        assertRefused(copy(), "no readable file");
    }
}

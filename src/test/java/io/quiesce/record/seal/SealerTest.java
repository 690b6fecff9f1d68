package io.quiesce.record.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.record.seal.chain.Seal;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.scenario.MovableClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Sealing, and what the verification finds after somebody has written to the database. */
class SealerTest {

    private static final String COPY = """
            insert into audit_event (no, happened_at, kind, category, person, second_person, cluster, node, run_id,
                runbook, comment_text, forced, imported, text, details)
            select %d, happened_at, kind, category, person, second_person, cluster, node, run_id,
                runbook, comment_text, forced, imported, text, details from audit_event where no = %d""";

    private final MovableClock clock = new MovableClock();

    @TempDir
    Path keys;

    private DataSource database;
    private SealingEngine east;
    private long first;
    private long gap;
    private long second;

    DataSource emptyTables() {
        DataSource h2 = TestRows.migratedDatabase();
        // one engine waits for another's seal, which may take longer than H2's two seconds on a busy machine
        JdbcClient.create(h2).sql("set default_lock_timeout 60000").update();
        return h2;
    }

    /** One seal with a record, and with events whose numbers have a gap. */
    @BeforeEach
    void sealOnce() throws IOException {
        database = emptyTables();
        east = engine("east");
        first = east.record("first");
        gap = east.record("rolled back");
        execute("delete from audit_event where no = " + gap);
        second = east.record("second");
        east.ended.put("run-1", "{\"output\": \"done\"}");
        east.seal();
    }

    private SealingEngine engine(String name) {
        return new SealingEngine(database, keys.resolve(name), name, clock);
    }

    private void execute(String sql) {
        east.jdbc.sql(sql).update();
    }

    @Test
    void sealsOnlyWhatIsNewButAtLeastDaily() throws IOException {
        east.seal();
        assertThat(east.rows.head().number()).isEqualTo(1);

        long later = east.record("later");
        assertThat(east.rows.unsealedAmong(List.of(first, later))).containsExactly(later);
        east.seal();
        clock.putForward(Duration.ofHours(25));
        east.seal();

        assertThat(east.rows.head().number()).isEqualTo(3);
        assertThat(east.rows.unsealedAmong(List.of(first, later))).isEmpty();
        assertThat(east.faults()).isEmpty();
        assertThat(Files.getPosixFilePermissions(keys.resolve("east/east.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void anOpenTransactionDoesNotHoldUpTheSealAndItsEventIsSealedLater() throws IOException, SQLException {
        try (Connection slow = database.getConnection()) {
            slow.setAutoCommit(false);
            slow.createStatement().execute(COPY.formatted(gap, first));
            east.record("overtakes it");
            east.seal();
            slow.commit();
        }
        assertThat(east.rows.unsealedAmong(List.of(gap))).containsExactly(gap);

        clock.putForward(Duration.ofDays(3));
        east.seal();

        assertThat(east.rows.unsealedAmong(List.of(gap))).isEmpty();
        assertThat(east.faults()).isEmpty();
    }

    @Test
    void namesAChangedAndARemovedEvent() throws IOException {
        execute("update audit_event set person = 'anna', kind = 'unheard-of' where no = " + first);
        assertThat(east.faults()).containsExactly("CHANGED event " + first);

        execute("delete from audit_event where no = " + first);
        assertThat(east.faults()).containsExactly("MISSING event " + first);
    }

    @Test
    void namesEventsThatHaveChangedPlaces() throws IOException {
        String renumber = "update audit_event set no = %d where no = %d";
        execute(renumber.formatted(gap, first));
        execute(renumber.formatted(first, second));
        execute(renumber.formatted(second, gap));

        assertThat(east.faults()).containsExactly("CHANGED event " + first, "CHANGED event " + second);
    }

    @Test
    void namesAnEventThatWasAddedAmongOldOnesAndNeverSealsIt() throws IOException {
        clock.putForward(Duration.ofHours(25));
        east.seal();
        execute(COPY.formatted(gap, first));
        east.seal();
        assertThat(east.faults()).containsExactly("ADDED event " + gap);

        execute("insert into sealed_event values (%d, 1)".formatted(gap));
        assertThat(east.faults()).containsExactly("ADDED line 2 of events/1.jsonl");
        assertThat(east.chain.verify().faults().get(0).detail()).contains("event " + gap);
    }

    @Test
    void namesAnEventThatIsKeptFromBeingSealed() throws IOException {
        long hidden = east.record("hidden");
        execute("insert into sealed_event values (%d, 99)".formatted(hidden));
        east.seal();

        assertThat(east.faults()).containsExactly("ADDED event " + hidden);
    }

    @Test
    void namesAChangedAnAddedAndARemovedRecord() throws IOException {
        execute("insert into sealed_record select '../../etc/x', part, bytes from sealed_record");
        assertThat(east.faults()).singleElement().asString().startsWith("ADDED the record of run ");
        assertThat(east.export().keySet()).noneMatch(name -> name.contains(".."));
        execute("delete from sealed_record where run_id <> 'run-1'");

        east.jdbc.sql("update sealed_record set bytes = ?").param(new byte[30]).update();
        assertThat(east.faults()).containsExactly("CHANGED the record of run run-1");
        assertThat(east.export()).containsEntry("records/run-1.json", "");

        execute("delete from sealed_record");
        execute("update sealed_run set removed = true");
        east.seal();
        assertThat(east.faults()).containsExactly("MISSING the record of run run-1");
    }

    @Test
    void theCleanUpIsSealedOnceAndTakesTheRecordWithIt() throws IOException {
        east.ended.put("run-2", "{}");

        east.sealer.sealRemoval(List.of("run-1", "run-2"));
        east.sealer.sealRemoval(List.of("run-1", "run-2"));
        east.seal();

        assertThat(east.rows.head().number()).isEqualTo(2);
        assertThat(east.export().get("seals/2.txt")).endsWith("removed run-1\nremoved run-2\n");
        assertThat(TestRows.number(east.jdbc, "select count(*) from sealed_record"))
                .isZero();
        assertThat(east.faults()).isEmpty();
    }

    @Test
    void aCutTailStaysVisibleAlthoughTheEngineSealsAgain() throws IOException {
        long later = east.record("later");
        east.seal();
        execute("update audit_event set person = 'anna' where no = " + later);
        execute("delete from seal where no = 2");
        execute("delete from sealed_event where seal_no = 2");

        SealingEngine restarted = engine("east");
        restarted.seal();
        restarted.record("still later");
        restarted.seal();
        assertThat(restarted.faults()).containsExactly("MISSING seal 2");

        Files.delete(restarted.folder.headFile());
        assertThat(restarted.faults()).isEmpty();
    }

    @Test
    void onlyAKeyInTheEnginesFolderIsTrustedOrExported() throws IOException {
        SealingEngine west = engine("west");
        west.sealer.sealRemoval(List.of("run-1"));
        assertThat(east.faults()).containsExactly("UNKNOWN_KEY seal 2");
        assertThat(east.export().get("allowed_signers")).hasLineCount(1);
        assertThat(east.chain.verify().lacksOnlyKeys()).isTrue();
        execute("update audit_event set forced = not forced where no = " + first);
        assertThat(east.chain.verify().lacksOnlyKeys()).isFalse();
        execute("update audit_event set forced = not forced where no = " + first);

        Path copy = west.copyKeyTo(east.folder);

        assertThat(Files.getPosixFilePermissions(copy)).contains(PosixFilePermission.OTHERS_READ);
        assertThat(east.faults()).isEmpty();
        assertThat(east.export().get("allowed_signers")).hasLineCount(2);
    }

    @Test
    void aNewKeyLeavesTheOldSealsValidAndADamagedOneIsNotReplaced() throws IOException {
        Path key = keys.resolve("east/east.key");
        Files.writeString(key, "damaged");
        east.record("later");
        assertThatThrownBy(east::seal).hasMessageContaining(key.toString());

        Files.delete(key);
        east.seal();

        assertThat(east.faults()).isEmpty();
        assertThat(east.chain.verify().keys()).hasSize(2);
    }

    @Test
    void theSlowerOfTwoEnginesDropsItsSealAndTriesAgain() throws IOException {
        SealingEngine west = new SealingEngine(database, keys.resolve("east"), "west", clock);
        east.ended.put("run-2", "{}");
        east.record("seen by both");
        east.beforeRecord = west::seal;

        assertThat(east.sealer.sealPending()).isTrue();
        assertThat(east.export()).doesNotContainKeys("seals/3.txt", "records/run-2.json");
        east.seal();

        assertThat(east.export().get("seals/2.txt")).contains("engine west");
        assertThat(east.export().get("seals/3.txt")).contains("engine east", " run-2\n");
        assertThat(east.faults()).isEmpty();
    }

    @Test
    void anExportHasTheSealOfARemovalThatOvertakesIt() throws IOException {
        copyFirstEvent(500);
        east.seal();

        // the export has listed the record, and is still writing the long seal
        Map<String, String> export = east.export(new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                assertThatNoException().isThrownBy(() -> east.sealer.sealRemoval(List.of("run-1")));
                super.write(bytes, from, length);
            }
        });

        assertThat(export).doesNotContainKey("records/run-1.json");
        assertThat(export.get("seals/3.txt")).endsWith("removed run-1\n");
    }

    @Test
    void aMarkInTheDatabaseKeepsNoRecordOutOfTheExport() throws IOException {
        execute("update sealed_run set removed = true");

        assertThat(east.export()).containsKey("records/run-1.json");
    }

    @Test
    void aLongChainIsListedWithoutAGap() {
        execute(LongStream.rangeClosed(2, 2_001)
                .mapToObj("(%d, current_timestamp, '', '', 0, 0, 0)"::formatted)
                .collect(Collectors.joining(", ", "insert into seal values ", "")));

        assertThat(east.rows.seals(0, 2_001).toList())
                .isEqualTo(LongStream.rangeClosed(1, 2_001).boxed().toList());
    }

    @Test
    void enginesThatSealAtOnceMakeOneChain() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(3);
        List<Callable<Boolean>> engines = Stream.of("a", "b", "c")
                .map(name -> new SealingEngine(database, keys.resolve("east"), name, clock))
                .<Callable<Boolean>>map(engine -> () -> {
                    for (int round = 0; round < 10; round++) {
                        engine.record("round " + round);
                        engine.ended.put("shared-" + round, "{}");
                        engine.seal();
                    }
                    return true;
                })
                .toList();

        for (Future<Boolean> engine : threads.invokeAll(engines)) {
            engine.get();
        }
        threads.shutdown();
        east.seal();

        assertThat(east.faults()).isEmpty();
        assertThat(east.chain.verify().events())
                .isEqualTo(TestRows.number(east.jdbc, "select count(*) from audit_event"));
    }

    @Test
    void aSealThatBreaksOffLeavesNothingAndALaggingHeadFileIsNoFault() throws IOException {
        String headBefore = Files.readString(east.folder.headFile());
        long later = east.record("later");
        east.ended.put("run-2", "{}");
        execute("alter table sealed_record rename to elsewhere");
        try {
            assertThatThrownBy(east::seal).isInstanceOf(DataAccessException.class);
        } finally {
            execute("alter table elsewhere rename to sealed_record");
        }
        assertThat(east.rows.head().number()).isEqualTo(1);
        assertThat(east.rows.unsealedAmong(List.of(later))).containsExactly(later);

        east.seal();
        // as after a kill between the commit and the file
        Files.writeString(east.folder.headFile(), headBefore);

        assertThat(engine("east").faults()).isEmpty();
        assertThat(east.export()).containsKey("records/run-2.json");
    }

    @Test
    void aBacklogIsSealedInBatchesPastARecordThatCannotBeRead() throws IOException {
        copyFirstEvent(Seal.MAX_EVENTS + 1);
        east.ended.put("broken", SealingEngine.UNREADABLE);
        east.ended.put("odd\nremoved run-1", "{}");
        byte[] noise = new byte[700_000];
        new Random(1).nextBytes(noise);
        east.ended.put("large", Base64.getEncoder().encodeToString(noise));
        for (int run = 0; run < Sealer.MAX_RECORDS; run++) {
            east.ended.put("earlier-" + run, "{}");
        }

        assertThat(east.sealer.sealPending()).isTrue();
        assertThat(east.sealer.sealPending()).isFalse();

        assertThat(east.sealer.unreadableRuns()).containsExactly("broken", "odd\nremoved run-1");
        assertThat(east.rows.head().number()).isEqualTo(4);
        assertThat(east.faults()).isEmpty();
        assertThat(east.rows.findUnsealedAfter(0)).isEmpty();
        assertThat(east.export().get("records/large.json").equals(east.ended.get("large")))
                .isTrue();
    }

    private void copyFirstEvent(int count) {
        execute(COPY.formatted(gap, first)
                .replace("(no, ", "(")
                .replace("select " + gap + ", ", "select ")
                .replace(
                        "from audit_event",
                        "from audit_event, (values (0)" + ", (0)".repeat(count - 1) + ") as copies (copy)"));
    }
}

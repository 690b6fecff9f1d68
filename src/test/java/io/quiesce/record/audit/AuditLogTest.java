package io.quiesce.record.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.SecretMask;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.scenario.MovableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class AuditLogTest {

    private static final AuditEvent LOGIN =
            AuditEvent.of(AuditKind.LOGIN, "monitor", "Logged in").with("address", "10.0.0.1");

    @TempDir
    Path folder;

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(database);
    private final MovableClock clock = new MovableClock();
    private SiemLog siem;
    private AuditLog audit;

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @BeforeEach
    void openTheLog() {
        siem = new SiemLog(new AuditSettings(folder.resolve("log/audit.log").toString()));
        audit = new AuditLog(jdbc, transactions, siem, clock);
    }

    /** The log's thread must not write while the folder is removed. */
    @AfterEach
    void closeTheLog() {
        siem.close();
    }

    private List<AuditEntry> entries() {
        return AuditInMemory.entries(jdbc);
    }

    private List<String> linesOfTheFile() throws IOException {
        siem.close();
        return Files.readAllLines(folder.resolve("log/audit.log"));
    }

    /** Every seal that was ever made depends on these bytes. */
    @Test
    void theLineHasOneFixedForm() {
        AuditEntry entry = new AuditEntry(
                7,
                Instant.parse("2026-01-12T18:01:12Z"),
                "forced",
                "decisions",
                "olga",
                "arno",
                "edge",
                "ed-1",
                "r-1",
                "stop",
                "\"Žár\"\n\\\u001b\u2028",
                true,
                false,
                "Forced it",
                Map.of("z", "1", "a", "2"));

        assertThat(entry.jsonLine())
                .isEqualTo("{'no':7,'time':'2026-01-12T18:01:12.000Z','kind':'forced','category':'decisions',"
                        .concat("'person':'olga','secondPerson':'arno','cluster':'edge','node':'ed-1','run':'r-1',")
                        .concat("'runbook':'stop','forced':true,'imported':false,'text':'Forced it',")
                        .concat("'comment':'~'Žár~'~n~~~u001b~u2028','details':{'a':'2','z':'1'}}")
                        .replace('\'', '"')
                        .replace('~', '\\'));
    }

    @Test
    void onlyWhatIsCommittedReachesTheTableAndTheFile() throws IOException {
        TransactionTemplate transaction = new TransactionTemplate(transactions);

        transaction.executeWithoutResult(status -> {
            audit.record(AuditEvent.of(AuditKind.DECISION, "olga", "rolled back"));
            audit.recordAtOnce(AuditEvent.of(AuditKind.REFUSED, "olga", "at once"));
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> audit.record(AuditEvent.of(AuditKind.DECISION, "olga", "kept")));
        audit.record(AuditEvent.of(AuditKind.DECISION, "olga", "alone"));

        assertThat(entries()).extracting(AuditEntry::text).containsExactly("at once", "kept", "alone");
        assertThat(linesOfTheFile())
                .isEqualTo(entries().stream().map(AuditEntry::jsonLine).toList());
    }

    @Test
    void anyTextFitsOneSyslogLineWithoutItsSecrets() throws IOException {
        SecretMask.KNOWN.add("zqauditsecret");
        for (String odd : List.of("x", "\0", "\ud83d", "😀", "\u0001", "\r\n", "\"", "zqauditsecret ")) {
            String text = odd.repeat(5000);
            String name = text.replace("zq", "");
            AuditEvent event = new AuditEvent(
                    AuditKind.AUTHORIZATION_CHANGED, name, name, name, name, name, name, text, false, text, Map.of());
            for (int i = 0; i < 5; i++) {
                event = event.with(i + text, text);
            }
            audit.record(event);
        }

        assertThat(linesOfTheFile())
                .isEqualTo(entries().stream().map(AuditEntry::jsonLine).toList())
                .hasSize(8)
                .allSatisfy(line -> {
                    assertThat(line.getBytes(UTF_8)).hasSizeLessThan(8000);
                    assertThat(line).doesNotContain("zqaudit", "unreadable");
                    assertThat(Json.readTree("a line", line).path("comment").asText())
                            .endsWith("…");
                });
    }

    /** Such as the user calvin, while a BMC has that default password. */
    @Test
    void aNameThatEqualsASecretStillSaysWhoAndWhere() {
        String name = "zqcalvin";
        SecretMask.KNOWN.add(name);

        audit.recordAtOnce(
                new AuditEvent(AuditKind.REFUSED, name, name, name, name, name, name, name, false, name, Map.of()));

        AuditEntry entry = entries().get(0);
        assertThat(List.of(
                        entry.person(),
                        entry.secondPerson(),
                        entry.cluster(),
                        entry.node(),
                        entry.runId(),
                        entry.runbook()))
                .containsOnly(name);
        assertThat(List.of(entry.text(), entry.comment())).containsOnly(SecretMask.MASKED);
    }

    @Test
    void anAlteredRowIsReadWithAnotherLine() {
        audit.record(LOGIN);
        String before = entries().get(0).jsonLine();

        for (String details : List.of("{\"address\": \"10.0.0.1\"}", "[", "", "{\"address\":1}")) {
            jdbc.sql("update audit_event set details = ?").param(details).update();

            assertThat(entries().get(0).jsonLine()).isNotEqualTo(before);
        }
    }

    @Test
    void anEventOfARunGetsThePlaceOfItsStart() {
        audit.record(AuditEvent.of(AuditKind.RUN_STARTED, "olga", "Started")
                .withRun("run")
                .withRunbook("stop")
                .withCluster("edge")
                .withNode("ed-1"));

        audit.record(AuditEvent.of(AuditKind.DECISION, "olga", "Chose").withRun("run"));
        audit.record(AuditEvent.of(AuditKind.HOST_CHANGED, "olga", "Sent")
                .withRun("run")
                .withNode("ed-2"));
        audit.record(AuditEvent.of(AuditKind.DECISION, "olga", "Chose").withRun("other"));

        assertThat(entries().subList(1, 4))
                .extracting(AuditEntry::runbook, AuditEntry::cluster, AuditEntry::node)
                .containsExactly(tuple("stop", "edge", "ed-1"), tuple("stop", "edge", "ed-2"), tuple("", "", ""));
    }

    @Test
    void repeatsAreCountedInOneEventWhenTheirPeriodIsOver() {
        IntStream.range(0, 60).forEach(any -> audit.recordAtOnce(LOGIN));
        audit.recordRepeats();
        assertThat(entries()).hasSize(1);

        clock.putForward(RepeatedEvents.PERIOD);
        audit.recordRepeats();
        audit.recordAtOnce(LOGIN);

        assertThat(entries()).extracting(entry -> entry.detail("repeats")).containsExactly("", "59", "");
    }

    @Test
    void aFloodOfFailedLoginsHidesNeitherALoginNorAGuessAtAnotherName() {
        IntStream.range(0, 5000).forEach(no -> failToLogIn("", "192.0.2." + no));
        failToLogIn("olga", "192.0.2.1");
        audit.recordAtOnce(LOGIN);

        assertThat(entries()).extracting(AuditEntry::person).endsWith("olga", "monitor");
        audit.recordAllRepeats();
        assertThat(entries()).hasSize(RepeatedEvents.MAX_DIFFERENT_FAILURES + 3);
        assertThat(audit.findLatest(AuditKind.LOGIN_FAILED).orElseThrow().detail("repeats"))
                .isEqualTo("4990");
    }

    @Test
    void aDayOfGuessingAddsFewEvents() {
        for (int period = 0; period < 96; period++) {
            IntStream.range(0, 800).forEach(no -> failToLogIn("name" + no % 40, "192.0.2." + no / 80));
            clock.putForward(RepeatedEvents.PERIOD);
            audit.recordRepeats();
        }
        audit.recordAllRepeats();

        assertThat(entries()).hasSizeBetween(RepeatedEvents.MAX_FAILURES_PER_DAY, 2_000);
    }

    private void failToLogIn(String name, String address) {
        audit.recordAtOnce(AuditEvent.of(AuditKind.LOGIN_FAILED, name, "Failed").with("address", address));
    }

    @Test
    void aLoginThatTheDatabaseCannotStoreIsRecordedLater() {
        jdbc.sql("alter table audit_event rename to away").update();
        audit.recordAtOnce(LOGIN);
        audit.recordAllRepeats();
        jdbc.sql("alter table away rename to audit_event").update();

        audit.recordRepeats();

        assertThat(entries())
                .extracting(AuditEntry::person, entry -> entry.detail("repeats"))
                .containsExactly(tuple("monitor", "1"));
    }

    @Test
    void theManualListsEveryKind() throws IOException {
        String page = Files.readString(Path.of("docs/reference/events-and-metrics.md"));

        assertThat(AuditKind.values()).allSatisfy(kind -> assertThat(page).contains("`" + kind.value() + "`"));
    }
}

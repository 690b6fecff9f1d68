package io.quiesce.record.transcript.earlier;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.record.transcript.TranscriptsInMemory;
import java.time.Clock;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The rows are those of format 1, in its schema. */
class UntypedDecisionsTest {

    private static final String RUN = "run";

    private final DataSource database = TestRows.emptyDatabase();
    private final JdbcClient jdbc = JdbcClient.create(database);

    @BeforeEach
    void firstSchema() {
        TestRows.migrate(database, "13");
    }

    private void row(String task, String person, String choice, String shown) {
        jdbc.sql("insert into decision (root_id, task_id, task, person, decided_at, choice, comment_text, shown)"
                        + " values (?, ?, ?, ?, current_timestamp, ?, '', ?)")
                .params(RUN, UUID.randomUUID().toString(), task, person, choice, shown.replace('\'', '"'))
                .update();
    }

    private static String request(String choice, String rows) {
        return "{'force':{'askedBy':'olga','choice':'%s','what':[%s]}}".formatted(choice, rows);
    }

    private void forced(String task, String choice, String rows) {
        row(task, "olga", choice, "{}");
        row("Task_ConfirmForce", "arno", "confirm", request(choice, rows));
    }

    private Decisions upgraded() {
        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new UntypedDecisions())
                .ignoreMigrationPatterns("*:missing")
                .load()
                .migrate();
        return TranscriptsInMemory.decisions(jdbc, Clock.systemUTC());
    }

    private static Set<String> covered(Decisions decisions, String choice) {
        return decisions.forRun(RUN).findConfirmed(choice).orElseThrow().objects();
    }

    @Test
    void eachForceCoversTheRowsThatItsConfirmationShowed() {
        forced("Task_DecideLongVmDrain", "destroy", "{'what':'web','node':'n1','state':'running'}");
        forced(
                "Task_DecideLongFlush",
                "proceed",
                "{'what':'web.raw, vp/a','node':'n1','disk':'web.raw'},{'what':'vp/b','node':'n1'}");
        forced("Task_DecideLongDrain", "offline-anyway", "{'what':'dg/v, pid 4','state':'dg/v','disk':'dg/v'}");
        forced("Task_DecideRabbitMq", "force_boot", "{'what':'RabbitMQ boots','node':'m2'}");
        forced(
                "Task_SwitchOnByHand",
                "force-off",
                "{'node':'n1','answers':false},{'node':'n2','answers':true},"
                        + "{'node':'n3','state':'up, but not ready'},{'node':'n4','state':'no answer'}");

        Decisions decisions = upgraded();

        assertThat(covered(decisions, "destroy")).containsExactly("n1/web");
        assertThat(covered(decisions, "proceed")).containsExactlyInAnyOrder("vp/a", "vp/b");
        assertThat(decisions.forRun(RUN).findConfirmed("proceed").orElseThrow().step())
                .isEqualTo("sampleFlush");
        assertThat(covered(decisions, "offline-anyway")).containsExactly("dg/v: pid 4");
        assertThat(covered(decisions, "force_boot")).containsExactly("m2");
        assertThat(covered(decisions, "force-off")).containsExactlyInAnyOrder("n1", "n4");
    }

    @ParameterizedTest
    @CsvSource({"0", "100"})
    void anEmptyOrCutListCoversNothingBeyondItself(int listed) {
        String rows = IntStream.range(0, listed)
                .mapToObj(n -> "{'what':'vm" + n + "','node':'n1'}")
                .collect(Collectors.joining(","));
        forced("Task_DecideLongVmDrain", "destroy", rows);

        assertThat(covered(upgraded(), "destroy")).hasSize(listed);
    }

    @Test
    void aConfirmationFindsItsRequestBehindADecisionOfAnotherBranch() {
        row("Task_DecideLongWait", "olga", "proceed", "{'drain':{'unit':'volumes'}}");
        row("Task_ResolveFailure", "olga", "retry", "{}");
        row("Task_ConfirmForce", "arno", "confirm", request("proceed", ""));

        assertThat(upgraded().findByRun(RUN))
                .satisfiesExactly(
                        wait -> {
                            assertThat(wait.confirmedBy()).contains("arno");
                            assertThat(wait.step()).isEqualTo("sampleCommand");
                        },
                        retry -> assertThat(retry.confirmedBy()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"arno, refuse", "olga, confirm"})
    void onlyTheConfirmationOfAnotherPersonCounts(String person, String answer) {
        row("Task_ResolveFailure", "olga", "skip", "{'failure':{'step':'Wait until','objects':['n1']}}");
        row("Task_ConfirmForce", person, answer, request("skip", ""));

        assertThat(upgraded().forRun(RUN).skipped()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Run command on nodes, runCommand",
        "Wait until, sampleCommand",
        "Wait until nodes are down, waitUntilDown",
        "Wait until hosts are off, waitUntilHostsAreOff",
        "Record what runs, recordRunningVirtualMachines",
        "Begin flush, beginFlush"
    })
    void aSkipBelongsToTheBeanThatHadItsLabel(String label, String bean) {
        row("Task_ResolveFailure", "olga", "skip", "{'failure':{'step':'%s','objects':['n1']}}".formatted(label));

        assertThat(upgraded().forRun(RUN).skipped(Set.of(bean))).containsExactly("n1");
    }

    @Test
    void unclearNodesComeFromTheFieldOrElseFromTheFirstReleasesSentence() {
        row("Task_ResolveFailure", "olga", "retry", "{'failure':{'objects':['n1','n2'],'unclear':['n2']}}");
        row(
                "Task_ResolveFailure",
                "olga",
                "retry",
                "{'failure':{'objects':['n1','1'],'text':'1: refused. n1: it could not be asked to go off, and whether"
                        + " it is off is not known.'}}");

        assertThat(upgraded().findByRun(RUN)).extracting(Decision::unclear).containsExactly(Set.of("n2"), Set.of("n1"));
    }
}

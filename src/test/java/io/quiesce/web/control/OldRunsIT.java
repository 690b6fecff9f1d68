package io.quiesce.web.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptCall;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.seal.Seals;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.web.TidyUpRuns;
import io.quiesce.web.WithPages;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;

/** Tests the clean-up of runs that ended long ago. */
@InEngine
@Tag(Part.STORIES)
class OldRunsIT extends WithPages implements TidyUpRuns {

    private static final Instant NOW = Instant.now();

    @Autowired
    OldRuns old;

    @Autowired
    RepositoryService repository;

    @Autowired
    ClusterLocks locks;

    @BeforeEach
    void deploy() {
        repository
                .createDeployment()
                .name("tidy-up")
                .addClasspathResource("runs/tidy-up.bpmn20.xml")
                .addClasspathResource("runs/sweep.bpmn20.xml")
                .enableDuplicateFiltering(true)
                .deploy();
    }

    private String startOn(String cluster) {
        identities().setAuthentication("olga", List.of("operator"));
        try {
            return runtime()
                    .startProcessInstanceByKey(
                            "tidy-up",
                            cluster,
                            Map.of("cluster", cluster, "reason", "because", "large", new byte[9000]))
                    .getId();
        } finally {
            identities().clearAuthentication();
        }
    }

    /** A run that sent a command, waited for people, and called another process. */
    private String ended(String cluster) {
        String run = startOn(cluster);
        transcript()
                .runner(
                        new ScriptedCommandRunner().when("df").prints("/mnt/brick_a 87%\n"),
                        new Origin(run, "work-of-" + run, "Task_Ask", "olga"),
                        () -> true)
                .run(new Target(cluster, "n1"), Command.readOnly("df", "df", Duration.ofSeconds(5)));
        transcript().note(run, "olga", "Swept with a broom.");
        transcript().recordDecision(run, "t", "Task_Ask", "olga", "go", "", "{}");
        return finish(run);
    }

    private void endedDaysAgo(int days, String run) {
        execute(
                "update run set ended_at = ? where id = ?",
                NOW.minus(Duration.ofDays(days)).atOffset(ZoneOffset.UTC),
                run);
    }

    private void removeOlderThan(int days) {
        old.remove(NOW.minus(Duration.ofDays(days)));
    }

    /** Returns the tables, ours or the engine's, that have rows of the run. */
    private List<String> tablesWith(String run) {
        record Column(String table, String name) {}
        List<Column> columns = jdbc().sql("""
                        select c.table_name, c.column_name from information_schema.columns c
                        join information_schema.tables t
                          on t.table_name = c.table_name and t.table_schema = c.table_schema
                        where lower(c.table_schema) = 'public' and t.table_type like '%TABLE'
                          and lower(c.column_name) in ('root_id', 'root_proc_inst_id_', 'proc_inst_id_')""")
                .query((row, index) -> new Column(row.getString(1), row.getString(2)))
                .list();
        assertThat(columns)
                .extracting(column -> column.table().toLowerCase(Locale.ROOT))
                .contains("command", "act_hi_detail");
        List<String> tables = new ArrayList<>();
        for (Column column : columns) {
            if (countRows(column.table() + " where " + column.name() + " = ?", run) > 0) {
                tables.add(column.table().toLowerCase(Locale.ROOT));
            }
        }
        return tables;
    }

    @Test
    void theTextOfAScriptGoesWithItsLastCommandUnlessItWasJustUsed() {
        Script unused = sent("unused");
        Script referred = sent("referred");
        Script aboutToRun = sent("about-to-run");
        execute(
                "update script_text set used_at = ?",
                NOW.minus(Duration.ofDays(40)).atOffset(ZoneOffset.UTC));
        sent("about-to-run");
        execute(
                "update command set script_sha256 = null where script_sha256 in (?, ?)",
                unused.sha256(),
                aboutToRun.sha256());

        old.removeSurplus();

        assertThat(jdbc().sql("select sha256 from script_text")
                        .query(String.class)
                        .list())
                .contains(referred.sha256(), aboutToRun.sha256())
                .doesNotContain(unused.sha256());
    }

    private Script sent(String word) {
        String name = "scripts/" + word + ".sh";
        Script script = new Script(name, "", List.of("sh"), Map.of(name, "true"));
        transcript()
                .runner(
                        new ScriptedCommandRunner().when(name).prints(""),
                        new Origin("of-scripts", "work", "Task_Ask", "olga"),
                        () -> true)
                .run(
                        new Target("scripts", "n1"),
                        Command.readOnly(word, name, Duration.ofSeconds(5))
                                .withScript(new ScriptCall(script, Map.of())));
        return script;
    }

    @Test
    void nothingIsLeftOfARunThatEndedLongAgo() {
        String run = ended("removed");
        String last = ended("removed");
        endedDaysAgo(40, run);
        endedDaysAgo(39, last);
        String phase = jdbc().sql("select ID_ from ACT_HI_PROCINST where ROOT_PROC_INST_ID_ = :run and ID_ <> :run")
                .param("run", run)
                .query(String.class)
                .single();
        assertThat(tablesWith(run)).contains("act_hi_op_log", "command", "run_word", "path");
        long bytes = countRows("ACT_GE_BYTEARRAY");

        removeOlderThan(30);

        assertThat(tablesWith(run)).isEmpty();
        assertThat(tablesWith(phase)).isEmpty();
        assertThat(jdbc().sql("select kind from audit_event where run_id = ? order by no")
                        .param(run)
                        .query(String.class)
                        .list())
                .containsSubsequence("decision", "run-removed");
        assertThat(tablesWith(last))
                .as("the last run tells the state of its cluster")
                .contains("act_hi_procinst", "command");
        assertThat(countRows("command_output o where not exists (select 1 from command c where c.no = o.command_no)"))
                .isZero();
        assertThat(countRows("ACT_GE_BYTEARRAY")).isLessThanOrEqualTo(bytes);
    }

    @Test
    void theRemovalOfARunIsSealedAndTakesItsSealedRecordWithIt() throws IOException {
        String run = ended("sealed");
        String last = ended("sealed");
        bean(Seals.class).export(OutputStream::nullOutputStream);
        assertThat(countRows("sealed_record where run_id = ?", run)).isOne();
        endedDaysAgo(40, run);
        endedDaysAgo(39, last);

        removeOlderThan(30);

        assertThat(countRows("seal where body like ?", "%removed " + run + "%")).isOne();
        assertThat(countRows("seal where body like ?", "%removed " + last + "%"))
                .isZero();
        assertThat(countRows("sealed_record where run_id = ?", run)).isZero();
        assertThat(countRows("sealed_record where run_id = ?", last)).isOne();
    }

    /** Fails if a new table with evidence of runs is missing from the clean-up. */
    @Test
    void everyTableWithEvidenceOfRunsIsCleanedUp() {
        assertThat(jdbc().sql("select lower(table_name) from information_schema.columns"
                                + " where lower(table_schema) = 'public' and lower(column_name) = 'root_id'")
                        .query(String.class)
                        .list())
                .as(
                        "a lease holds its run, and takes its locks and boot ids with it; machines and silences belong to their nodes")
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                OldRuns.EVIDENCE.stream(),
                                List.of("lease", "machine_lock", "node_boot", "run_inventory", "machine", "silence")
                                        .stream())
                        .toList());
    }

    @Test
    void aRunStaysThatIsOnHoldsItsClusterOrIsYoung() {
        String on = startOn("staying");
        String holding = ended("staying");
        String young = ended("staying");
        String last = ended("staying");
        endedDaysAgo(40, holding);
        endedDaysAgo(20, young);
        endedDaysAgo(10, last);
        locks.take(new ClusterLock("staying", holding, "tidy-up", "olga", "because", Map.of(), Instant.EPOCH));
        locks.keepAsEffectUnknown(holding);
        try {
            removeOlderThan(30);

            assertThat(List.of(on, holding, young, last))
                    .allSatisfy(run -> assertThat(tablesWith(run)).contains("act_hi_procinst"));
        } finally {
            locks.release(holding);
        }
    }

    @Test
    void aRunStaysWhoseRecordTheNextRestartOrRejoinReads() {
        List<String> runs = new ArrayList<>();
        for (int days = 60; days > 50; days -= 2) {
            String run = ended("needed");
            endedDaysAgo(days, run);
            runs.add(run);
        }
        String shutdown = """
                {"machines": [], "roles": {"m1": "master"}, "services": {}, "known": [], "flushed": false, "failed": [],
                "leftOut": [], "stopped": []}""";
        String leave = """
                [{"node": "vx-1", "groups": [], "applications": [], "mounts": [], "primaries": [], "force": "",
                "leave": "OUT", "failed": "", "recovered": {}}]""";
        for (int i = 0; i < 4; i++) {
            execute(
                    "insert into memo (root_id, name, cluster, made_at, body) values (?, ?, 'needed', ?, ?)",
                    runs.get(i),
                    i < 2 ? "shutdown" : "leave",
                    NOW.minus(Duration.ofDays(60 - 2 * i)).atOffset(java.time.ZoneOffset.UTC),
                    i < 2 ? shutdown : leave);
        }

        removeOlderThan(30);

        assertThat(tablesWith(runs.get(0))).as("an older shutdown").isEmpty();
        assertThat(tablesWith(runs.get(1))).as("the last shutdown").contains("memo", "command");
        assertThat(tablesWith(runs.get(2))).as("an older leave of the node").isEmpty();
        assertThat(tablesWith(runs.get(3))).as("the last leave of the node").contains("memo", "command");
    }

    @Test
    void aRunIsNeverRemovedByHalf() {
        String run = ended("halved");
        endedDaysAgo(41, run);
        endedDaysAgo(40, ended("halved"));
        List<String> before = tablesWith(run);
        execute("alter table debt rename to debt_elsewhere");
        try {
            assertThatThrownBy(() -> removeOlderThan(30)).isInstanceOf(DataAccessException.class);
        } finally {
            execute("alter table debt_elsewhere rename to debt");
        }

        assertThat(tablesWith(run)).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void twoEnginesRemoveEachRunOnce() {
        List<String> runs = Stream.generate(() -> ended("twice")).limit(6).toList();
        runs.forEach(run -> endedDaysAgo(41, run));
        endedDaysAgo(40, ended("twice"));

        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> removeOlderThan(30));
        removeOlderThan(30);
        other.join();

        assertThat(runs)
                .allSatisfy(run -> assertThat(countRows("audit_event where kind = 'run-removed' and run_id = ?", run))
                        .isOne());
    }

    private long countRows(String from, Object... parameters) {
        return jdbc().sql("select count(*) from " + from)
                .params(parameters)
                .query(Long.class)
                .single();
    }
}

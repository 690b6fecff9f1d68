package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.support.TransactionTemplate;

class RecordStoresTest extends StoreFixture {

    private static final Target NODE = new Target("cluster", "node");

    @Test
    void aScriptIsMarkedAsUsedOnceAnHour() {
        ScriptTexts texts = new ScriptTexts(jdbc, new TransactionTemplate(transactions));
        Script script = new Script("a.sh", "", List.of("sh"), Map.of("a.sh", "true"));
        texts.save(script, NOW);
        texts.save(script, at(3601));
        texts.save(script, at(7200));

        assertThat(new SqlClient(jdbc).sql("select used_at from script_text").list(Instant.class))
                .containsExactly(at(3601));
    }

    @Test
    void storesAnAbort() {
        AbortedRuns runs = new AbortedRuns(jdbc);
        runs.save("run", new RecordedAbort("olga", "late"));

        assertThat(runs.find("run")).contains(new RecordedAbort("olga", "late"));
    }

    @Test
    void storesBothFormsOfABugReport() {
        BugReports reports = new BugReports(jdbc, new TransactionTemplate(transactions), transcript, clock);
        BugReportText masked = new BugReportText("masked", "body", Map.of("path", "log"));
        reports.save("run", at(-1), new BugReportText("plain", "", Map.of()), masked, number -> "note");

        assertThat(reports.findByRun("run")).containsExactly(new BugReports.BugReportSummary(1, NOW, "plain"));
        assertThat(reports.find("run", 1, true)).contains(masked);
    }

    @Test
    void aWarningIsOpenUntilItIsCleared() {
        Cautions cautions = new Cautions(jdbc, transcript, clock);
        Caution warning = new Caution("east", "n1", "flush", Caution.Kind.WARNING, "Unflushed.", null);
        cautions.save("run", warning);
        assertThat(cautions.findOpen()).containsExactly(warning);
        assertThat(cautions.neededRunIds()).containsExactly("run");
        assertThat(cautions.findRunsWithWarning("east", "flush")).containsExactly("run");

        cautions.clear("east", "n1", "flush", at(1));
        assertThat(cautions.findByRun("run")).extracting(Caution::clearedAt).containsExactly(NOW);
    }

    @Test
    void storesWhatIsOutstanding() {
        OutstandingItems items = new OutstandingItems(jdbc, transcript);
        items.save("run", OutstandingKind.UNFLUSHED, List.of("a", "b"));

        assertThat(items.findObjects("run", OutstandingKind.UNFLUSHED)).containsExactly("a", "b");
    }

    @Test
    void aVolumeStaysFlushedWhileItsNodeIsOff() {
        SeenNodes seen = new SeenNodes(jdbc, clock);
        FlushedVolumes volumes = new FlushedVolumes(jdbc, transcript);
        seen.saw(NODE, NodePresence.DOWN);
        seen.wasShutDown(NODE);
        volumes.remember(NODE, List.of("a", "b"));
        volumes.forget("cluster", Set.of("b"));

        assertThat(volumes.findOwners("cluster")).isEqualTo(Map.of("a", "node"));
        assertThat(seen.findShutDown("cluster")).containsExactly("node");
        assertThat(seen.findAll()).containsExactly(new SeenNodes.LastSighting(NODE, NodePresence.DOWN, NOW));
    }

    @Test
    void aNodeThatIsSeenOnLosesOnlyItsOwnFlushedVolumes() {
        SeenNodes seen = new SeenNodes(jdbc, clock);
        FlushedVolumes volumes = new FlushedVolumes(jdbc, transcript);
        Target other = new Target("cluster", "other");
        for (Target node : List.of(NODE, other)) {
            seen.saw(node, NodePresence.DOWN);
            seen.wasShutDown(node);
            volumes.remember(node, List.of("of-" + node.node()));
        }

        seen.saw(other, NodePresence.UP);

        assertThat(volumes.findOwners("cluster")).isEqualTo(Map.of("of-node", "node"));
    }

    @Test
    void storesARefusedTimer() {
        RefusedAttempts attempts = new RefusedAttempts(jdbc, transcript, transactions, clock, audit);
        attempts.save(Optional.empty(), Starter.TIMER, "locked");

        assertThat(attempts.findRecentTimerStarts())
                .containsExactly(new RefusedAttempts.RefusedAttempt(NOW, Starter.TIMER, "locked"));
        assertThat(attempts.findLatest(5)).isEqualTo(attempts.findRecentTimerStarts());
    }

    @Test
    void readsBackAChange() {
        insert("command", "root_id, kind, outcome, exit_code", "run", "act", "exited", 3);
        SentCommands commands = new SentCommands(jdbc);

        var sent = new SentCommands.Sent(1, NOW, "node", "line", "exit code 3", "");
        assertThat(commands.findChanges("run", "step", List.of("node"), 5)).containsExactly(sent);
        assertThat(commands.findInLastWork("run", "step", List.of("node"), 5)).containsExactly(sent);
        assertThat(commands.hasChanged("run", List.of("node"))).isTrue();
        assertThat(transcript.forRun("run").findChangeLines())
                .containsExactly(new RunTranscript.ChangeLine("step", "line"));
        assertThat(transcript.forRun("run").targets()).containsExactly(NODE);
        assertThat(transcript.forRun("run").lastRequest("step", NOW)).contains(NOW);
        assertThat(transcript.forRun("run").lastRequest("step", at(1))).isEmpty();
        assertThat(transcript.forRun("run").hasSent(NODE, Command.change("other", "line", Duration.ofSeconds(1))))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "act, stop, exited, true",
        "act, stop, not started, false",
        "long_act, leave, exited, true",
        "last_act, shutdown, exited, true",
        "power, power on, exited, true",
        "power, power state, exited, false",
        "read, uptime, exited, false",
        "stop, kill, exited, false"
    })
    void everyKindOfChangeCountsAsSent(String kind, String line, String outcome, boolean isChange) {
        insert("command", "root_id, kind, line, outcome", "run", kind, line, outcome);

        assertThat(transcript.forRun("run").hasSentChange()).isEqualTo(isChange);
        assertThat(transcript.forRun("other").hasSentChange()).isFalse();
    }

    @Test
    void theJobOfACancelledStepIsRemovableOnceItHasExited() {
        insert("work", "id, root_id, state, ended_at", "work_id", "run", "CANCELLED", NOW);
        insert("command", "root_id, kind, kept", "run", "act", true);
        var job = new Transcript.JobOnNode(NODE, "command_id");
        assertThat(transcript.findJobs("run", "work_id")).containsExactly(job);
        assertThat(transcript.findCancelledJobs("run")).containsExactly(job);
        assertThat(transcript.forRun("run").findNodesWithOpenJobs()).containsExactly(NODE);

        jdbc.sql("update command set outcome = 'exited'").update();
        assertThat(transcript.findRemovableJobs(NOW)).containsExactly(job);

        transcript.markRemoved("other", NODE);
        assertThat(transcript.findRemovableJobs("run")).containsExactly(job);
        transcript.markRemoved(List.of("command_id"));
        assertThat(transcript.findRemovableJobs("run")).isEmpty();
    }

    @Test
    void readsBackIrreversibleRequests() {
        insert("command", "root_id, kind, exit_code, sent_at", "run", "last_act", 0, at(1));
        transcript.forRun("run").recordPointOfNoReturn("n1");

        assertThat(transcript.forRun("run").acceptedPowerOffs("work_id")).containsExactly("node");
        assertThat(transcript.forRun("run").powerOffRequests()).isEqualTo(Map.of("node", at(1)));
        assertThat(transcript.forRun("run").pointOfNoReturn()).contains(new RunTranscript.PointOfNoReturn("n1", NOW));
    }

    @Test
    void readsBackSamplesDecisionsAndLists() {
        insert("work", "root_id", "run");
        Sample sample = new Sample(at(1), 2, 3, "volumes", "[]", "Two are left.");
        List<ListedObject> objects = List.of(new ListedObject("a", Json.treeOf(Map.of("b", "c")), NOW));
        transcript.forRun("run").recordSample("flush", sample);
        transcript.recordDecision("run", "", "page", "olga", "abort", "late", "{}");
        transcript.forRun("run").recordList("id", "left", List.of());
        transcript.forRun("run").recordList("id", "left", objects);

        assertThat(transcript.forRun("run").samples("flush")).containsExactly(sample);
        assertThat(transcript.forRun("run").lastDecisions(5))
                .containsExactly(new RecordedDecision(NOW, "page", "olga", "abort", "late"));
        assertThat(new ObjectLists(jdbc).findLatest("run", "left"))
                .contains(new ObjectLists.ObjectList("bean", objects));
        assertThat(new ObjectLists(jdbc).findInInstance("run", "instance_id", "left"))
                .map(ObjectLists.ObjectList::objects)
                .contains(objects);
    }
}

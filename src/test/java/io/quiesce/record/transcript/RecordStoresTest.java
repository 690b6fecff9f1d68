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
import io.quiesce.core.facts.DebtKind;
import io.quiesce.record.transcript.decisions.ForceToConfirm;
import io.quiesce.record.transcript.decisions.ForcefulDecision;
import io.quiesce.record.transcript.decisions.ListedObject;
import io.quiesce.record.transcript.decisions.ObjectLists;
import io.quiesce.record.transcript.decisions.RecordedDecision;
import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionTemplate;

class RecordStoresTest extends StoreFixture {

    private static final Target NODE = new Target("cluster", "node");

    @Test
    void aScriptIsMarkedAsUsedOnceAnHour() {
        ScriptTexts texts = new ScriptTexts(jdbc, new TransactionTemplate(transactions));
        Script script = new Script("a.sh", "", List.of("sh"), Map.of("a.sh", "true"));
        texts.keep(script, NOW);
        texts.keep(script, at(3601));
        texts.keep(script, at(7200));

        assertThat(new SqlClient(jdbc).sql("select used_at from script_text").list(Instant.class))
                .containsExactly(at(3601));
    }

    @Test
    void findsTheRequestForForceOfAnEarlierRelease() {
        insert("force_to_confirm", "root_id", "run");
        ForceToConfirm requests = new ForceToConfirm(jdbc);
        assertThat(requests.at("run", "task")).contains(new ForcefulDecision("person", "text"));

        requests.close("run", "task", Optional.empty());
        assertThat(requests.at("run", "task")).isEmpty();
    }

    @Test
    void storesAnAbort() {
        AbortedRuns runs = new AbortedRuns(jdbc);
        runs.keep("run", new RecordedAbort("olga", "late"));

        assertThat(runs.of("run")).contains(new RecordedAbort("olga", "late"));
    }

    @Test
    void storesBothFormsOfABugReport() {
        BugReports reports = new BugReports(jdbc, new TransactionTemplate(transactions), transcript, clock);
        BugReportText masked = new BugReportText("masked", "body", Map.of("path", "log"));
        reports.keep("run", at(-1), new BugReportText("plain", "", Map.of()), masked, number -> "note");

        assertThat(reports.of("run")).containsExactly(new BugReports.BugReportSummary(1, NOW, "plain"));
        assertThat(reports.find("run", 1, true)).contains(masked);
    }

    @Test
    void aWarningIsOpenUntilItIsCleared() {
        Cautions cautions = new Cautions(jdbc, transcript, clock);
        Caution warning = new Caution("east", "n1", "flush", Caution.Kind.WARNING, "Unflushed.", null);
        cautions.keep("run", warning);
        assertThat(cautions.open()).containsExactly(warning);
        assertThat(cautions.now()).containsExactly("run");
        assertThat(cautions.runsWithOpen("east", "flush")).containsExactly("run");

        cautions.clear("east", "n1", "flush", at(1));
        assertThat(cautions.of("run")).extracting(Caution::clearedAt).containsExactly(NOW);
    }

    @Test
    void storesWhatIsOutstanding() {
        Debts items = new Debts(jdbc, transcript);
        items.keep("run", DebtKind.UNFLUSHED, List.of("a", "b"));

        assertThat(items.findThings("run", DebtKind.UNFLUSHED)).containsExactly("a", "b");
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
        assertThat(seen.shutDown("cluster")).containsExactly("node");
        assertThat(seen.all()).containsExactly(new SeenNodes.LastSighting(NODE, NodePresence.DOWN, NOW));
    }

    @Test
    void storesARefusedTimer() {
        RefusedAttempts attempts = new RefusedAttempts(jdbc, transcript, transactions, clock, audit);
        attempts.keep(Optional.empty(), Starter.TIMER, "locked");

        assertThat(attempts.ofTimers())
                .containsExactly(new RefusedAttempts.RefusedAttempt(NOW, Starter.TIMER, "locked"));
        assertThat(attempts.latest(5)).isEqualTo(attempts.ofTimers());
    }

    @Test
    void aMemoIsChangedRenewedAndForgotten() {
        RunMemos memos = new RunMemos(jdbc, transactions, clock, transcript);
        memos.change(MemoKind.HEALTH, "run", "east", "a", text -> text + "b");
        memos.change(MemoKind.HEALTH, "run", "east", "a", text -> text + "c");
        new RunMemos(jdbc, transactions, clockAt(1), transcript).renew("run");

        assertThat(memos.of(MemoKind.HEALTH, "run")).contains("abc");
        assertThat(memos.clusters(MemoKind.HEALTH)).containsExactly("east");
        assertThat(memos.latest(MemoKind.HEALTH, "east", 5))
                .containsExactly(new RunMemos.DatedMemo("run", at(1), "abc"));

        memos.forget(MemoKind.HEALTH, "run");
        assertThat(memos.of(MemoKind.HEALTH, "run")).isEmpty();
    }

    @Test
    void readsBackAChange() {
        insert("command", "root_id, kind, outcome, exit_code", "run", "act", "exited", 3);
        SentCommands commands = new SentCommands(jdbc);

        var sent = new SentCommands.Sent(1, NOW, "node", "line", "exit code 3", "");
        assertThat(commands.acts("run", "step", List.of("node"), 5)).containsExactly(sent);
        assertThat(commands.ofLastWork("run", "step", List.of("node"), 5)).containsExactly(sent);
        assertThat(commands.hasChanged("run", List.of("node"))).isTrue();
        assertThat(transcript.actLines("run")).containsExactly(new Transcript.ActLine("step", "line"));
        assertThat(transcript.targets("run")).containsExactly(NODE);
        assertThat(transcript.lastRequest("run", "step", NOW)).contains(NOW);
        assertThat(transcript.lastRequest("run", "step", at(1))).isEmpty();
        assertThat(transcript.hasSent("run", NODE, Command.act("other", "line", Duration.ofSeconds(1))))
                .isFalse();
    }

    @Test
    void theJobOfACancelledStepIsRemovableOnceItHasExited() {
        insert("work", "id, root_id, state, ended_at", "work_id", "run", "CANCELLED", NOW);
        insert("command", "root_id, kind, kept", "run", "act", true);
        var job = new Transcript.ActOnNode(NODE, "command_id");
        assertThat(transcript.acts("run", "work_id")).containsExactly(job);
        assertThat(transcript.overtakenActs("run")).containsExactly(job);
        assertThat(transcript.nodesWithOpenActs("run")).containsExactly(NODE);

        jdbc.sql("update command set outcome = 'exited'").update();
        assertThat(transcript.forgettableActs(NOW)).containsExactly(job);

        transcript.markRemoved("other", NODE);
        assertThat(transcript.forgettableActs("run")).containsExactly(job);
        transcript.markRemoved(List.of("command_id"));
        assertThat(transcript.forgettableActs("run")).isEmpty();
    }

    @Test
    void readsBackIrreversibleRequests() {
        insert("command", "root_id, kind, exit_code, sent_at", "run", "last_act", 0, at(1));
        transcript.passesPointOfNoReturn("run", "n1");

        assertThat(transcript.acceptedPowerOffs("work_id")).containsExactly("node");
        assertThat(transcript.powerOffRequests("run")).isEqualTo(Map.of("node", at(1)));
        assertThat(transcript.pointOfNoReturn("run")).contains(new Transcript.PointOfNoReturn("n1", NOW));
    }

    @Test
    void readsBackSamplesDecisionsAndLists() {
        insert("work", "root_id", "run");
        Sample sample = new Sample(at(1), 2, 3, "volumes", "[]", "Two are left.");
        List<ListedObject> objects = List.of(new ListedObject("a", Json.treeOf(Map.of("b", "c")), NOW));
        transcript.recordSample("run", "flush", sample);
        transcript.recordDecision("run", "", "page", "olga", "abort", "late", "{}");
        transcript.recordList("id", "left", List.of());
        transcript.recordList("id", "left", objects);

        assertThat(transcript.samples("run", "flush")).containsExactly(sample);
        assertThat(transcript.lastDecisions("run", 5))
                .containsExactly(new RecordedDecision(NOW, "page", "olga", "abort", "late"));
        assertThat(new ObjectLists(jdbc).latest("run", "left")).contains(new ObjectLists.ObjectList("bean", objects));
        assertThat(new ObjectLists(jdbc).of("run", "instance_id", "left"))
                .map(ObjectLists.ObjectList::objects)
                .contains(objects);
    }
}

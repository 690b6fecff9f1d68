package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeEntriesTest extends StoreFixture {

    private static final Target NODE = new Target("east", "n1");
    private static final Origin FIRST = new Origin("run", "first", "Task_Patch", "olga");
    private static final Origin RETRY = new Origin("run", "retry", "Task_Patch", "olga");
    private static final Command PATCH = Command.change(FIRST.jobId("n1", "patch"), "upgrade", Duration.ofSeconds(30))
            .describedAs("Patch the host");

    private static final CommandResult RUNS = new TimedOut(Duration.ofSeconds(30), Output.EMPTY, Output.EMPTY, -1);
    private static final CommandResult CUT = new ConnectionLost("the connection was reset", Output.EMPTY, Output.EMPTY);
    private static final CommandResult DONE = new Exited(0, Output.of("one\ntwo\n"), Output.EMPTY);

    private final ScriptedCommandRunner hosts = new ScriptedCommandRunner();
    private final LiveOutput live = new LiveOutput(jdbc);

    /** The command as it last went to the node. */
    private Command sent = PATCH;

    private TranscribingRunner runner(Origin origin, CommandResult answer) {
        return transcript.runner(
                hosts.sendingThrough((target, command) -> {
                    sent = command;
                    return answer;
                }),
                origin,
                () -> true);
    }

    private void poll(CommandResult... answers) {
        List.of(answers).forEach(answer -> runner(FIRST, answer).run(NODE, PATCH));
    }

    private boolean print(String soFar) {
        return sent.job().listener().orElseThrow().printed(Output.of(soFar), Output.EMPTY);
    }

    private List<String> outcomes() {
        return TestRows.texts(
                jdbc, "select coalesce(outcome, 'running') from command where kind <> 'stop' order by no");
    }

    private List<String> causes() {
        return TestRows.texts(jdbc, "select cause from reattachment order by no");
    }

    private List<String> storedOutput() {
        return TestRows.texts(
                jdbc, "select o.text from command_output o join command c on c.no = o.command_no where c.kind = 'act'");
    }

    private List<String> counted() {
        return events.stream().map(event -> ((ChangeEnded) event).outcome()).toList();
    }

    private LiveOutput.Lines liveLines() {
        return live.find(
                        jdbc.sql("select max(no) from command")
                                .query(Long.class)
                                .single(),
                        "out")
                .orElseThrow();
    }

    @Test
    void aChangeThatIsPolledIsOneEntryOneAuditEventAndOneCount() {
        poll(RUNS, RUNS);
        assertThat(outcomes()).containsExactly("running");

        poll(DONE, DONE);

        assertThat(outcomes()).containsExactly("exited");
        assertThat(storedOutput()).containsExactly("one\ntwo\n");
        assertThat(TestRows.texts(jdbc, "select text from audit_event")).containsExactly("Patch the host");
        assertThat(counted()).containsExactly("exited");
        assertThat(causes()).isEmpty();
    }

    @Test
    void aPollMayStartTheChangeOnlyUntilTheNodeHasConfirmedIt() {
        poll(CUT, new TimedOut(Duration.ofSeconds(32), Output.EMPTY, Output.EMPTY, -1, "", true), RUNS);
        assertThat(sent.job().isLaunched()).isFalse();

        poll(CUT, RUNS);

        assertThat(sent.job().isLaunched()).isTrue();
    }

    @Test
    void aLostConnectionIsNotedOnceWhenTheNodeAnswersAgain() {
        poll(RUNS, CUT, new NotStarted(Reason.UNREACHABLE, "no route"), CUT, RUNS, DONE);

        assertThat(outcomes()).containsExactly("exited");
        assertThat(causes()).containsExactly("connection");
        assertThat(counted()).containsExactly("exited");
    }

    @Test
    void anEngineThatFindsAnUnansweredPollNotesItsReattachment() {
        transcript.recordSending(FIRST, NODE, PATCH, null, () -> true);

        poll(DONE);

        assertThat(outcomes()).containsExactly("exited");
        assertThat(causes()).containsExactly("engine");
    }

    @Test
    void aChangeTimesOutWhenItsStepStopsWaitingAndGoesOnWithARetry() {
        poll(RUNS);
        print("one\ntw");

        entries.closeOfStep("first");
        assertThat(outcomes()).containsExactly("timed out");
        assertThat(storedOutput()).containsExactly("one\n");
        assertThat(print("one\ntwo\n")).isFalse();

        runner(RETRY, RUNS).run(NODE, PATCH);
        assertThat(outcomes()).containsExactly("running");
        runner(RETRY, DONE).run(NODE, PATCH);

        assertThat(outcomes()).containsExactly("exited");
        assertThat(storedOutput()).containsExactly("one\ntwo\n");
        assertThat(causes()).containsExactly("retry");
        assertThat(counted()).containsExactly("timed out", "exited");
    }

    @Test
    void aChangeIsLostIfItsStepEndsWithoutTheConnection() {
        poll(RUNS, CUT);

        entries.closeOfStep("first");

        assertThat(outcomes()).containsExactly("connection lost");
        assertThat(transcript.forRun("run").findNodesWithOpenJobs()).containsExactly(NODE);
    }

    @Test
    void aPatchThatOutlivesItsRunIsStillRunningForGood() {
        ChangeEntries.Call late =
                transcript.recordSending(FIRST, NODE, PATCH, null, () -> true).orElseThrow();
        insert("open_change", "root_id, name", "run", PATCH.id());

        entries.closeOfRun("run");
        transcript.recordEnd(FIRST, NODE, PATCH, late, DONE);

        assertThat(outcomes()).containsExactly("still running");
        assertThat(counted()).isEmpty();
    }

    @Test
    void aStopCancelsOnlyTheChangesOfItsNode() {
        poll(RUNS);
        runner(FIRST, RUNS).run(new Target("east", "n2"), PATCH.withId("other"));

        runner(RETRY, DONE).stop(NODE, Origin.runPrefix("run"));

        assertThat(TestRows.texts(jdbc, "select node from command where cancelled"))
                .containsExactly("n1");
        assertThat(outcomes()).containsExactly("timed out", "running");
        assertThat(counted()).isEmpty();
    }

    @Test
    void aChangeThatWasForgottenOrNeverSentBeginsANewEntry() {
        poll(new NotStarted(Reason.REFUSED, "closed"), DONE);
        runner(FIRST, DONE).forget(NODE, "patch");

        poll(DONE);

        assertThat(sent.job().isLaunched()).isFalse();
        assertThat(outcomes()).containsExactly("not started", "exited", "exited");
    }

    @Test
    void aLongChangeThatFailsLaterKeepsItsEntry() {
        Command join = Command.longChange("join", "hastart", Duration.ofSeconds(5));
        for (int code : new int[] {0, 0, 3}) {
            runner(FIRST, new Exited(code, Output.EMPTY, Output.EMPTY)).run(NODE, join);
        }

        assertThat(jdbc.sql("select exit_code from command")
                        .query(Integer.class)
                        .list())
                .containsExactly(3);
    }

    @Test
    void eachLineIsStoredOnceWhoeverReadsIt() {
        poll(RUNS);

        List.of("one\nt", "one\ntwo\nthree\n", "one\n", "one\ntwo\nthree\nfour\n")
                .forEach(this::print);

        assertThat(liveLines()).isEqualTo(new LiveOutput.Lines(0, "one\ntwo\nthree\nfour\n", 19));
    }

    @Test
    void aSecretIsMaskedWhereverAReadEnds() {
        SecretMask.KNOWN.add("zq8-Live-Secret-77xk");
        String whole = "key zq8-Live-Secret-77xk is set\nwrapped zq8-Live-\nSecret-77xk\ndone\n";
        poll(RUNS);

        IntStream.rangeClosed(1, whole.length()).forEach(end -> print(whole.substring(0, end)));

        assertThat(liveLines().text()).isEqualTo("key [masked] is set\nwrapped [masked]\n[masked]\ndone\n");
    }

    @Test
    void onlyTheLatestLinesOfALongOutputAreKeptWhileItRuns() {
        poll(RUNS);
        for (int lines = 2000; lines <= 60_000; lines += 2000) {
            print(IntStream.range(0, lines).mapToObj("line %05d\n"::formatted).collect(Collectors.joining()));
        }

        LiveOutput.Lines kept = liveLines();
        assertThat(kept.text())
                .startsWith("line %05d\n".formatted(kept.firstLine()))
                .endsWith("line 59999\n")
                .hasSizeBetween(60_000, 100_000);
    }

    @Test
    void aFloodKeepsOneRowAndItsEnd() {
        poll(RUNS);
        print("one\n");
        for (String end : List.of("y\ny\n", "y\nlast\n")) {
            sent.job().listener().orElseThrow().printed(new Output("", 9_000_000, "", true, end), Output.EMPTY);
        }
        assertThat(liveLines()).isEqualTo(new LiveOutput.Lines(LiveOutput.UNCOUNTED, "y\nlast\n", 9_000_000));

        poll(new Exited(1, new Output("one\n", 9_000_006, "", true, "last\nerror\n"), Output.EMPTY));

        assertThat(storedOutput())
                .containsExactly("one\n\n… cut here: at least 9000006 bytes were printed\nlast\nerror\n");
        assertThat(TestRows.texts(jdbc, "select text from live_output")).isEmpty();
    }
}

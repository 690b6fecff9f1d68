package io.quiesce.steps.drawn;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.steps.support.StepFailureReason.CHECK_BEFORE_FAILED;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.step.Failure;
import io.quiesce.steps.drawn.CommandTurns.Round;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandRetriesTest {

    private static final TimedOut RUNNING = new TimedOut(Duration.ofSeconds(5), Output.EMPTY, Output.EMPTY, -1);
    private static final ConnectionLost CUT = new ConnectionLost("cut", Output.EMPTY, Output.EMPTY);
    private static final ConnectionLost KILLED = new ConnectionLost("killed", Output.EMPTY, Output.EMPTY, true);
    private static final NotStarted SILENT = new NotStarted(Reason.UNREACHABLE, "no route");
    private static final Exited DONE = new Exited(0, Output.of("7"), Output.EMPTY);
    private static final Exited FAILED = new Exited(1, Output.EMPTY, Output.EMPTY);

    private final CommandsInMemory commands = new CommandsInMemory();
    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();
    private final Map<String, String> inputs = new HashMap<>(Map.of("nodes", "all", "command", "go", "acts", "yes"));
    private int visits;
    private boolean losesChanges;

    @BeforeEach
    void succeedUnlessToldOtherwise() {
        nodes.when(".*").answers(DONE);
    }

    /** One visit of the task, in which each round takes longer than the timeout. */
    private Round visit() {
        String work = "work " + ++visits;
        CommandRunner runner = commands.runner(losesChanges ? brokenConnection() : nodes, work);
        int hours = 0;
        Round round;
        do {
            round = commands.next(work, inputs, runner, Duration.ofHours(++hours));
        } while (round.again().isPresent());
        commands.runner(nodes, work).forgetJobs();
        return round;
    }

    /** The connection breaks before a change reaches its node. */
    private CommandRunner brokenConnection() {
        ScriptedCommandRunner broken = new ScriptedCommandRunner();
        broken.when(".*").by((target, command) -> command.kind().isChange() ? CUT : nodes.run(target, command));
        return broken;
    }

    private Failure failedVisit() {
        return visit().failure().orElseThrow();
    }

    private Round answerAndVisit(String choice) {
        commands.answer(failedVisit(), choice);
        return visit();
    }

    /** A node starts one copy for each id. */
    private List<Long> copies() {
        return List.of("n1", "n2", "n3").stream()
                .map(node -> nodes.asked().stream()
                        .filter(asked -> asked.target().node().equals(node)
                                && asked.line().equals("go"))
                        .map(asked -> asked.command().id())
                        .distinct()
                        .count())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "1", "2"})
    void aRetryLeavesFinishedNodesAloneAndKeepsTheirAnswers(String atOnce) {
        inputs.putAll(Map.of("atOnce", atOnce, "keepAs", "count"));
        nodes.when("n2", "go").answers(FAILED, DONE);

        Round retry = answerAndVisit("retry");

        assertThat(retry.answers()).isEqualTo(Map.of("n1", List.of("7"), "n2", List.of("7"), "n3", List.of("7")));
        assertThat(copies()).containsExactly(1L, 2L, 1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "wait"})
    void aCopyThatStillRunsIsWaitedForHoweverOftenPeopleAreAsked(String choice) {
        nodes.when("n2", "go").answers(RUNNING, RUNNING, DONE);

        Failure again = answerAndVisit(choice).failure().orElseThrow();
        commands.answer(again, choice);

        assertThat(again.unclear()).containsExactly("n2");
        assertThat(visit().failure()).isEmpty();
        assertThat(copies()).containsExactly(1L, 1L, 1L);
    }

    @Test
    void aNodeKeepsTheJobDirectoryUntilTheResultIsCollected() {
        nodes.when("n2", "go").answers(RUNNING, DONE);

        failedVisit();
        assertThat(nodes.forgotten()).extracting(job -> job.target().node()).containsExactlyInAnyOrder("n1", "n3");

        visit();
        assertThat(nodes.forgotten()).extracting(job -> job.target().node()).contains("n2");
    }

    @Test
    void aCopyBehindACutConnectionIsLookedAtFirst() {
        nodes.when("n1", "go").answers(CUT, SILENT, DONE);

        assertThat(answerAndVisit("retry").failure()).isPresent();
        assertThat(visit().failure()).isEmpty();
        assertThat(copies()).containsExactly(1L, 1L, 1L);
    }

    @Test
    void aRetrySendsAgainOnceTheEarlierCopyHasFailedOrDied() {
        nodes.when("n1", "go").answers(RUNNING, FAILED, DONE).when("n2", "go").answers(CUT, KILLED, DONE);

        assertThat(answerAndVisit("retry").failure()).isEmpty();
        assertThat(copies()).containsExactly(2L, 2L, 1L);
    }

    @Test
    void waitingSendsNothingAgain() {
        nodes.when("n1", "go").answers(RUNNING, FAILED, DONE).when("n2", "go").answers(FAILED, DONE);

        Failure again = answerAndVisit("wait").failure().orElseThrow();

        assertThat(again.objects()).containsExactly("n1", "n2");
        assertThat(copies()).containsExactly(1L, 1L, 1L);
    }

    @Test
    void aChangeForAnyOneNodeStaysWithTheNodeWhereItRuns() {
        inputs.put("atOnce", "any");
        nodes.when("n1", "go").answers(SILENT, DONE).when("n2", "go").answers(RUNNING, DONE);

        assertThat(answerAndVisit("retry").answers()).containsOnlyKeys("n2");
        assertThat(nodes.lines("n1")).hasSize(1);
    }

    @Test
    void theCheckBeforeGuardsANewCopyButNotTheWaitForAnOldOne() {
        inputs.putAll(Map.of("nodes", "n1", "before", "may"));
        nodes.when("may").answers(DONE, FAILED).when("go").answers(RUNNING, RUNNING, FAILED, DONE);

        assertThatFailure(answerAndVisit("retry").failure().orElseThrow()).hasReason(TIMED_OUT);
        assertThatFailure(failedVisit()).hasReason(CHECK_BEFORE_FAILED).mentions("'may'");
        assertThat(copies()).containsExactly(1L, 0L, 0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "skip"})
    void aChangeThatNeverReachedItsNodeIsNotStartedWithoutItsCheck(String choice) {
        inputs.putAll(Map.of("nodes", "n1", "before", "may"));
        nodes.when("may").answers(DONE, FAILED, DONE);
        losesChanges = true;
        commands.answer(failedVisit(), choice);
        losesChanges = false;

        assertThatFailure(failedVisit()).hasReason(CHECK_BEFORE_FAILED);
        assertThat(copies()).containsExactly(0L, 0L, 0L);

        assertThat(visit().failure()).isEmpty();
        assertThat(copies()).containsExactly(1L, 0L, 0L);
    }

    @Test
    void aRetrySendsAgainOnlyWhereTheCheckAfterStillSaysNo() {
        inputs.put("after", "is-up");
        nodes.when("n1", "is-up").answers(FAILED, DONE).when("n2", "is-up").answers(FAILED, FAILED, DONE);

        assertThat(answerAndVisit("retry").failure()).isEmpty();
        assertThat(copies()).containsExactly(1L, 2L, 1L);
    }

    @Test
    void aLoopSendsAgainAfterASuccess() {
        nodes.when("n2", "go").answers(RUNNING, DONE);

        answerAndVisit("retry");
        visit();

        assertThat(copies()).containsExactly(2L, 2L, 2L);
    }

    @Test
    void aLoopSendsAgainAfterASkipButNotBesideARunningCopy() {
        nodes.when("n2", "go").answers(RUNNING, RUNNING, DONE);

        Failure again = answerAndVisit("skip").failure().orElseThrow();
        assertThat(copies()).containsExactly(2L, 1L, 2L);

        commands.answer(again, "skip");
        assertThat(visit().failure()).isEmpty();
        assertThat(copies()).containsExactly(3L, 2L, 3L);
    }

    @Test
    void theSuccessOfASkippedCopyDoesNotCountForACommandWithOtherValues() {
        inputs.putAll(Map.of("nodes", "n1", "command", "dump {{database}}"));
        nodes.when("dump .?orders.?").answers(RUNNING, RUNNING, DONE);
        commands.placeholders.put("database", List.of("orders"));
        commands.answer(failedVisit(), "skip");
        commands.placeholders.put("database", List.of("ledger"));

        assertThat(answerAndVisit("retry").failure()).isEmpty();

        assertThat(nodes.lines("n1"))
                .filteredOn(line -> line.contains("ledger"))
                .hasSize(1);
    }

    @Test
    void aReadOnlyCommandIsAskedAfreshEverywhere() {
        inputs.put("acts", "no");
        nodes.when("n2", "go").answers(FAILED, DONE);

        answerAndVisit("retry");

        assertThat(copies()).containsExactly(2L, 2L, 2L);
    }
}

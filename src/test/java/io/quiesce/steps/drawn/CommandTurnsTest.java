package io.quiesce.steps.drawn;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.steps.support.StepFailureReason.CHECK_AFTER_FAILED;
import static io.quiesce.steps.support.StepFailureReason.CHECK_BEFORE_FAILED;
import static io.quiesce.steps.support.StepFailureReason.CONNECTION_LOST;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_EXIT_CODE;
import static io.quiesce.steps.support.StepFailureReason.UNREADABLE_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.step.Failure;
import io.quiesce.steps.drawn.CommandTurns.Round;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandTurnsTest {

    private static final ConnectionLost LOST = new ConnectionLost("cut", Output.EMPTY, Output.EMPTY);
    private static final NotStarted SILENT = new NotStarted(Reason.UNREACHABLE, "no route");
    private static final Exited DONE = new Exited(0, Output.EMPTY, Output.EMPTY);
    private static final Exited NO = new Exited(1, Output.EMPTY, Output.EMPTY);
    private static final Exited NOT_HERE = new Exited(69, Output.EMPTY, Output.EMPTY);
    private static final String SCRIPT = "scripts/go.sh";

    private final CommandsInMemory commands = new CommandsInMemory();
    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();
    private String work = "work";

    /** The inputs are name-value pairs that add to the defaults {@code nodes=all} and {@code command=go}. */
    private Round next(Duration waited, String... inputs) {
        Map<String, String> all = new HashMap<>(Map.of("nodes", "all", "command", "go"));
        for (int i = 0; i < inputs.length; i += 2) {
            all.put(inputs[i], inputs[i + 1]);
        }
        return commands.next(work, all, nodes, waited);
    }

    private Round next(String... inputs) {
        return next(Duration.ZERO, inputs);
    }

    private Round last(String... inputs) {
        Round round = next(inputs);
        while (round.again().isPresent()) {
            assertThat(round.again()).as("nothing is waited for").contains(Duration.ZERO);
            round = next(inputs);
        }
        return round;
    }

    private static String skipping(Round round) {
        return round.failure().map(Failure::whatSkipMeans).orElse("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void aScriptThatDeclinesPassesToTheNextNodeWhichIsAskedFirstFromThenOn(String acts) {
        commands.scripts.put(SCRIPT, "true");
        nodes.when(SCRIPT).prints("").when("n1", SCRIPT).answers(NOT_HERE);

        assertThat(last("command", SCRIPT, "acts", acts, "atOnce", "any").answers())
                .containsOnlyKeys("n2");
        work = "later";
        assertThat(last("command", SCRIPT, "atOnce", "any").answers()).containsOnlyKeys("n2");

        assertThat(nodes.asked()).extracting(asked -> asked.target().node()).containsExactly("n1", "n2", "n2");
    }

    @Test
    void aChangeThatDeclinesAfterItsConnectionBrokePassesOnToo() {
        commands.scripts.put(SCRIPT, "true");
        nodes.when(SCRIPT).prints("").when("n1", SCRIPT).answers(LOST, NOT_HERE);
        String[] inputs = {"command", SCRIPT, "acts", "yes", "atOnce", "any"};

        next(inputs);
        assertThat(nodes.lines("n2")).isEmpty();

        assertThat(last(inputs).answers()).containsOnlyKeys("n2");
    }

    @Test
    void aScriptThatDeclinesEverywhereFails() {
        commands.scripts.put(SCRIPT, "true");
        nodes.when(SCRIPT).answers(NOT_HERE);

        assertThat(last("command", SCRIPT, "acts", "yes", "atOnce", "any").failure())
                .hasValueSatisfying(failure -> assertThat(failure.objects()).contains("n1", "n2"));
    }

    @Test
    void thePlainCommandOfAReleasedDiagramCannotDecline() {
        nodes.when(SCRIPT).answers(NOT_HERE);

        assertThat(last("command", SCRIPT, "acts", "yes", "atOnce", "any").failure())
                .isPresent();
        assertThat(nodes.asked())
                .singleElement()
                .satisfies(asked -> assertThat(asked.command().script()).isEmpty());
    }

    @Test
    void aCheckThatDeclinesIsAskedOfTheNextNode() {
        commands.scripts.put(SCRIPT, "true");
        nodes.when("go").prints("").when(SCRIPT).prints("").when("n1", SCRIPT).answers(NOT_HERE);

        assertThat(last("nodes", "n1", "acts", "yes", "before", SCRIPT, "askOn", "all")
                        .failure())
                .isEmpty();
        assertThat(nodes.lines("n1")).containsExactly(SCRIPT, "go");
    }

    @Test
    void anActThatMayHaveBegunOnANodeIsNeverSentToAnotherOne() {
        nodes.when("go").prints("").when("n1", "go").answers(LOST, SILENT, SILENT, DONE);
        String[] promote = {"acts", "yes", "atOnce", "any"};

        next(promote);
        next(promote);
        next(promote);
        Round last = next(promote);

        assertThat(last).isEqualTo(new Round(Optional.empty(), Optional.empty(), Map.of("n1", List.of())));
        assertThat(nodes.lines("n2")).isEmpty();
    }

    /** Two calls of one phase share its task, and a gateway may lead to both at the same moment. */
    @Test
    void eachCallKeepsItsOwnProgress() {
        nodes.when("go").prints("");

        next("acts", "yes", "atOnce", "any");
        work = "that of the other call";
        next("acts", "yes", "atOnce", "any", "nodes", "n2");

        assertThat(nodes.lines("n2")).containsExactly("go");
    }

    @Test
    void anActThatBeganNowhereGoesToTheNextNode() {
        nodes.when("go").prints("").when("n1", "go").answers(SILENT);

        assertThat(next("acts", "yes", "atOnce", "any").answers()).containsOnlyKeys("n2");
        assertThat(nodes.lines("n3")).isEmpty();
    }

    @Test
    void theBeforeCheckIsNotRepeatedOnceAnActMayHaveBegun() {
        nodes.when("may").prints("").when("go").answers(LOST, SILENT, DONE);
        String[] stop = {"nodes", "n1", "acts", "yes", "before", "may"};

        next(stop);
        next(stop);
        next(stop);

        assertThat(nodes.lines()).containsExactly("may", "go", "go", "go");
    }

    @Test
    void anEngineThatIsKilledWhileItSendsAnActKnowsThatItMayHaveBegun() {
        nodes.when("may").prints("").when("go").by((target, command) -> {
            throw new IllegalStateException("killed");
        });
        String[] stop = {"nodes", "n1", "acts", "yes", "before", "may"};
        assertThatThrownBy(() -> next(stop)).hasMessage("killed");
        nodes.when("may").exits(1, "", "it is down").when("go").prints("");

        assertThat(next(stop).failure()).isEmpty();
    }

    /** Otherwise the check would refuse a node that is already going down, and the run would not await the change. */
    @Test
    void anActThatMayHaveBegunIsFollowedWhileAnotherNodeIsLeftAlone() {
        nodes.when("go").prints("");
        nodes.when("n1", "go").answers(LOST, DONE);
        nodes.when("n2", "go").answers(SILENT);
        nodes.when("may 'n1'|may 'n3'").answers(DONE, DONE, NO);
        nodes.when("may 'n2'").answers(DONE, NO);
        String[] stop = {"acts", "yes", "before", "may {{each}}", "onFailure", "note"};

        next(stop);
        next(stop);
        next(stop);

        assertThat(nodes.lines("n1")).containsExactly("may 'n1'", "go", "go");
    }

    @Test
    void paceAnyUsesTheFirstNodeThatPassesTheCheck() {
        nodes.when("go").prints("").when("may .*").prints("").when("may 'n1'").answers(NO);

        assertThat(next("acts", "yes", "atOnce", "any", "before", "may {{each}}")
                        .answers())
                .containsOnlyKeys("n2");
        assertThat(nodes.lines("n3")).doesNotContain("go");
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "1"})
    void aSentActOnASilentNodeIsReportedAsConnectionLost(String atOnce) {
        nodes.when("go").answers(LOST, SILENT);
        String[] stop = {"nodes", "n1", "acts", "yes", "atOnce", atOnce};

        next(stop);
        Round last = next(Duration.ofHours(1), stop);

        assertThatFailure(last.failure().orElseThrow())
                .hasReason(CONNECTION_LOST)
                .isOn("n1")
                .mentions("no route");
    }

    @Test
    void aNodeThatDoesNotAnswerACheckIsAskedAgainWithinTheTime() {
        nodes.when("go").prints("").when("may").answers(SILENT, SILENT, DONE);
        String[] stop = {"nodes", "n1", "acts", "yes", "before", "may"};

        assertThat(next(stop).again()).isPresent();
        assertThatFailure(next(Duration.ofHours(1), stop).failure().orElseThrow())
                .hasReason(CHECK_BEFORE_FAILED)
                .mentions("'may'", "no route");
        assertThat(next(stop).answers()).containsOnlyKeys("n1");
    }

    @Test
    void paceAnyTriesNoFurtherNodeAfterAFailingExitCode() {
        nodes.when("go").prints("");
        nodes.when("n1", "go").answers(SILENT);
        nodes.when("n2", "go").exits(16, "", "unsafe to stop");

        Round round = next("atOnce", "any");

        assertThatFailure(round.failure().orElseThrow())
                .hasReason(UNEXPECTED_EXIT_CODE)
                .isOn("n2")
                .mentions("16", "unsafe to stop");
        assertThat(nodes.lines("n3")).isEmpty();
    }

    /** The codes of timeout(1), of a program that cannot be run, of a missing one, and of a killed one. */
    @ParameterizedTest
    @ValueSource(ints = {124, 126, 127, 137})
    void anotherNodeIsAskedWhereAProgramDidNotAnswer(int code) {
        nodes.when("go|may").prints("").when("n1", "go|may").exits(code, "", "");

        assertThat(next("atOnce", "any").answers()).containsOnlyKeys("n2");
        assertThat(next("nodes", "n2", "before", "may", "askOn", "all").failure())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "1"})
    void aNodeThatFailsGivesNoAnswerWhereThatIsOnlyNoted(String atOnce) {
        nodes.when("go").prints("7").when("n1", "go").exits(1, "", "");

        Round round = last("atOnce", atOnce, "onFailure", "note", "keepAs", "osds");

        assertThat(round.failure()).isEmpty();
        assertThat(round.answers()).isEqualTo(Map.of("n2", List.of("7"), "n3", List.of("7")));
        assertThat(Collections.frequency(nodes.lines(), "go")).isEqualTo(3);
    }

    @Test
    void anOutputThatNobodyWantsMayBeOfAnyLength() {
        nodes.when("go").answers(new Exited(0, new Output("x".repeat(5000), 2_000_000, ""), Output.EMPTY));

        assertThat(last("atOnce", "1").failure()).isEmpty();
        work = "another";
        assertThat(next("answer", "code", "keepAs", "code").answers()).containsEntry("n1", List.of("0"));
        assertThatFailure(next("keepAs", "all").failure().orElseThrow())
                .hasReason(UNREADABLE_ANSWER)
                .mentions("2000000");
    }

    @Test
    void anAnswerIsNoLongerThanWhatAGatewayCanRead() {
        nodes.when("go").prints("x".repeat(4001));

        assertThatFailure(next("keepAs", "all").failure().orElseThrow())
                .hasReason(UNREADABLE_ANSWER)
                .mentions("4001", "4000");
    }

    @Test
    void theSkipWarningMentionsNodesThatHadNoTurn() {
        nodes.when("go").answers(NO);

        assertThat(skipping(next("atOnce", "2"))).endsWith("It was not sent to the remaining nodes.");
        assertThat(skipping(next("atOnce", "3"))).isEqualTo(ParsedCommand.SKIPPING);
        assertThat(skipping(next("atOnce", "any"))).isEqualTo(ParsedCommand.SKIPPING);
    }

    @Test
    void leavesANodeAloneThatACheckForbids() {
        nodes.when("go").prints("").when("may .*").prints("").when("may 'n2'").exits(16, "", "2 groups would stop");

        Round round = last("acts", "yes", "atOnce", "1", "before", "may {{each}}");

        assertThatFailure(round.failure().orElseThrow())
                .hasReason(CHECK_BEFORE_FAILED)
                .isOn("n2")
                .mentions("16", "2 groups would stop");
        assertThat(nodes.lines()).containsExactly("may 'n1'", "go", "may 'n2'");
    }

    @Test
    void tellsAFailedCheckFromAnAnswerThatCannotBeRead() {
        nodes.when("go").prints("").when("no").exits(1, "", "");

        assertThatFailure(next(Duration.ofHours(1), "after", "no").failure().orElseThrow())
                .hasReason(CHECK_AFTER_FAILED);
        assertThatFailure(next("answer", "/a", "keepAs", "a").failure().orElseThrow())
                .hasReason(UNREADABLE_ANSWER);
    }

    @Test
    void saysThatNothingWasSentOnlyIfNothingWas() {
        nodes.when("go").prints("").when("no").exits(1, "", "");

        assertThat(skipping(next("before", "no"))).startsWith("The command was not sent to these nodes");
        assertThat(skipping(next(Duration.ofHours(1), "after", "no"))).isEqualTo(ParsedCommand.SKIPPING);
        assertThat(skipping(next("answer", "/a", "keepAs", "a"))).isEqualTo(ParsedCommand.SKIPPING);
    }
}

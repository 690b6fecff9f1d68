package io.quiesce.steps.drawn;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static io.quiesce.steps.planning.PlanFixtures.whole;
import static io.quiesce.steps.support.StepFailureReason.INVALID_INPUT;
import static io.quiesce.steps.support.StepFailureReason.NOT_SENT;
import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.SshAccess;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureAssert;
import io.quiesce.run.step.InputCheck;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.steps.planning.PlanFixtures;
import io.quiesce.steps.support.CommandPace;
import io.quiesce.steps.support.RunScope;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;

class ParsedCommandTest {

    private static final Cluster OVS = new Cluster(
            "ovs",
            OpenVStorage.STACK,
            List.of(
                    node("ovs-m1", OpenVStorage.MASTER),
                    node("ovs-m2", OpenVStorage.MASTER),
                    node("ovs-e1", OpenVStorage.EXTRA)),
            List.of());
    private static final Target M1 = new Target("ovs", "ovs-m1");
    private static final Target M2 = new Target("ovs", "ovs-m2");
    private static final Duration NOTHING = Duration.ZERO;
    private static final CommandPace TOGETHER = new CommandPace("all", Optional.empty(), Optional.empty(), List.of());

    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();
    private Map<String, List<String>> values = Map.of();

    // ---- inputs

    @Test
    void isByDefaultAReadOfAMinuteThatMustExitWithZero() {
        assertThat(order(Map.of()))
                .isEqualTo(new ParsedCommand(
                        List.of(M1, M2),
                        "sync-state --brief",
                        Map.of(),
                        Map.of(),
                        Duration.ofMinutes(1),
                        false,
                        TOGETHER,
                        new ExpectedResult(Set.of(0), true, new AnswerFormat("text"), Optional.empty())));
    }

    @Test
    void takesWhatTheDiagramSays() {
        assertThat(order(Map.of(
                        "nodes", "ovs-m2", "within", "PT2H", "exitCodes", "0, 3", "onFailure", "note", "acts", "yes")))
                .isEqualTo(new ParsedCommand(
                        List.of(M2),
                        "sync-state --brief",
                        Map.of(),
                        Map.of(),
                        Duration.ofHours(2),
                        true,
                        TOGETHER,
                        new ExpectedResult(Set.of(0, 3), false, new AnswerFormat("text"), Optional.empty())));
    }

    @Test
    void fillsValuesInForEachNode() {
        values = Map.of("pools", List.of("a b", "c"));

        assertThat(order(Map.of("command", "mark {{each}} {{pools}}"))
                        .command(M2, NOTHING)
                        .line())
                .isEqualTo("mark 'ovs-m2' 'a b' 'c'");
    }

    @Test
    void refusesAPlaceholderWithoutAValue() {
        values = Map.of("pools", List.of("a"));

        refusal(Map.of("command", "mark {{pool}}")).hasReason(INVALID_INPUT).mentions("mark {{pool}}", "'pool'");
    }

    @Test
    void refusesAnEmptyOrMissingNodeSelector() {
        refusal(Map.of("nodes", "")).hasReason(NO_NODE_SELECTED);
        assertThatRefusal(() -> read(Map.of("command", "true"), whole(OVS))).hasReason(NO_NODE_SELECTED);
    }

    @Test
    void nodeIsTheOneThatTheRunIsAbout() {
        assertThat(order(Map.of("nodes", "node")).targets()).containsExactly(new Target("ovs", "ovs-e1"));
        assertThatRefusal(() -> read(Map.of("command", "true", "nodes", "node"), whole(OVS)))
                .hasReason(NO_NODE_SELECTED)
                .mentions("'ovs'");
    }

    @Test
    void refusesANodeThatIsNotOfTheClusterThatTheRunHolds() {
        refusal(Map.of("nodes", "vx1")).hasReason(NO_NODE_SELECTED).mentions("vx1", "ovs-e1, ovs-m1, ovs-m2");
    }

    @Test
    void refusesALineThatIsNoneOrTooLongOrTwo() {
        refusal(Map.of("command", " ")).hasReason(INVALID_INPUT);
        refusal(Map.of("command", "a\nb")).hasReason(INVALID_INPUT).mentions("a\nb");
        refusal(Map.of("command", "x".repeat(3901))).hasReason(INVALID_INPUT).mentions("3901", "3900");
        assertThat(order(Map.of("command", "x".repeat(3900))).line()).hasSize(3900);
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo ${HOME}", "echo #{x}"})
    void refusesWhatTheEngineWouldReplace(String line) {
        refusal(Map.of("command", line)).hasReason(INVALID_INPUT).mentions(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo $HOME", "echo $((1+1))", "awk '{ print $1 }' # {}"})
    void leavesOtherDollarsToTheShell(String line) {
        assertThat(order(Map.of("command", line)).line()).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource({"no,PT10M1S", "no,PT0S", "no,soon", "yes,P8D", "yes,-PT1M"})
    void refusesATimeOutOfBounds(String acts, String within) {
        refusal(Map.of("acts", acts, "within", within)).hasReason(INVALID_INPUT).mentions("'within'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "zero", "0;1", "-1", "256", "0,"})
    void refusesWhatIsNoListOfExitCodes(String codes) {
        refusal(Map.of("exitCodes", codes)).hasReason(INVALID_INPUT).mentions("'exitCodes'");
    }

    @Test
    void refusesAChoiceThatThereIsNot() {
        refusal(Map.of("acts", "maybe")).hasReason(INVALID_INPUT).mentions("'acts'", "maybe");
        refusal(Map.of("onFailure", "ignore")).hasReason(INVALID_INPUT).mentions("'onFailure'", "ignore");
    }

    // ---- commands

    @Test
    void aReadIsAttachedAndMayTakeWhatIsLeftOfItsTime() {
        Command command = order(Map.of("within", "PT3M")).command(M1, Duration.ofMinutes(1));

        assertThat(command).isEqualTo(Command.readOnly("run-command", "sync-state --brief", Duration.ofMinutes(2)));
    }

    @Test
    void aChangeWhoseOutputIsKeptRunsInTheCLocale() {
        assertThat(order(Map.of("acts", "yes", "keepAs", "state"))
                        .command(M1, NOTHING)
                        .hostLocale())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"command", "before", "after"})
    void aValueFromAFormOrAHostIsNeverRunAsCode(String input) {
        values = Map.of("reason", List.of("Rack move; systemctl stop ledger"));

        refusal(Map.of(input, "sh -c 'echo '{{reason}}"))
                .hasReason(INVALID_INPUT)
                .mentions("'{{reason}}'");
    }

    @Test
    void aChangeIsDetachedAndPolledUnderOneId() {
        ParsedCommand order = order(Map.of("acts", "yes", "within", "PT90S"));

        assertThat(order.command(M1, NOTHING))
                .isEqualTo(Command.change("run-command", "sync-state --brief", Duration.ofMinutes(1))
                        .polled()
                        .inHostLocale());
        assertThat(order.command(M1, Duration.ofMinutes(1)))
                .isEqualTo(Command.change("run-command", "sync-state --brief", Duration.ofSeconds(30))
                        .polled()
                        .inHostLocale());
    }

    @Test
    void anActPastItsTimeLimitIsStillPolled() {
        ParsedCommand order = order(Map.of("acts", "yes", "within", "PT1M"));

        assertThat(order.command(M1, Duration.ofHours(1)).deadline()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void anActThatIsAskedAfterIsStartedOnce() {
        ParsedCommand order = order(Map.of("acts", "yes"));
        nodes.when(".*").prints("done\n");

        send(order);
        send(order);

        assertThat(nodes.lines("ovs-m1")).containsExactly("sync-state --brief");
        assertThat(nodes.lines("ovs-m2")).containsExactly("sync-state --brief");
        assertThat(nodes.lines("ovs-e1")).isEmpty();
    }

    @Test
    void pausesAreHalfOfTheTimeWaitedSoFar() {
        assertThat(ParsedCommand.pause(NOTHING)).isEqualTo(Duration.ofSeconds(5));
        assertThat(ParsedCommand.pause(Duration.ofSeconds(30))).isEqualTo(Duration.ofSeconds(15));
        assertThat(ParsedCommand.pause(Duration.ofHours(2))).isEqualTo(Duration.ofSeconds(30));
    }

    // ---- results

    @Test
    void allIsWellIfEveryNodeEndsWithOneOfTheCodes() {
        nodes.when("ovs-m1", ".*").prints("ok\n").when("ovs-m2", ".*").exits(3, "", "not there");
        ParsedCommand order = order(Map.of("exitCodes", "0,3"));

        assertThat(order.problems(send(order))).isEmpty();
    }

    @Test
    void aFailureNamesNodeAndCommandAndShowsTheOutput() {
        nodes.when("ovs-m1", ".*").prints("ok\n").when("ovs-m2", ".*").exits(3, "half\n", "not running\n");
        ParsedCommand order = order(Map.of());

        Failure failure = order.failure(send(order));

        assertThat(failure)
                .isEqualTo(new Failure(
                        "Run command on nodes",
                        "ovs-m2",
                        "sync-state --brief",
                        "ovs-m2:\nhalf\nnot running",
                        "ovs-m2: exit code 3: not running.",
                        "The next steps run, although this one may not have taken effect on these nodes.",
                        List.of("ovs-m2"),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "step.unexpected-exit-code"));
    }

    @Test
    void theOutputOfOneNodeLeavesRoomForThatOfTheOthers() {
        nodes.when("ovs-m1", ".*").exits(1, "x".repeat(5000), "");
        nodes.when("ovs-m2", ".*").exits(1, "here", "");
        ParsedCommand order = order(Map.of());

        assertThat(order.failure(send(order)).output())
                .hasSizeLessThan(3000)
                .startsWith("ovs-m1:\nxxx")
                .endsWith("…\novs-m2:\nhere");
    }

    @Test
    void aCodeThatIsNotExpectedIsFinal() {
        nodes.when(".*").exits(1, "", "");
        ParsedCommand order = order(Map.of());

        assertThat(order.needsAnotherRound(send(order), NOTHING)).isFalse();
    }

    @Test
    void aNodeThatDoesNotAnswerIsTriedAgainWhileThereIsTime() {
        nodes.when("ovs-m1", ".*").isNotStarted(Reason.UNREACHABLE);
        nodes.when("ovs-m2", ".*").prints("");
        ParsedCommand order = order(Map.of());

        assertThat(order.needsAnotherRound(send(order), Duration.ofSeconds(59))).isTrue();
        assertThat(order.needsAnotherRound(send(order), Duration.ofSeconds(60))).isFalse();
        assertThatFailure(order.failure(send(order)))
                .hasReason(NOT_SENT)
                .isOn("ovs-m1")
                .mentions("UNREACHABLE");
    }

    @Test
    void aWrongHostKeyIsNotTriedAgain() {
        nodes.when(".*").isNotStarted(Reason.HOST_KEY_CHANGED);
        ParsedCommand order = order(Map.of());

        assertThat(order.needsAnotherRound(send(order), NOTHING)).isFalse();
    }

    @Test
    void anActWhoseLineWasCutIsAskedAfter() {
        nodes.when(".*").losesTheLine();
        ParsedCommand order = order(Map.of("acts", "yes"));

        assertThat(order.needsAnotherRound(send(order), NOTHING)).isTrue();
    }

    @Test
    void anActThatIsStillAtWorkIsWaitedForAndAReadIsNot() {
        nodes.when(".*").hangs();
        ParsedCommand act = order(Map.of("acts", "yes", "within", "PT5M"));
        ParsedCommand read = order(Map.of("within", "PT5M"));

        assertThat(act.needsAnotherRound(send(act), Duration.ofMinutes(1))).isTrue();
        assertThat(act.needsAnotherRound(send(act), Duration.ofMinutes(5))).isFalse();
        assertThatFailure(act.failure(send(act)))
                .hasReason(TIMED_OUT)
                .isOn("ovs-m1")
                .mentions("5 min");
        assertThat(act.failure(send(act)).unclear()).contains("ovs-m1");
        assertThat(read.needsAnotherRound(send(read), Duration.ofMinutes(1))).isFalse();
        assertThatFailure(read.failure(send(read)))
                .hasReason(TIMED_OUT)
                .isOn("ovs-m1")
                .mentions("300 s");
    }

    // ---- helpers

    private Map<Target, CommandResult> send(ParsedCommand order) {
        return new FanOut(Runnable::run, 1)
                .runOnEach(order.targets(), target -> nodes.run(target, order.command(M1, NOTHING)));
    }

    private FailureAssert refusal(Map<String, String> inputs) {
        return assertThatRefusal(() -> order(inputs));
    }

    private ParsedCommand order(Map<String, String> inputs) {
        Map<String, String> all = new HashMap<>(Map.of("nodes", "master", "command", "sync-state --brief"));
        all.putAll(inputs);
        return read(all, PlanFixtures.scope(OVS, Map.of("node", "ovs-e1")));
    }

    private static Run context(Map<String, String> inputs) {
        return new Run(
                new Origin("run", "work", "Task_X", "anna"),
                inputs,
                0,
                Instant.EPOCH,
                new ScriptedCommandRunner(),
                RunsInMemory.BARE);
    }

    private static Node node(String name, Role role) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        return new Node(name, "127.0.0.1", 22, Set.of(role), ssh);
    }

    @Test
    void anActOfAPhaseMayBeDrawnWithUpToAWeek() {
        InputCheck check = BeanUtils.instantiateClass(
                ActByCommand.class.getAnnotation(Described.class).check());

        assertThat(check.refusal(Map.of("within", "P7D"))).isEmpty();
        assertThat(check.refusal(Map.of("within", "P8D"))).isPresent();
    }

    private ParsedCommand read(Map<String, String> inputs, RunScope scope) {
        return CommandInputParser.read(context(inputs), CommandSpec.of(SharedSteps.RUN_COMMAND, inputs), scope, values);
    }
}

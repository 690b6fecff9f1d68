package io.quiesce.steps.machines;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.steps.machines.ApprovedRun.CLUSTER;
import static io.quiesce.steps.machines.ApprovedRun.ID;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_REBOOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guard before each change. The approved plan saw p1 and p2, each in its boot "first". */
class SameMachinesTest {

    private static final Target P1 = new Target(CLUSTER, "p1");
    private static final Target P2 = new Target(CLUSTER, "p2");
    private static final String PROBE = "uname -n.*";
    private static final String CHANGE = "service nginx stop";

    private final ApprovedRun run = new ApprovedRun();
    private int changes;

    /** An inner class, which the catalogue of steps does not find. */
    @Described(name = "Change", text = "A step whose failure leads to a person.")
    private final class Asking implements Step {
        @Override
        public Outcome run(Run context) {
            return Outcome.done();
        }
    }

    @BeforeEach
    void anApprovedPlan() {
        preflight("first");
        run.kept.plans().save(ID, CLUSTER, "hash", "{}", "surveyHosts");
        run.kept.plans().approve(ID, "olga");
        run.hosts.when("service .*|reboot|shutdown .*|true").prints("");
        boot(P1, "first");
        boot(P2, "first");
    }

    private void preflight(String bootId) {
        List<SeenMachine> seen = Stream.of("p1", "p2")
                .map(node -> new SeenMachine(new NodeMachine(node, "id-" + node, node), bootId))
                .toList();
        new RunMachines(run.kept.machines(), run.kept.locks(), run.kept.boots(), run.inventory)
                .saveAndLock(run.context(Instant.now()), run.scope(), seen);
        run.kept.machines().approve(ID);
    }

    private void boot(Target node, String bootId) {
        run.hosts.when(node.node(), PROBE).prints("%1$s\nid-%1$s\n%2$s\n".formatted(node.node(), bootId));
    }

    /** Each call builds the guard anew, as a restarted engine does. */
    private CommandRunner guarded(Step step, Instant since) {
        return new SameMachines(
                        run.kept.machines(),
                        run.kept.locks(),
                        run.rebootDetector,
                        run.kept.plans(),
                        run.kept.transcript(),
                        run.kept.entries(),
                        run.seen)
                .guarded(run.context(since), step);
    }

    private CommandRunner newStep() {
        return guarded(new Asking(), Instant.now().plusSeconds(60));
    }

    private CommandRunner resumedStep() {
        return guarded(new Asking(), Instant.EPOCH);
    }

    private CommandResult send(CommandRunner runner, Target node, String line) {
        return runner.run(node, Command.change("change-" + ++changes, line, Duration.ofSeconds(5)));
    }

    private void assertGoesOn(Target node) {
        assertThat(send(newStep(), node, CHANGE)).isInstanceOf(Exited.class);
    }

    private Failure asks(CommandRunner runner, Target node) {
        long before = sent();
        StepRefusedException refused =
                catchThrowableOfType(StepRefusedException.class, () -> send(runner, node, CHANGE));
        assertThat(refused).as("the question").isNotNull();
        assertThat(sent()).as("changes sent").isEqualTo(before);
        assertThatFailure(refused.failure()).hasReason(UNEXPECTED_REBOOT);
        return refused.failure();
    }

    private long sent() {
        return run.hosts.lines().stream().filter(CHANGE::equals).count();
    }

    @Test
    void sendsNoActToAnotherMachine() {
        run.hosts.when("p1", PROBE).prints("storage2\nid-2\nother\n");

        assertThat(send(newStep(), P1, CHANGE))
                .isEqualTo(new NotStarted(
                        Reason.WRONG_MACHINE,
                        "another machine answers at this address: storage2 (id-2), expected p1 (id-p1)"));
        assertThat(sent()).isZero();
    }

    @Test
    void theProofTravelsWithAChangeToANodeThatAnswers() {
        run.seen.saw(P1, NodePresence.UP);

        assertGoesOn(P1);

        assertThat(run.hosts.lines("p1")).containsExactly(CHANGE);
        assertThat(run.hosts.lines("p2")).singleElement().asString().startsWith("uname -n");
        assertThat(run.hosts.asked().get(1).command().job().machine())
                .isEqualTo(new ExpectedMachine("id-p1", "p1", "first"));
    }

    @Test
    void aLaunchThatFindsAnotherMachineOrBootEndsAsAProbeWould() {
        run.seen.saw(P1, NodePresence.UP);
        boot(P1, "second");
        assertThat(asks(newStep(), P1).objects()).containsExactly("boot:p1:second");

        run.seen.saw(P1, NodePresence.UP);
        sendsNoActToAnotherMachine();
    }

    @Test
    void theFirstNodeOfAStepIsCheckedBeforeTheSecondGetsItsChange() {
        Stream.of(P1, P2).forEach(node -> run.seen.saw(node, NodePresence.UP));
        run.hosts.when("p1", "service lost stop").losesTheLine();
        CommandRunner step = newStep();
        send(step, P1, "service lost stop");
        boot(P1, "second");

        assertThat(asks(step, P2).node()).isEqualTo("p1");
    }

    @Test
    void sendsNoChangeToASilentNodeButToTheOthers() {
        run.hosts.when("p1", PROBE).isNotStarted(Reason.UNREACHABLE);

        assertThat(send(newStep(), P1, CHANGE))
                .isInstanceOfSatisfying(
                        NotStarted.class, not -> assertThat(not.reason()).isEqualTo(Reason.UNREACHABLE));
        assertThat(sent()).isZero();
        assertGoesOn(P2);
    }

    @Test
    void readsWithoutAsking() {
        newStep().run(P1, Command.readOnly("status", "service nginx status", Duration.ofSeconds(5)));

        assertThat(run.hosts.lines()).containsExactly("service nginx status");
    }

    @Test
    void asksOnceAboutAllNodesThatHaveRebooted() {
        boot(P1, "second");
        boot(P2, "second");

        Failure failure = asks(newStep(), P1);

        assertThat(failure.node()).isEqualTo("p1, p2");
        assertThat(failure.silent()).as("nodes for an automatic retry").isEmpty();
        assertThat(failure.notDown()).as("nodes for an automatic retry").isEmpty();
        run.decide("retry", failure);
        assertGoesOn(P2);
    }

    @Test
    void theRebootOfOneNodeStopsAChangeOnAnother() {
        boot(P2, "second");

        assertThat(asks(newStep(), P1).node()).isEqualTo("p2");
    }

    @Test
    void asksWhenAStepResumesAfterTheEngineWasKilled() {
        assertGoesOn(P1);
        boot(P1, "second");
        boot(P2, "second");

        assertThat(asks(resumedStep(), P1).node()).isEqualTo("p1, p2");
    }

    @Test
    void noticesARebootBetweenTwoChangesOfOneStep() {
        CommandRunner step = newStep();
        send(step, P1, CHANGE);
        boot(P1, "second");

        assertThat(send(step, P1, CHANGE)).isInstanceOf(NotStarted.class);
        assertThat(sent()).isOne();
    }

    @Test
    void letsAStepFollowItsRunningChangeBeforeItAsks() {
        run.hosts.when("p2", "service slow stop").hangs();
        send(newStep(), P2, "service slow stop");
        boot(P1, "second");

        assertThat(send(resumedStep(), P1, CHANGE)).isInstanceOf(NotStarted.class);
    }

    @Test
    void anAnswerCoversOnlyTheBootsThatWereShown() {
        boot(P1, "second");
        Failure shown = asks(newStep(), P1);
        boot(P1, "third");
        run.decide("retry", shown);

        assertThat(asks(newStep(), P1).objects()).containsExactly("boot:p1:third");
    }

    @Test
    void onlyRetryAcceptsAReboot() {
        boot(P1, "second");
        run.decide("abandon", asks(newStep(), P1));

        asks(newStep(), P1);
    }

    @Test
    void repeatedPreflightChecksAcceptNoReboot() {
        boot(P1, "second");
        boot(P2, "second");
        preflight("second");

        asks(newStep(), P1);
    }

    @Test
    void aRebootThatTheRunAskedForIsExpectedOnce() {
        send(newStep(), P1, "reboot");
        assertGoesOn(P1);
        boot(P1, "second");
        assertGoesOn(P1);

        boot(P1, "third");
        asks(newStep(), P1);
    }

    @Test
    void nodesThatCameBackAfterTheirShutdownAreNotShutDownAgainUnasked() {
        Command shutdown = Command.lastChange("power-off", "shutdown -h now", Duration.ofSeconds(5));
        newStep().run(P1, shutdown);
        newStep().run(P2, shutdown);
        boot(P1, "the power is back");
        boot(P2, "the power is back");

        Failure failure = catchThrowableOfType(
                        StepRefusedException.class, () -> resumedStep().run(P1, shutdown))
                .failure();

        assertThat(failure.node()).isEqualTo("p1, p2");
        run.decide("retry", failure);
        assertThat(newStep().run(P1, shutdown)).isInstanceOf(Exited.class);
    }

    @Test
    void aNodeThatTheRunShutDownMayBeSwitchedOnByHand() {
        newStep().run(P1, Command.lastChange("power-off", "shutdown -h now", Duration.ofSeconds(5)));
        boot(P1, "second");

        assertGoesOn(P1);
    }

    @Test
    void aRefusedShutdownExcusesNoReboot() {
        run.hosts.when("shutdown .*").exits(1, "", "Operation inhibited\n");
        send(newStep(), P1, "shutdown -h now");
        boot(P1, "second");

        asks(newStep(), P1);
    }

    @Test
    void aNodeThatTheRunWaitsForMayBootOnce() {
        run.hosts.when("p1", "true").isNotStarted(Reason.UNREACHABLE);
        run.power.notUpYet(run.context(Instant.now()), List.of(P1));
        run.hosts.when("p1", "true").prints("");
        boot(P1, "switched on by hand");
        run.power.notUpYet(run.context(Instant.now()), List.of(P1));

        assertThat(run.kept.boots().find(ID, "p1").orElseThrow().id()).isEqualTo("switched on by hand");
        boot(P1, "crashed");
        asks(newStep(), P1);
    }

    @Test
    void aPlanWithoutBootIdsGoesOnAndIsGuardedFromThen() {
        run.kept.boots().forget(ID, "p1");
        boot(P1, "second");
        assertGoesOn(P1);

        boot(P1, "third");
        asks(newStep(), P1);
    }

    @Test
    void aSystemWithoutBootIdsGoesOn() {
        boot(P1, "");

        assertGoesOn(P1);
    }

    @Test
    void aStepThatCannotAskGoesOnAndLeavesTheQuestionToTheNext() {
        boot(P1, "second");
        Step cleanUp = context -> Outcome.done();

        assertThat(send(guarded(cleanUp, Instant.now()), P1, CHANGE)).isInstanceOf(Exited.class);
        asks(newStep(), P1);
    }
}

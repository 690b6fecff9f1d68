package io.quiesce.steps.applications;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.steps.support.StepFailureReason.CONNECTION_LOST;
import static io.quiesce.steps.support.StepFailureReason.MAY_RUN_ELSEWHERE;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.NO_EFFECT;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_EXIT_CODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner.Asked;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.SpareNodes;
import io.quiesce.steps.StepTries;
import io.quiesce.steps.machines.ApprovedRun;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cluster has the nodes p1 and p2, and the applications db and web. The default timeout is five minutes. */
class ApplicationStepsTest {

    private static final Duration NOW = Duration.ZERO;
    private static final Duration OVERDUE = Duration.ofMinutes(6);
    private static final CommandResult KILLED = new ConnectionLost("killed", Output.EMPTY, Output.EMPTY, true);
    private static final Outcome DONE = Outcome.done(Map.of("hostsLeftOut", false));

    private final ApprovedRun run = new ApprovedRun();
    private final ScriptedCommandRunner hosts = run.hosts;
    private final StepTries tries = new StepTries(run.kept, ApprovedRun.ID, hosts);

    @BeforeEach
    void nothingRuns() {
        hosts.when(".* running").exits(1, "", "");
    }

    private ApplicationRounds rounds(Duration later) {
        return new ApplicationRounds(tries.changes(later), run.settings);
    }

    private Run context(String attempt, Duration later) {
        return tries.context(attempt, run.services(StepTries.clock(later)));
    }

    private HaltApplications haltStep(Duration later) {
        return new HaltApplications(rounds(later), new SpareNodes(), context -> false);
    }

    private Outcome halt(String attempt, Duration later) {
        return haltStep(later).run(context(attempt, later));
    }

    private Outcome start(String attempt, Duration later) {
        return new StartApplications(
                        rounds(later), run.presenceProbe, new SecondCopyGuard(run.presenceProbe, tries.transcript()))
                .run(context(attempt, later));
    }

    private void wasHalted(String node, String application) {
        tries.openChanges()
                .open(
                        ApprovedRun.ID,
                        ApprovedRun.CLUSTER,
                        OpenChange.of(node, OpenChange.APPLICATION, application, "stopped"));
    }

    private static Failure failure(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Failed.class);
        return ((Outcome.Failed) outcome).failure();
    }

    /** Lets an application run on a node, and be gone as soon as its halt is sent. */
    private void runsUntilHalted(String node, String application, CommandResult halt) {
        hosts.when(node, application + " running").prints("");
        hosts.when(node, application + " halt").by((target, command) -> {
            hosts.when(node, application + " running").exits(3, "", "");
            return halt;
        });
    }

    /** The halt of db on p1 has begun, and its running line says no already. The application web runs on p2. */
    private void givenASlowHalt() {
        runsUntilHalted("p1", "db", StepTries.STILL_RUNS);
        runsUntilHalted("p2", "web", StepTries.SUCCEEDED);
        assertThat(halt("first", NOW)).isInstanceOf(Outcome.Again.class);
    }

    private List<String> copiesOf(String line) {
        return hosts.asked().stream()
                .map(Asked::command)
                .filter(command -> command.line().equals(line))
                .map(Command::id)
                .distinct()
                .toList();
    }

    @Test
    void aHaltIsWaitedForAlthoughTheApplicationLooksStopped() {
        givenASlowHalt();

        assertThat(halt("first", Duration.ofMinutes(3))).isInstanceOf(Outcome.Again.class);
        assertThat(copiesOf("web halt")).isEmpty();

        hosts.when("db halt").prints("");
        assertThat(halt("first", Duration.ofMinutes(3))).isEqualTo(DONE);
        assertThat(copiesOf("db halt")).hasSize(1);
        assertThat(copiesOf("web halt")).hasSize(1);
    }

    @Test
    void aPersonIsAskedAfterTheTimeoutAndARetryWaitsForTheSameHalt() {
        givenASlowHalt();

        Failure failure = failure(halt("first", OVERDUE));
        assertThatFailure(failure).hasReason(TIMED_OUT).mentions("db");
        assertThat(failure.objects()).containsExactly("p1");

        assertThat(halt("retry", NOW)).isInstanceOf(Outcome.Again.class);
        assertThat(halt("retry", OVERDUE)).isInstanceOf(Outcome.Failed.class);
        hosts.when("db halt").prints("");
        assertThat(halt("second retry", NOW)).isEqualTo(DONE);
        assertThat(copiesOf("db halt")).hasSize(1);
    }

    @Test
    void aHaltOnANodeThatFallsSilentIsNotDone() {
        givenASlowHalt();
        hosts.when("db halt").isNotStarted(Reason.UNREACHABLE);

        assertThat(halt("first", NOW)).isInstanceOf(Outcome.Again.class);
        assertThatFailure(halt("first", OVERDUE)).hasReason(TIMED_OUT).mentions("UNREACHABLE");
        assertThat(halt("retry", NOW)).isInstanceOf(Outcome.Again.class);
        assertThat(halt("retry", OVERDUE)).isInstanceOf(Outcome.Failed.class);
    }

    @Test
    void aHaltThatFailsWhileAPersonIsAskedIsReportedOnce() {
        givenASlowHalt();
        halt("first", OVERDUE);
        hosts.when("db halt").exits(1, "", "no space left");

        assertThatFailure(halt("retry", NOW)).hasReason(UNEXPECTED_EXIT_CODE).mentions("db", "no space left");
        assertThat(halt("second retry", NOW)).isEqualTo(DONE);
    }

    @Test
    void aHaltThatWasKilledIsNotDoneAndIsSentAgainOnlyByARetry() {
        givenASlowHalt();
        hosts.when("db halt").answers(KILLED);

        assertThatFailure(halt("first", NOW)).hasReason(CONNECTION_LOST).mentions("db");

        runsUntilHalted("p1", "db", StepTries.SUCCEEDED);
        assertThat(halt("retry", NOW)).isEqualTo(DONE);
        assertThat(copiesOf("db halt")).hasSize(2);
    }

    @Test
    void anApplicationThatOutlivesItsHaltIsAskedAboutAfterTheTimeout() {
        hosts.when("web running").prints("").when("web halt").prints("");

        assertThat(halt("first", NOW)).isInstanceOf(Outcome.Again.class);
        assertThatFailure(halt("first", OVERDUE)).hasReason(NO_EFFECT).mentions("web");
    }

    /** As {@code timeout 5 systemctl is-active db} ends on a host that is too busy to answer. */
    @Test
    void haltingFailsIfTheApplicationStateIsUnknown() {
        hosts.when("db running").exits(124, "", "");

        assertThatFailure(halt("first", NOW)).hasReason(NO_ANSWER).isOn("p1").mentions("db");
    }

    @Test
    void skipLeavesOutOnlyTheFailedNode() {
        hosts.when("p1", "db running").exits(127, "", "db: not found");
        runsUntilHalted("p2", "db", StepTries.SUCCEEDED);
        runsUntilHalted("p2", "web", StepTries.SUCCEEDED);

        Failure failure = run.fails(haltStep(NOW)).failure();
        assertThat(failure.objects()).containsExactly("p1");
        assertThat(copiesOf("web halt")).isEmpty();
        run.skip(failure);

        assertThat(halt("after skip", NOW)).isEqualTo(Outcome.done(Map.of("hostsLeftOut", true)));
        assertThat(tries.openChanges().findByCluster(ApprovedRun.CLUSTER))
                .extracting(OpenChange::node, OpenChange::name)
                .containsExactlyInAnyOrder(tuple("p2", "db"), tuple("p2", "web"));
    }

    @Test
    void whatMayRunIsNotStarted() {
        wasHalted("p1", "db");
        wasHalted("p2", "db");
        hosts.when("p1", "db running").exits(127, "", "db: not found");
        hosts.when("p2", "db running").hangs();

        assertThatFailure(start("first", NOW))
                .hasReason(NO_ANSWER)
                .isOn("p1", "p2")
                .mentions("db");
        assertThat(hosts.lines()).containsOnly("db running");
    }

    @Test
    void aStartIsWaitedForAlthoughTheApplicationLooksStarted() {
        wasHalted("p1", "web");
        hosts.when("web start").hangs();
        assertThat(start("first", NOW)).isInstanceOf(Outcome.Again.class);
        hosts.when("web running").prints("");

        assertThatFailure(start("first", OVERDUE)).hasReason(TIMED_OUT).mentions("web");

        hosts.when("web start").prints("");
        assertThat(start("retry", NOW)).isEqualTo(DONE);
        assertThat(copiesOf("web start")).hasSize(1);
        assertThat(tries.openChanges().findByCluster(ApprovedRun.CLUSTER)).isEmpty();
    }

    @Test
    void aPersonIsToldOnceIfTheRecordDoesNotSayWhetherItWasTheOnlyCopy() {
        wasHalted("p1", "db");
        hosts.when("p2", "db running").prints("").when("db start").hangs();

        assertThatFailure(start("first", NOW))
                .hasReason(MAY_RUN_ELSEWHERE)
                .isOn("p1")
                .mentions("p2");

        assertThat(start("retry", NOW)).isEqualTo(DONE);
        assertThat(copiesOf("db start")).isEmpty();
        assertThat(tries.openChanges().findByCluster(ApprovedRun.CLUSTER)).isEmpty();
    }

    @Test
    void anApplicationThatMovesBetweenTwoHaltsOfOneRunIsStartedOnce() {
        runsUntilHalted("p1", "db", StepTries.SUCCEEDED);
        halt("first", NOW);
        runsUntilHalted("p2", "db", StepTries.SUCCEEDED);
        halt("second", NOW);

        assertThat(tries.openChanges().findByCluster(ApprovedRun.CLUSTER))
                .extracting(OpenChange::node)
                .containsExactly("p2");
    }

    @Test
    void neitherAHostWithoutTheProgramNorACopyThatRanBeforeHoldsUpAStart() {
        wasHalted("p1", "web");
        hosts.when("p2", "web running").exits(127, "", "web: not found");
        wasHalted("p1", "db");
        wasHalted("p2", "db");
        hosts.when("p2", "db running").prints("");
        hosts.when(".* start").by((target, command) -> {
            hosts.when("p1", command.line().replace("start", "running")).prints("");
            return StepTries.SUCCEEDED;
        });

        assertThat(start("first", NOW)).isEqualTo(DONE);
        assertThat(hosts.lines()).contains("web start", "db start");
    }
}

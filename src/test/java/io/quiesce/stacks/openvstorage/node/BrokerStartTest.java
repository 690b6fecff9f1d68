package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.ClusterAnswersFixture.together;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.openvstorage.node.BrokerStart.BrokerAction;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import io.quiesce.stacks.openvstorage.node.RabbitState.Down;
import io.quiesce.stacks.openvstorage.node.RabbitState.NotAllowed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The masters are m3, m2, m1 in the order of start: m3 went down last. */
class BrokerStartTest {

    private static final BrokerTimeouts PATIENCE =
            new BrokerTimeouts(Duration.ofMinutes(1), Duration.ofMinutes(6), Duration.ofSeconds(15));
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration LONG = Duration.ofHours(1);

    private static final Reading<RabbitState> RUNS = read(together(ClusterAnswersFixture.MASTERS));
    private static final Reading<RabbitState> DOWN = read(new Down("nodedown"));
    private static final Reading<RabbitState> NO_BROKER = read(new BrokerStopped("no running_nodes"));
    private static final Reading<RabbitState> NOT_ALLOWED = read(new NotAllowed("only root"));
    private static final Reading<RabbitState> SILENT = unreachable();

    private final List<Repair> tried = new ArrayList<>();
    private Duration quiet = Duration.ZERO;

    private static Broker broker(String node, Reading<RabbitState> state, Duration up) {
        return new Broker(at(node), state, Optional.of(up));
    }

    private static Broker broker(String node, Reading<RabbitState> state) {
        return broker(node, state, DAY);
    }

    private BrokerAction next(Broker... brokers) {
        return BrokerStart.next(List.of(brokers), tried, quiet, PATIENCE);
    }

    private BrokerAction next(Reading<RabbitState> m3, Reading<RabbitState> m2, Reading<RabbitState> m1) {
        return next(broker("m3", m3), broker("m2", m2), broker("m1", m1));
    }

    private static Repair restart(String node) {
        return Repair.restart(at(node), "rabbitmq-server");
    }

    private static BrokerAction begins(String... nodes) {
        return new BrokerAction.Begin(
                Arrays.stream(nodes).map(node -> start(node)).toList());
    }

    private static BrokerAction waitsFor(String... nodes) {
        return new BrokerAction.AwaitBrokers(
                Arrays.stream(nodes).map(Fixtures::at).toList());
    }

    private static Repair start(String node) {
        return Repair.start(at(node), "rabbitmq-server");
    }

    private void tried(int times, String... nodes) {
        for (String node : nodes) {
            tried.addAll(Collections.nCopies(times, start(node)));
        }
    }

    @Test
    void nothingIsDoneWhenAllRun() {
        assertThat(next(RUNS, RUNS, RUNS)).isEqualTo(new BrokerAction.AllRun());
    }

    @Test
    void allAreStartedAtTheSameTimeWhenNoneRuns() {
        assertThat(next(DOWN, DOWN, DOWN)).isEqualTo(begins("m3", "m2", "m1"));
    }

    @Test
    void thoseThatAreDownAreStartedAtTheSameTimeBesideOneThatRuns() {
        assertThat(next(RUNS, DOWN, DOWN)).isEqualTo(begins("m2", "m1"));
    }

    @Test
    void startsTheOtherBrokersWhicheverOneRuns() {
        assertThat(next(DOWN, DOWN, RUNS)).isEqualTo(begins("m3", "m2"));
    }

    @Test
    void aSingleMasterIsStarted() {
        assertThat(next(broker("m1", DOWN))).isEqualTo(begins("m1"));
    }

    @Test
    void oneWhoseMasterHasJustBootedIsLeftToItsInitSystem() {
        assertThat(next(broker("m3", RUNS), broker("m2", RUNS), broker("m1", DOWN, Duration.ofSeconds(20))))
                .isEqualTo(waitsFor("m1"));
    }

    @Test
    void othersAreStartedMeanwhileIfOneRuns() {
        assertThat(next(broker("m3", RUNS), broker("m2", DOWN), broker("m1", DOWN, Duration.ofSeconds(20))))
                .isEqualTo(begins("m2"));
    }

    @Test
    void nobodyIsStartedAloneWhenNoneRunsAndOneHasNotBegunToBoot() {
        assertThat(next(broker("m3", DOWN, Duration.ofSeconds(20)), broker("m2", DOWN), broker("m1", DOWN)))
                .isEqualTo(waitsFor("m3"));
    }

    @Test
    void aMasterThatDoesNotSayHowOldItIsIsNotTakenForYoung() {
        Broker unknown = new Broker(at("m1"), DOWN, Optional.empty());

        assertThat(next(broker("m3", RUNS), broker("m2", RUNS), unknown)).isEqualTo(begins("m1"));
    }

    @Test
    void oneThatWaitsForOthersIsNeverRestartedWhileItMay() {
        quiet = Duration.ofMinutes(6).minusSeconds(1);

        assertThat(next(NO_BROKER, NO_BROKER, NO_BROKER)).isEqualTo(waitsFor("m3", "m2", "m1"));
    }

    @Test
    void oneThatDoesNotJoinThoseThatRunIsRestartedSoon() {
        quiet = Duration.ofMinutes(2).minusSeconds(1);
        assertThat(next(RUNS, RUNS, NO_BROKER)).isEqualTo(waitsFor("m1"));

        quiet = Duration.ofMinutes(2);
        assertThat(next(RUNS, RUNS, NO_BROKER)).isEqualTo(new BrokerAction.Begin(List.of(restart("m1"))));

        tried(2, "m1");
        assertThat(next(RUNS, RUNS, NO_BROKER)).isInstanceOf(BrokerAction.AskAboutBrokers.class);
    }

    @Test
    void aWaitingBrokersTimeCountsFromTheBootOfItsMaster() {
        quiet = LONG;

        assertThat(next(broker("m1", NO_BROKER, Duration.ofMinutes(5)))).isEqualTo(waitsFor("m1"));
    }

    @Test
    void startsThePeersOfAWaitingBroker() {
        assertThat(next(NO_BROKER, DOWN, DOWN)).isEqualTo(begins("m2", "m1"));
    }

    @Test
    void oneThatIsStillWithoutItsBrokerAfterItsTimeIsRestarted() {
        quiet = Duration.ofMinutes(6);

        assertThat(next(broker("m1", NO_BROKER))).isEqualTo(new BrokerAction.Begin(List.of(restart("m1"))));
    }

    @Test
    void allThatAreStillWithoutTheirBrokersAreRestartedTogether() {
        quiet = LONG;

        assertThat(next(NO_BROKER, NO_BROKER, DOWN))
                .isEqualTo(new BrokerAction.Begin(List.of(restart("m3"), restart("m2"), start("m1"))));
    }

    @Test
    void aStartThatDidNotHelpIsNotRepeatedAtOnce() {
        tried(1, "m1");
        quiet = Duration.ofSeconds(14);

        assertThat(next(RUNS, RUNS, DOWN)).isEqualTo(waitsFor("m1"));
    }

    @Test
    void aStartIsRepeatedOnceItHasSettled() {
        tried(1, "m1");
        quiet = Duration.ofSeconds(15);

        assertThat(next(RUNS, RUNS, DOWN)).isEqualTo(begins("m1"));
    }

    @Test
    void oneThatWasNotTriedYetWaitsForThoseThatSettleWhenNoneRuns() {
        tried(1, "m3", "m2");

        assertThat(next(DOWN, DOWN, DOWN)).isEqualTo(waitsFor("m3", "m2"));

        quiet = Duration.ofSeconds(15);
        assertThat(next(DOWN, DOWN, DOWN)).isEqualTo(begins("m3", "m2", "m1"));
    }

    @Test
    void noneIsStartedMoreOftenThanTwice() {
        tried(2, "m3", "m2", "m1");
        quiet = LONG;

        assertThat(next(DOWN, DOWN, DOWN))
                .isEqualTo(new BrokerAction.AskAboutBrokers("The broker of m3 was started 2 times and is still not"
                        + " running. The broker of m2 was started 2 times and is still not running. The broker of m1"
                        + " was started 2 times and is still not running."));
    }

    @Test
    void aRestartCountsAsAStart() {
        tried(1, "m1");
        tried.add(restart("m1"));
        quiet = LONG;

        assertThat(next(RUNS, RUNS, DOWN)).isInstanceOf(BrokerAction.AskAboutBrokers.class);
    }

    @Test
    void whatWasTriedOnOneMasterDoesNotCountForAnother() {
        tried(2, "m2");
        quiet = LONG;

        assertThat(next(RUNS, DOWN, DOWN)).isEqualTo(begins("m1"));
    }

    @Test
    void theLastStartIsWaitedForBeforeAPersonIsAsked() {
        tried(2, "m1");
        quiet = Duration.ofSeconds(3);

        assertThat(next(RUNS, RUNS, DOWN)).isEqualTo(waitsFor("m1"));
    }

    @Test
    void aMasterThatDoesNotAnswerIsWaitedForAWhile() {
        assertThat(next(DOWN, DOWN, SILENT)).isEqualTo(waitsFor("m1"));
    }

    @Test
    void afterAWhileTheOthersStartWithoutASilentMaster() {
        quiet = Duration.ofMinutes(1);

        assertThat(next(SILENT, DOWN, DOWN)).isEqualTo(begins("m2", "m1"));
    }

    @Test
    void nothingIsStartedWhereNothingIsKnown() {
        quiet = LONG;

        assertThat(next(RUNS, SILENT, NOT_ALLOWED))
                .isEqualTo(
                        new BrokerAction.AskAboutBrokers(
                                "m2 does not report whether its broker is running. m1 does not permit this login to query its broker."));
    }

    @Test
    void noMasterAtAllIsAnError() {
        assertThatThrownBy(this::next)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least one");
    }

    @Test
    void refusesAWaitingTimeOfZero() {
        assertThatThrownBy(() -> new BrokerTimeouts(Duration.ofMinutes(1), Duration.ZERO, Duration.ofSeconds(1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PT0S");
    }

    // ---- force

    @Test
    void aForcedBootGoesToTheFirstInTheOrderOfStart() {
        assertThat(BrokerStart.forcedBootCandidate(List.of(broker("m3", DOWN), broker("m2", DOWN), broker("m1", DOWN))))
                .contains(at("m3"));
    }

    @Test
    void aForcedBootSkipsAMasterThatDoesNotAnswer() {
        assertThat(BrokerStart.forcedBootCandidate(
                        List.of(broker("m3", SILENT), broker("m2", NO_BROKER), broker("m1", DOWN))))
                .contains(at("m2"));
    }

    @Test
    void nothingIsForcedBesideABrokerThatRuns() {
        assertThat(BrokerStart.forcedBootCandidate(List.of(broker("m3", DOWN), broker("m2", DOWN), broker("m1", RUNS))))
                .isEmpty();
    }

    @Test
    void nothingIsForcedWhereNothingIsKnown() {
        assertThat(BrokerStart.forcedBootCandidate(List.of(broker("m3", SILENT), broker("m2", NOT_ALLOWED))))
                .isEmpty();
    }

    // ---- until the end

    /** For all broker states, the start ends by asking a person, and no broker is started more than twice. */
    @Test
    void alwaysEndsWithAQuestionWhenNothingHelps() {
        List<Reading<RabbitState>> states = List.of(RUNS, DOWN, NO_BROKER, NOT_ALLOWED, SILENT);
        for (Reading<RabbitState> one : states) {
            for (Reading<RabbitState> two : states) {
                for (Reading<RabbitState> three : states) {
                    endsWithAQuestion(one, two, three);
                }
            }
        }
    }

    private void endsWithAQuestion(Reading<RabbitState> one, Reading<RabbitState> two, Reading<RabbitState> three) {
        tried.clear();
        quiet = Duration.ZERO;
        Duration up = Duration.ZERO;
        BrokerAction next = next(broker("m3", one, up), broker("m2", two, up), broker("m1", three, up));
        for (int looks = 0;
                !(next instanceof BrokerAction.AskAboutBrokers || next instanceof BrokerAction.AllRun);
                looks++) {
            assertThat(looks).as("looks").isLessThan(1_000);
            if (next instanceof BrokerAction.Begin begin) {
                tried.addAll(begin.repairs());
                quiet = Duration.ZERO;
            } else {
                quiet = quiet.plusSeconds(5);
                up = up.plusSeconds(5);
            }
            next = next(broker("m3", one, up), broker("m2", two, up), broker("m1", three, up));
        }
        assertThat(List.of("m3", "m2", "m1"))
                .allSatisfy(node -> assertThat(tried)
                        .filteredOn(repair -> repair.target().equals(at(node)))
                        .hasSizeLessThanOrEqualTo(BrokerStart.TRIES));
    }
}

package io.quiesce.web.live;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.history.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The page of a run that was to stop ce-2. Its end event names the start of ce-2. */
class EndedRunAdviceTest {

    private static final Instant ENDED = Instant.parse("2026-03-14T03:00:00Z");
    private static final StartButton OF_END = button("start-host", "ce-2");
    private static final StartButton AGAIN = button("stop-host", "ce-2");

    private Tone tone = Tone.bad;
    private boolean isLast = true;
    private boolean checking;
    private Optional<String> heldBy = Optional.empty();
    private Optional<ClusterState> afterRun = Optional.empty();

    private static StartButton button(String runbook, String node) {
        return new StartButton(runbook + " " + node, "", runbook, node, "/" + runbook + "/" + node);
    }

    private static CheckResult off(String node) {
        List<CheckResult.Item> nodes = List.of(new CheckResult.Item(node, "all down"));
        return new CheckResult(
                "Hosts",
                "ceph",
                WARNING,
                node + " is off.",
                List.of(),
                nodes,
                new Remedy("start-host", node),
                null,
                "");
    }

    private static CheckResult result(CheckStatus status) {
        return CheckResult.of("OSDs", "ceph", status, "As found.");
    }

    private static ClusterState state(int secondsAfterEnd, CheckResult... results) {
        return new ClusterState("ceph", "status", ENDED.plusSeconds(secondsAfterEnd), List.of(results));
    }

    private Optional<StartButton> remaining = Optional.empty();
    private List<ShownChange> open = List.of();

    private ClusterView view(@Nullable ClusterState latest) {
        var states = new EndedRunAdvice.States(Optional.ofNullable(latest), afterRun, checking);
        var offers = new EndedRunAdvice.Offers(
                new NextRun.Offers(
                        remedy -> Optional.of(button(remedy.runbook(), String.valueOf(remedy.node()))),
                        Optional.of(OF_END),
                        remaining),
                Optional.empty(),
                Optional.of(AGAIN),
                false);
        return new EndedRunAdvice("run", ENDED, tone, isLast, heldBy, states, offers).view(List.of(), open);
    }

    @Test
    void anOpenChangeIsRepairedBeforeASeriesContinuesEvenIfNoCheckSeesIt() {
        StartButton rest = button("rolling", "");
        StartButton repair = button("rejoin", "ce-1");
        remaining = Optional.of(rest);
        open = List.of(
                new ShownChange("ce-2", "patch", "a patch is still running", "child", ENDED, null),
                new ShownChange("ce-1", "drawn", "noout is set", "child", ENDED, repair));

        ClusterView view = view(state(1, result(CheckStatus.OK)));

        assertThat(view.button()).isEqualTo(repair);
        assertThat(view.others()).containsExactly(rest, AGAIN);
    }

    @Test
    void aFailedPatchIsRepairedByTheRestOfItsSeriesIfThereIsOne() {
        StartButton patch = button("reboot-host", "ce-1");
        open = List.of(new ShownChange("ce-1", OpenChange.FAILED_PATCH, "a patch failed", "child", ENDED, patch));
        assertThat(view(null).button()).isEqualTo(patch);

        remaining = Optional.of(button("rolling", ""));

        assertThat(view(null).button()).isEqualTo(remaining.get());
    }

    @Test
    void aSeriesOffersItsRemainingNodesAfterTheRemedyAndBeforeARepeat() {
        StartButton rest = button("rolling", "");
        remaining = Optional.of(rest);

        assertThat(view(state(1, off("ce-1"))).others()).containsExactly(rest, AGAIN);
        assertThat(view(state(1, result(CheckStatus.OK))).button()).isEqualTo(rest);
        assertThat(view(state(1, result(CheckStatus.OK))).others()).containsExactly(AGAIN);
    }

    @Test
    void offersTheNodeThatIsOffAndNotTheNodeOfTheRun() {
        ClusterView view = view(state(1, off("ce-1")));

        assertThat(view.leads()).isTrue();
        assertThat(view.button()).isEqualTo(button("start-host", "ce-1"));
        assertThat(view.others()).containsExactly(AGAIN);
    }

    @Test
    void anOlderRunLeadsWithTheStateForAsLongAsItsProblemLasts() {
        isLast = false;
        ClusterState then = state(1, off("ce-1"));
        afterRun = Optional.of(then);

        ClusterView still = view(state(600, off("ce-1")).following(then));
        ClusterView another = view(state(600, off("ce-3")).following(then));

        assertThat(still.leads()).isTrue();
        assertThat(still.button()).isEqualTo(button("start-host", "ce-1"));
        assertThat(another.leads()).isFalse();
        assertThat(another.afterRun()).isEqualTo("ceph is degraded: ce-1 is off.");
        assertThat(another.button()).isEqualTo(button("start-host", "ce-3"));
    }

    @Test
    void offersNoWayBackToAClusterThatIsWell() {
        assertThat(view(state(1, result(OK))).button()).isNull();
    }

    @Test
    void fallsBackOnTheEndEventWithoutAStateOrARemedy() {
        assertThat(view(null).button()).isEqualTo(OF_END);
        assertThat(view(state(1, result(UNKNOWN))).button()).isEqualTo(OF_END);
    }

    @Test
    void neverShowsAStateFromBeforeTheRun() {
        checking = true;

        ClusterView view = view(state(-300, result(OK)));

        assertThat(view.state()).isNull();
        assertThat(view.leads()).isFalse();
    }

    @Test
    void whileTheStateIsTakenOnlyARunThatIsDoneOffersWhatItsEndNames() {
        checking = true;
        assertThat(view(null).button()).isNull();

        tone = Tone.good;
        assertThat(view(null).button()).isEqualTo(OF_END);
    }

    @Test
    void offersNothingWhileAnotherRunHoldsTheCluster() {
        isLast = false;
        heldBy = Optional.of("other");

        ClusterView view = view(state(1, off("ce-1")));

        assertThat(view.state()).isNull();
        assertThat(view.button()).isNull();
        assertThat(view.others()).isEmpty();
    }

    @Test
    void listsTheSameSentenceOfSeveralNodesOnce() {
        ShownState shown = ShownState.of(state(
                1,
                off("ce-4"),
                CheckResult.of("Daemons", "ce-1", CRITICAL, "OSDs are stopped"),
                CheckResult.of("Daemons", "ce-2", CRITICAL, "OSDs are stopped")));

        assertThat(shown.problems())
                .extracting(ShownState.Problem::nodes)
                .containsExactly(List.of("ce-1", "ce-2"), List.of("ce-4"));
    }

    @Test
    void aProblemNamesTheRemedyOfItsCheck() {
        assertThat(ShownState.of(state(1, off("ce-4"))).problems())
                .extracting(problem -> problem.remedy().node())
                .containsExactly("ce-4");
    }
}

package io.quiesce.web.overview;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.live.NextRun;
import io.quiesce.web.live.ShownChange;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MainButtonTest {

    private static final Remedy START_FIRST_HOST = new Remedy("ceph-start-host", "ce-1");

    private final CephCluster cluster = new CephCluster("ceph-lab");

    private List<ShownChange> open = List.of();
    private Optional<StartButton> remaining = Optional.empty();

    /** Returns the node of the button that starts something, or else the button's kind. */
    private String button() {
        ClusterNow now = cluster.now();
        MainButton button = MainButton.of(
                now,
                open,
                new NextRun.Offers(
                        remedy -> Optional.of(forNode(String.valueOf(remedy.node())))
                                .filter(any -> remedy.runbook().startsWith("ceph-")),
                        Optional.ofNullable(now.last())
                                .filter(any -> now.lastLeftWork())
                                .map(run -> forNode(run.node())),
                        remaining));
        return button.start() == null ? button.kind().name() : button.start().node();
    }

    private static StartButton forNode(String node) {
        return new StartButton("Start " + node, "", "ceph-start-host", node, "/");
    }

    @Test
    void startsTheHostThatIsOffAndNotTheOneOfTheLastRun() {
        cluster.ran("ceph-stop-host", "ce-2", "Aborted").checked(WARNING, START_FIRST_HOST);

        assertThat(button()).isEqualTo("ce-1");
    }

    @Test
    void offersNoWayBackOnceTheHostIsBack() {
        cluster.ran("ceph-stop-host", "ce-1", "Done").checked(OK);

        assertThat(button()).isEqualTo("MENU");
    }

    @Test
    void fallsBackOnTheLastRunWhileNoCheckKnowsBetter() {
        cluster.checked(WARNING, START_FIRST_HOST).ran("ceph-stop-host", "ce-2", "Done");
        assertThat(button()).isEqualTo("ce-2");

        cluster.checked(UNKNOWN);
        assertThat(button()).isEqualTo("ce-2");
    }

    @Test
    void waitsForTheStateThatIsAboutToCome() {
        cluster.ran("ceph-stop-host", "ce-2", "Aborted").beingChecked();

        assertThat(button()).isEqualTo("MENU");
    }

    @Test
    void offersACheckIfTheStateIsUnknown() {
        cluster.checked(UNKNOWN);

        assertThat(button()).isEqualTo("CHECK");
    }

    @Test
    void offersTheMenuIfTheRemedyCannotBeStarted() {
        cluster.checked(CRITICAL, new Remedy("not-deployed", null));

        assertThat(button()).isEqualTo("MENU");
    }

    @Test
    void opensTheRunThatHoldsTheCluster() {
        cluster.checked(WARNING, START_FIRST_HOST).running("ceph-start-host");

        assertThat(button()).isEqualTo("OPEN_RUN");
    }

    @Test
    void repairsAnOpenChangeThatNoCheckSees() {
        cluster.ran("ceph-stop-host", "ce-2", "Aborted").checked(OK);
        open = List.of(new ShownChange("ce-3", "drawn", "noout is set", "run", CephCluster.NOW, forNode("ce-3")));

        assertThat(button()).isEqualTo("ce-3");
    }

    @Test
    void leavesAFailedPatchToTheRestOfItsSeries() {
        cluster.ran("ceph-stop-host", "ce-2", "Aborted");
        open = List.of(new ShownChange(
                "ce-3", OpenChange.FAILED_PATCH, "a patch failed", "run", CephCluster.NOW, forNode("ce-3")));
        assertThat(button()).isEqualTo("ce-3");

        remaining = Optional.of(forNode("the rest"));
        assertThat(button()).isEqualTo("the rest");
    }
}

package io.quiesce.web.overview;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.web.control.RetainedLockReason;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeadlineTest {

    private static Headline headline(long questions, long stuck, CephCluster... clusters) {
        List<ClusterNow> all = Stream.of(clusters).map(CephCluster::now).toList();
        return Headline.of(all, questions, Duration.ofMinutes(23), stuck, CephCluster.NOW);
    }

    private static CephCluster cluster(String name) {
        return new CephCluster(name);
    }

    @Test
    void namesTheWorstStateFirstThenRunsThenQuestions() {
        Headline headline = headline(
                2,
                0,
                cluster("a").checked(OK).running("Shutdown"),
                cluster("b").checked(UNKNOWN),
                cluster("c").checked(WARNING),
                cluster("d").checked(CRITICAL));

        assertThat(headline)
                .isEqualTo(new Headline(
                        StatusIcon.bad,
                        "d is down. c is degraded. The state of b is unknown.",
                        "a: “Shutdown” is running. 2 open questions, the oldest asked 23 min ago."));
    }

    @Test
    void isNotGreenWhileANodeMayStillGoDown() {
        assertThat(headline(0, 0, cluster("a").checked(OK)).withNodesAtRisk(List.of("m3")))
                .isEqualTo(
                        new Headline(StatusIcon.warning, "m3 may still go down.", "a is healthy. No open questions."));
    }

    @Test
    void pointsToTheWarningsOfEarlierRuns() {
        Headline calm = headline(0, 0, cluster("a").checked(OK));

        assertThat(calm.withWarningsFor(List.of())).isEqualTo(calm);
        assertThat(calm.withWarningsFor(List.of("a")))
                .isEqualTo(new Headline(
                        StatusIcon.warning, "a is healthy.", "Read the warnings for a below. No open questions."));
    }

    @Test
    void isNotGreenDuringAShutdown() {
        assertThat(headline(0, 0, cluster("a").checked(OK).running("Shutdown")))
                .isEqualTo(new Headline(StatusIcon.work, "a: “Shutdown” is running.", "No open questions."));
    }

    @Test
    void isNotGreenAfterARunUntilTheClusterIsCheckedAgain() {
        assertThat(headline(0, 0, cluster("a").checked(OK).ran("ceph-scrub", "", "Done"))
                        .sign())
                .isEqualTo(StatusIcon.over);
        assertThat(headline(0, 0, cluster("a").ran("ceph-scrub", "", "Done").checked(OK))
                        .sign())
                .isEqualTo(StatusIcon.good);
    }

    @Test
    void isCalmButNotGreenWhileAClusterIsUnchecked() {
        assertThat(headline(0, 0, cluster("a")).sign()).isEqualTo(StatusIcon.over);
        assertThat(headline(0, 0, cluster("a"), cluster("b").checked(OK)))
                .isEqualTo(new Headline(
                        StatusIcon.over,
                        "1 of 2 clusters is healthy. The rest have no current check.",
                        "No open questions."));
    }

    @Test
    void tellsTheAgeOfAnOldCheck() {
        List<ClusterNow> clusters = List.of(cluster("a").checked(OK).now());

        assertThat(Headline.of(clusters, 0, Duration.ZERO, 0, CephCluster.NOW.plus(Duration.ofDays(3)))
                        .detail())
                .endsWith("The oldest check was 3 days ago.");
    }

    @Test
    void aQuestionIsTheHeadlineIfAllIsWell() {
        assertThat(headline(1, 0, cluster("a").checked(OK).heldBy("Shutdown", true, null)))
                .isEqualTo(new Headline(StatusIcon.waits, "1 open question, asked 23 min ago.", ""));
    }

    @Test
    void theLastRunSpeaksOnlyWhileNoNewerStateExists() {
        CephCluster aborted = cluster("a").checked(OK).ran("ceph-stop-host", "ce-2", "Aborted");

        assertThat(headline(0, 0, aborted))
                .extracting(Headline::sign, Headline::sentence)
                .containsExactly(StatusIcon.bad, "a/ce-2: Aborted.");
        assertThat(headline(0, 0, aborted.checked(OK)).sentence()).isEqualTo("a is healthy.");
    }

    @Test
    void aKeptLockAndAStuckStepAreTrouble() {
        assertThat(headline(0, 1, cluster("a").checked(OK).heldBy("Shutdown", false, RetainedLockReason.unknown)))
                .extracting(Headline::sign, Headline::sentence)
                .containsExactly(StatusIcon.bad, "a: Effect unknown. 1 step is stuck.");
    }

    @Test
    void countsTheClustersThatItDoesNotName() {
        CephCluster[] five = Stream.of("a", "b", "c", "d", "e")
                .map(name -> cluster(name).checked(WARNING))
                .toArray(CephCluster[]::new);

        assertThat(headline(0, 0, five).sentence()).endsWith("c is degraded. 2 more clusters need attention.");
    }
}

package io.quiesce.web.overview;

import static io.quiesce.core.command.NodePresence.DOWN;
import static io.quiesce.core.command.NodePresence.UP;
import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.web.live.NodeSeen;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the cells of a cluster's row: state, hosts, and readiness or run. */
class ClusterRowTest {

    private final CephCluster cluster = new CephCluster("ceph-lab");

    private Activity activity() {
        return Activity.of(cluster.now(), CephCluster.RUNBOOKS, CephCluster.TIME);
    }

    private void assertState(StatusIcon statusIcon, String label, String reason) {
        assertThat(cluster.now().state())
                .extracting(StateNow::sign, StateNow::label, StateNow::reason)
                .containsExactly(statusIcon, label, reason);
    }

    @Test
    void theStateSaysHowItRelatesToTheRuns() {
        assertState(StatusIcon.over, "Not checked yet", "");
        cluster.checked(OK);
        assertState(StatusIcon.ok, "Healthy", "");
        cluster.running("ceph-shutdown");
        assertState(StatusIcon.over, "Before this run: healthy", "");
        cluster.checked(WARNING);
        assertState(StatusIcon.expected, "Degraded during the run", "2 OSDs are down.");
        cluster.checked(CRITICAL);
        assertState(StatusIcon.bad, "Down", "2 OSDs are down.");
        cluster.ran("ceph-restart", "", "Done");
        assertState(StatusIcon.over, "Not checked since the last run", "");
    }

    @Test
    void namesOnlyTheHostsThatAreNotOn() {
        assertThat(summary(UP, UP)).isEqualTo("2 on");
        assertThat(summary(DOWN, UP, NodePresence.UNKNOWN)).isEqualTo("ce-1 off; ce-3 unknown");
        assertThat(summary(DOWN, DOWN)).isEqualTo("2 off");
        assertThat(summary(UP, DOWN, DOWN, DOWN, DOWN, DOWN)).isEqualTo("ce-2, ce-3, ce-4 and 2 more off");
        assertThat(new Hosts(List.of(new NodeSeen("ce-1", NodePresence.UNKNOWN, null))).summary())
                .isEqualTo("1 not seen yet");
    }

    private static String summary(NodePresence... hosts) {
        return new CephCluster("a").hosts(hosts).now().hosts().summary();
    }

    @Test
    void theWorstReadinessIsAmberOnlyIfTheStateLooksFine() {
        cluster.checked(OK)
                .planned("ceph-stop-host", Answer.READY, "")
                .planned("ceph-shutdown", Answer.BLOCKED, "No BMC.");
        assertThat(activity())
                .isEqualTo(new Activity(
                        StatusIcon.warning,
                        "A shutdown would be blocked",
                        "checked 03:00 · No BMC.",
                        "plan-of-ceph-shutdown"));

        cluster.checked(WARNING);
        assertThat(activity().sign()).isNull();
        assertThat(activity().detail()).startsWith("checked 03:00, before this problem");
    }

    @Test
    void theRunThatExplainsAnOutageComesBeforeTheReadiness() {
        cluster.planned("ceph-shutdown", Answer.READY, "")
                .ran("ceph-shutdown", "", "Aborted")
                .checked(CRITICAL);
        assertThat(activity().runId()).isEqualTo("last-run");

        cluster.checked(OK);
        assertThat(activity().runId()).isEqualTo("plan-of-ceph-shutdown");
    }

    @Test
    void timesAreAsShortAsTheDayAllows() {
        PageTime time = new PageTime(CephCluster.NOW, ZoneId.of("Europe/Brussels"));

        assertThat(time.text(Instant.parse("2026-03-13T23:30:00Z"))).isEqualTo("00:30");
        assertThat(time.text(Instant.parse("2026-03-13T22:30:00Z"))).isEqualTo("Fri 23:30");
        assertThat(time.text(Instant.parse("2026-03-07T12:00:00Z"))).isEqualTo("2026-03-07 13:00");
    }
}

package io.quiesce.web.overview;

import static io.quiesce.core.command.NodePresence.DOWN;
import static io.quiesce.core.command.NodePresence.UP;
import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.web.history.StartableRunbook;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StartMenuTest {

    private final CephCluster cluster = new CephCluster("ceph-lab");

    private Map<String, String> notNow(Instant now) {
        return StartMenu.of(cluster.now(), CephCluster.RUNBOOKS, now).notNow().stream()
                .collect(Collectors.toMap(each -> each.runbook().key(), StartMenu.NotNow::why));
    }

    @Test
    void offersAllRunbooksOfTheStackIfNothingIsKnown() {
        assertThat(StartMenu.of(cluster.now(), CephCluster.RUNBOOKS, CephCluster.NOW)
                        .possible())
                .extracting(StartableRunbook::key)
                .containsExactly("ceph-restart", "ceph-scrub", "ceph-shutdown", "ceph-start-host", "ceph-stop-host");
    }

    @Test
    void aWholeClusterHasNothingToBringBack() {
        cluster.hosts(UP, UP).checked(OK);

        assertThat(notNow(CephCluster.NOW))
                .containsOnlyKeys("ceph-restart", "ceph-start-host")
                .containsValue("nothing is off or stopped");
    }

    @Test
    void aRestartIsOfferedIfAllHostsAreOnButNoDataIsServed() {
        cluster.hosts(UP, UP).ran("ceph-shutdown", "", "Aborted").checked(CRITICAL);

        assertThat(notNow(CephCluster.NOW)).isEmpty();
    }

    @Test
    void nothingIsStoppedWhileAllHostsWereSeenOffLately() {
        cluster.hosts(DOWN, DOWN);

        assertThat(notNow(CephCluster.NOW))
                .containsOnlyKeys("ceph-shutdown", "ceph-stop-host")
                .containsValue("all hosts are off");
        assertThat(notNow(CephCluster.NOW.plusSeconds(3600))).isEmpty();
    }

    @Test
    void aClusterIsNotShutDownAgainUntilItServesData() {
        cluster.hosts(DOWN, UP).ran("ceph-shutdown", "", "Done").checked(CRITICAL);
        assertThat(notNow(CephCluster.NOW)).containsEntry("ceph-shutdown", "the cluster is shut down");

        cluster.checked(WARNING);
        assertThat(notNow(CephCluster.NOW)).isEmpty();
    }

    @Test
    void oneStoppedHostRulesNothingOut() {
        cluster.hosts(DOWN, UP).ran("ceph-stop-host", "ce-1", "Done");

        assertThat(notNow(CephCluster.NOW)).isEmpty();
    }
}

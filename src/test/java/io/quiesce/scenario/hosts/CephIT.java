package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of Ceph goes down and comes back by diagrams alone. */
class CephIT extends CephScenarioIT {

    @Test
    void theClusterGoesDownInOrderAndComesBack() {
        assertEnd(approved("ceph-shutdown", WHOLE), "End_ClusterIsOff");

        assertThat(hosts.off()).containsExactly("ce-1", "ce-2", "ce-3", "ce-4");
        assertThat(happened("flag set")).containsExactly("noout");
        List<String> stopped = happened("service stopped");
        assertThat(stopped).hasSize(12).doesNotHaveDuplicates().startsWith("ledger");
        assertThat(stopped.subList(1, 6)).allMatch(unit -> unit.startsWith("ceph-osd@"));
        assertThat(stopped.subList(9, 12)).allMatch(unit -> unit.startsWith("ceph-mon@"));

        assertEnd(approved("ceph-restart", WHOLE), "End_ClusterIsBack");

        assertThat(happened("flag unset")).containsExactly("noout");
        assertWhole();
    }

    @Test
    void oneHostGoesAndComesBackAndMeanwhileNoOtherMayGo() {
        assertEnd(approved("ceph-stop-host", of("ce-1")), "End_HostIsOff");
        assertThat(hosts.off()).containsExactly("ce-1");
        assertThat(happened("host flag set")).containsExactly("noout ce-1");
        assertThat(happened("manager failed")).containsExactly("ce-1");

        Run second = approved("ceph-stop-host", of("ce-2"));
        assertThat(second.shown("Task_ResolveFailure", "failure").toString())
                .contains("unsafe to stop osd(s) at this time (5 PGs are or would become offline)");
        second.decide("operator", "Task_ResolveFailure", "abandon");
        assertEnd(second, "End_StopAbandoned");
        assertThat(hosts.off()).as("nothing was touched").containsExactly("ce-1");
        assertThat(happened("host flag set")).containsExactly("noout ce-1");

        assertEnd(approved("ceph-start-host", of("ce-1")), "End_HostIsBack");

        assertThat(happened("host flag unset")).containsExactly("noout ce-1");
        assertThat(happened("image closed")).as("the client worked on").isEmpty();
        assertWhole();
    }

    @Tag("matrix")
    @Test
    void theShutdownWaitsForAClientThatDoesNotLetGo() {
        hosts.fault("ce-c1", "image-held", Map.of());
        Run run = approved("ceph-shutdown", WHOLE);

        assertThat(run.shown("Task_DecideLongWait", "drain").toString()).contains("10.79.0.15:0 uses rbd_header.");
        assertThat(happened("service stopped")).containsExactly("ledger");
        hosts.mend("ce-c1", "image-held");

        assertEnd(run, "End_ClusterIsOff");
    }
}

package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Ceph cluster goes down and comes back by diagrams and scripts alone. */
@Tag(Part.LAB)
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
    void theSecondOfThreeMonitorsIsBlockedAndItsRemedyStartsTheFirst() {
        hosts.fault("ce-1", "full-domain-name", Map.of());
        List.of("ce-2", "ce-3").forEach(node -> hosts.fault(node, "only-admin-key", Map.of()));
        assertEnd(approved("ceph-stop-host", variablesFor("ce-1")), "End_HostIsOff");
        assertThat(hosts.off()).containsExactly("ce-1");
        assertThat(happened("manager failed")).containsExactly("ce-1");

        Run second = start("ceph-stop-host", variablesFor("ce-2"));

        assertThat(second.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve"))
                        .status())
                .isBetween(400, 499);
        JsonNode plan = page(second).path("plan");
        assertThat(plan.path("blocked").asBoolean()).isTrue();
        assertThat(plan.at("/remedies/0/button/label").asText()).isEqualTo("Start ce-1");
        second.decide("operator", "Task_ApprovePlan", "reject");
        assertEnd(second, "End_PlanWasRejected");

        Run remedy = press(plan.at("/remedies/0/button"));
        remedy.approve();

        assertEnd(remedy, "End_HostIsBack");
        assertThat(happened("host flag set")).containsExactly("noout osd.0");
        assertThat(happened("host flag unset")).containsExactly("noout osd.0");
        assertThat(happened("image closed")).as("the client worked on").isEmpty();
        assertWhole();
    }

    @Test
    void aShutdownWaitsForAClientAndTheRestartKeepsAFlagAndADeadOsd() {
        hosts.fault("ce-4", "osd-dead", Map.of());
        hosts.fault("ce-3", "cephfs", Map.of("ranks", 5));
        hosts.fault("ce-c1", "cephfs-client", Map.of());
        hosts.fault("ce-2", "only-admin-key", Map.of());
        awaitOutput("ce-2", "ceph osd set noout; ceph mds stat", "5 up:active");
        Run shutdown = approved("ceph-shutdown", WHOLE);

        assertThat(shutdown.shown("Task_DecideLongWait", "drain").toString()).contains("CephFS share on ce-c1");
        assertThat(happened("service stopped")).containsExactly("ledger");
        hosts.fix("ce-c1", "cephfs-client");
        assertEnd(shutdown, "End_ClusterIsOff");
        assertThat(happened("file system down")).containsExactly("share");

        assertEnd(approved("ceph-restart", WHOLE), "End_ClusterIsBack");

        assertThat(happened("flag unset")).isEmpty();
        assertThat(byHand("ce-2", "ceph health; ceph osd stat")).contains("noout flag(s) set", "4 up", "4 in");
        assertThat(happened("service started")).contains("ledger").doesNotContain("ceph-osd@4");
        awaitOutput("ce-2", "ceph mds stat", "5 up:active");
    }

    @Test
    void aMonitorHostThatStaysOffIsAskedAboutOnce() {
        assertEnd(approved("ceph-shutdown", WHOLE), "End_ClusterIsOff");
        hosts.fault("ce-1", "bmc-dead", Map.of());
        Run restart = approved("ceph-restart", WHOLE);

        restart.resolveFailure("ce-1", "skip");

        assertEnd(restart, "End_ClusterIsBack");
        assertThat(hosts.off()).containsExactly("ce-1");
        awaitOutput("ce-2", "rbd status vms/ledger", "watcher=10.79.0.15");
    }
}

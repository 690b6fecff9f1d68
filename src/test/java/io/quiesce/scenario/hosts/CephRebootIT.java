package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.Run;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scripts of a rolling reboot work on the lab's Ceph cluster. */
@Tag(Part.LAB)
class CephRebootIT extends CephScenarioIT {

    /** The hosts ce-1 and ce-4 share a rack, and the active manager is on ce-1. */
    @Test
    void hostsRebootInTurnUnderOneApprovalButNoRackThatHoldsTwoCopies() {
        Run rack = start("ceph-reboot-host", of("ce-1,ce-4"));
        assertThat(rack.shown("Task_ApprovePlan", "planView").toString()).contains("Without osd.0, osd.3 and osd.4");
        assertThat(page(rack).at("/plan/blocked").asBoolean()).isTrue();
        rack.decide("operator", "Task_ApprovePlan", "reject");
        assertEnd(rack, "End_PlanWasRejected");

        assertEnd(approved("ceph-rolling-reboot", Run.with(WHOLE, "onlyNodes", "ce-1, ce-2")), "End_NodesAreRebooted");

        assertThat(hosts.effects().stream().map(effect -> effect.effect() + " " + effect.object()))
                .containsSubsequence(
                        "host flag set noout osd.1",
                        "service stopped ceph-osd@1",
                        "reboot requested ce-2",
                        "host flag unset noout osd.1",
                        "host flag set noout osd.0",
                        "manager failed ce-1",
                        "service stopped ceph-osd@0",
                        "reboot requested ce-1",
                        "host flag unset noout osd.0");
        assertThat(happened("reboot requested")).hasSize(2);
        assertThat(happened("image closed")).as("the client worked on").isEmpty();
        assertWhole();
    }
}

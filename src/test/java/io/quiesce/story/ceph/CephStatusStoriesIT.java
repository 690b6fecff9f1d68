package io.quiesce.story.ceph;

import static io.quiesce.core.facts.ClusterState.Service.DEGRADED;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_DATA;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_NO_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The state of a Ceph cluster. */
@Tag(Part.STORIES)
class CephStatusStoriesIT extends StatusStory<ScriptedCeph> {

    private static final String NOOUT = "noout is set";
    private static final String STOPPED = "Ceph daemons are stopped";
    private static final String CEPHFS = "CephFS (if there is any) is down";

    @Autowired
    private OpenChanges changes;

    CephStatusStoriesIT() {
        super(ScriptedCeph::new);
    }

    @Test
    void theStateFollowsTheChecksUntilNoHostAnswers() {
        assertThat(checkNow().service()).isEqualTo(SERVES_DATA);

        hosts.answer("check-flags --only=others", 1, "noout is set.");
        ClusterState flagged = checkNow();
        assertThat(flagged.service()).isEqualTo(DEGRADED);
        assertThat(flagged.problems()).extracting(CheckResult::sentence).containsExactly("noout is set.");

        hosts.nodes().forEach(hosts::cutPower);
        assertThat(checkNow().service()).isEqualTo(SERVES_NO_DATA);
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void whatAShutdownHasLeftIsListedUntilTheStatusSeesItUndoneByHand() {
        hosts.answer("stop-daemons mon", 1, "mon.ce-1 did not stop.");
        hosts.answer("check-flags", 1, "noout is set.");
        hosts.answer("check-daemons", 1, "Ceph daemons are stopped.");
        StoryRun run = start("ceph-shutdown").approve();
        run.failsAt("Task_ActByCommand");
        run.abort();
        run.endsAt("End_ShutdownAborted");
        settle();
        assertThat(drawnChanges()).contains(": " + NOOUT, ": " + CEPHFS, "ce-1: " + STOPPED, "ce-4: " + STOPPED);

        hosts.answer("check-flags --only=noout", 0, "No noout is left from Quiesce.");
        hosts.fix("check-daemons");
        checkNow();

        assertThat(drawnChanges()).containsExactly(": " + CEPHFS);
    }

    @ParameterizedTest
    @CsvSource({"ceph-start-host", "ceph-restart"})
    void whatTheStopOfAHostHasLeftIsClosedByTheRunThatBringsItBack(String runbook) {
        hosts.answer("check-daemons", 1, "Ceph daemons are stopped.");
        hosts.answer("check-flags --only=noout", 1, "noout is set on ce-4.");
        start("ceph-stop-host", Map.of("node", "ce-4")).approve().endsAt("End_HostIsOff");
        settle();
        assertThat(drawnChanges()).containsExactlyInAnyOrder("ce-4: " + NOOUT, "ce-4: " + STOPPED);
        boolean ofOneHost = runbook.endsWith("-host");
        if (!ofOneHost) {
            hosts.fix("check-flags --only=noout");
        }

        start(runbook, ofOneHost ? Map.of("node", "ce-4") : Map.of())
                .approve()
                .endsAt(ofOneHost ? "End_HostIsBack" : "End_ClusterIsBack");

        assertThat(drawnChanges()).isEmpty();
    }

    private List<String> drawnChanges() {
        return changes.findByCluster(hosts.name()).stream()
                .filter(change -> change.is(OpenChange.DRAWN))
                .map(change -> change.node() + ": " + change.phrase())
                .toList();
    }
}

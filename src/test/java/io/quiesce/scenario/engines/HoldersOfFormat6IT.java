package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.FAILOVER;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After an upgrade from 1.3.0, no group with a program and a mount is stopped while a backup holds that mount. */
@Tag(Part.UPGRADE)
class HoldersOfFormat6IT extends MixedGroupsLeft {

    /** A run that has listed a node's open files this often is waiting for their holder. */
    private static final int PROBES_OF_A_WAIT = 4;

    @Test
    void anApprovedLeaveWaitsForTheBackup() {
        assertHasLeftAsApproved(outwaitBackup(VX, "vx-3", this::continueApprovedLeave));
    }

    @Test
    void anApprovedRejoinWaitsForTheBackupOnTheOtherNode() {
        assertHasRejoinedAsApproved(outwaitBackup(BARE, "vb-1", this::continueApprovedRejoin));
    }

    @Test
    void aNewRejoinWaitsForTheBackupOnTheOtherNode() {
        Run rejoin = planRejoin();

        outwaitBackup(FAILOVER, "vf-1", () -> {
            rejoin.approve();
            return rejoin;
        });

        assertIsBackWithItsGroup(rejoin, FAILOVER, "vf-2");
    }

    /** Lets the run go on under a backup, and ends the backup once the run waits or asks. Returns the ended run. */
    private Run outwaitBackup(String cluster, String node, Supplier<Run> goOn) {
        LabHosts hosts = upgrade.hosts(cluster);
        hosts.fault(node, "process-holder", Map.of("target", "/dbdata", "command", "tar"));
        List<String> requestsBefore = groupRequests(cluster);
        long probesBefore = probes(hosts, node);

        Run run = goOn.get();

        polling().until(() -> {
            boolean isHeld = !run.tasks().isEmpty() || probes(hosts, node) >= probesBefore + PROBES_OF_A_WAIT;
            assertThat(groupRequests(cluster))
                    .as("requests while tar holds /dbdata")
                    .isEqualTo(requestsBefore);
            assertThat(run.ended()).as("has ended").isFalse();
            return isHeld;
        });
        hosts.fix(node, "process-holder");
        polling().until(() -> {
            assertThat(run.incidents()).isEmpty();
            if (run.tasks().contains(FAILURE)) {
                run.decide("operator", FAILURE, "retry");
            }
            return run.ended();
        });
        return run;
    }

    /**
     * Only a request for the group unmounts. A new plan may stop the database before the wait: the lab of 1.3.0 gave it no
     * process after its switch, so the run cannot tell that the backup is foreign.
     */
    private List<String> groupRequests(String cluster) {
        return requests(cluster).stream()
                .filter(request -> request.startsWith("hagrp"))
                .toList();
    }

    private static long probes(LabHosts hosts, String node) {
        return hosts.journal(node).stream()
                .filter(line -> line.contains("lsof"))
                .count();
    }

    private static ConditionFactory polling() {
        return await().atMost(Run.PATIENCE).pollInterval(Duration.ofMillis(500));
    }
}

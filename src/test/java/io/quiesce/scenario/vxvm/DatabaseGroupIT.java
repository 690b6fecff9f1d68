package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The node vf-2 leaves and rejoins with groups that have both programs and mounts. The lab is the judge. */
@Tag(Part.LAB)
class DatabaseGroupIT extends LayoutScenarioIT {

    private static final Map<String, Object> BACKUP = Map.of("target", "/dbdata", "command", "tar");

    @Override
    public String cluster() {
        return "vx-lab-failover";
    }

    @Test
    void theDatabaseRunsOnWhileTheLeaveWaitsForABackup() throws IOException {
        layout.apply("parallel-database");
        hosts.fault("vf-2", "process-holder", BACKUP);
        Run leave = startImpatient(LEAVE);

        leave.awaitTask("Task_DecideLongDrain");
        assertThat(layout.inService()).contains("vf-2 tar", "vf-2 ora_dbw0_sales", "vf-2 /dbdata");
        hosts.fix("vf-2", "process-holder");

        assertEndsGreen(leave, LEFT);
        assertThat(history())
                .containsSubsequence(
                        "vf-2 process ended tar",
                        "vf-2 resource offline db",
                        "vf-2 unmounted /dbdata",
                        "vf-2 leave begun vf-2");
    }

    @Test
    void theRejoinAsksBeforeItMovesADatabaseAwayFromABackup() throws IOException {
        layout.apply("failover-database");
        Set<String> before = layout.inService();
        assertEndsGreen(leaving("vf-2"), LEFT);
        hosts.fault("vf-1", "process-holder", BACKUP);
        Run rejoin = startImpatient(REJOIN);

        rejoin.awaitTask("Task_DecideBusyMounts");
        assertThat(layout.inService()).contains("vf-1 tar", "vf-1 ora_dbw0_sales", "vf-1 /dbdata");
        hosts.fix("vf-1", "process-holder");

        assertEndsGreen(rejoin, BACK);
        assertThat(layout.inService()).isEqualTo(before);
        assertThat(history())
                .containsSubsequence(
                        "vf-1 process ended tar",
                        "vf-1 resource offline db",
                        "vf-1 unmounted /dbdata",
                        "vf-2 mounted /dbdata");
    }

    @Test
    void clusterwareInTheCvmGroupStopsAfterItsDatabaseAndComesBack() throws IOException {
        layout.apply("clusterware-in-cvm-group");
        Set<String> before = layout.inService();

        assertEndsGreen(leaving("vf-2"), LEFT);
        assertThat(history())
                .containsSubsequence(
                        "vf-2 group offline db_grp",
                        "vf-2 resource offline cssd",
                        "vf-2 unmounted /vote",
                        "vf-2 leave begun vf-2");

        assertEndsGreen(rejoining("vf-2"), BACK);
        assertThat(layout.inService()).isEqualTo(before);
    }

    private Run startImpatient(String runbook) {
        Run run = start(runbook, Run.with(variablesFor("vf-2"), "drainLimit", "PT5S"));
        run.approve();
        return run;
    }
}

package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** An operator moves a database off its node and back in Tasklist, each time while a backup holds its mount. */
@Tag(Part.BROWSER)
class BackupInTasklistIT extends LeaveInTasklistIT {

    @Test
    void eachBackupFinishesUnharmedWhileTheDatabaseRuns() throws IOException {
        layout.apply("failover-database");
        Set<String> before = layout.inService();
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");

        beginBackup("vf-2");
        Run leave = startAndApprove(tasklist, LEAVE, "10s");
        finishBackupOnceAsked(tasklist, "Decide on long drain", "vf-2");
        tasklist.follows("Node has left cleanly");
        assertEndsGreen(leave, LEFT);

        beginBackup("vf-1");
        Run rejoin = startAndApprove(tasklist, "vxvm-rejoin", "10s");
        finishBackupOnceAsked(tasklist, "Decide on busy mounts", "vf-1");
        tasklist.follows("Node is back");
        assertEndsGreen(rejoin, BACK);
        assertThat(layout.inService()).isEqualTo(before);
    }

    private void beginBackup(String node) {
        hosts.fault(node, "process-holder", Map.of("target", "/dbdata", "command", "tar"));
    }

    private void finishBackupOnceAsked(Tasklist tasklist, String question, String node) throws IOException {
        tasklist.opensWithAnswersInSight(question);
        new OurPages(browser).sees(By.className("ask-all"), "(tar, user root)");
        assertThat(layout.inService()).contains(node + " tar", node + " ora_dbw0_sales", node + " /dbdata");
        hosts.fix(node, "process-holder");
    }
}

package io.quiesce.story.finalcheck;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.story.Story;
import io.quiesce.story.StoryInventory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The final check of the shipped stacks of scripts, with the sentences and objects that their status scripts print. */
@Tag(Part.STORIES)
class ScriptStackFinalCheckIT extends Story<ScriptStackFinalCheckIT.Members> {

    private static final String BACK = "End_HostIsBack";

    ScriptStackFinalCheckIT() {
        super(Members::new);
    }

    static final class Members extends ScriptedCluster {

        private volatile String status = "";

        Members(Clock clock) {
            super("hosts", clock, "db-1", "db-2");
            application("ledger", "db-1");
            on(
                    "scripts/.*",
                    (node, line) -> line.endsWith("/status.py")
                            ? new CommandResult.Exited(
                                    status.contains("object:") ? 1 : 0, Output.of(status + "\n"), Output.EMPTY)
                            : prints("OK"));
        }
    }

    private StoryRun reboot(String stack, String before, String after) {
        saveInventory(StoryInventory.USUAL.replaceFirst(
                "(?s)stack: hosts(.*?) +schedule:.*?(?=    - name: ceph)", "stack: " + stack + "$1"));
        hosts.status = before;
        StoryRun run = start(stack + "-reboot-host", Map.of("node", "db-1")).approve();
        run.until("the reboot", () -> hosts.off().contains("db-1"));
        hosts.status = after;
        return run;
    }

    @Test
    void aNewLeaderIsNoLoss() {
        reboot("patroni", "db-1 leads, and all replicas stream.", "db-2 leads, and all replicas stream.")
                .endsWithoutLossAt(BACK);
    }

    @Test
    void aProblemFromBeforeIsNoLoss() {
        String problem = " leads, but etcd on w-1 is not healthy.\nobject: etcd on w-1 is not healthy: ";

        reboot("patroni", "db-1" + problem + "timed out", "db-2" + problem + "refused")
                .endsWithoutLossAt(BACK);
    }

    @Test
    void aResourceThatHasFailedSinceIsNamed() {
        reboot("pacemaker", "All nodes are online, and all resources run.", "till has failed.\nobject: till has failed")
                .endsWithWarningAt(BACK, "till");
    }
}

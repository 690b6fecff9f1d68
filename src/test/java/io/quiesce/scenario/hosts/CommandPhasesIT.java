package io.quiesce.scenario.hosts;

import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shipped phase <i>Run command, ask if it fails</i>, with a real shell and real job directories. */
@Tag(Part.LAB)
class CommandPhasesIT extends DrawnScenarioIT {

    private static final String BACKUP =
            "echo begin >> backup.log; until [ -e released ]; do sleep 1; done; echo end >> backup.log";

    @Test
    void neitherRetryNorWaitStartsASecondCopyOrRepeatsAFinishedNode() throws IOException {
        List<List<String>> steps = List.of(
                List.of("Call_Backup", "Back up", "Run command, ask if it fails"),
                List.of("Call_Stop", "Stop here", "Run command, ask if it fails"));
        List<List<String>> fields = List.of(
                List.of("Call_Backup", "Nodes", "all"),
                List.of("Call_Backup", "Command", BACKUP),
                List.of("Call_Backup", "Does it change something?", "yes"),
                List.of("Call_Backup", "Timeout", "PT2S"),
                List.of("Call_Stop", "Nodes", "primary"),
                List.of("Call_Stop", "Does it change something?", "yes"),
                List.of("Call_Stop", "Command", "exit 3"));
        Map<String, String> copy = Map.of("ID", "hosts-backup", "Name", "Back up");
        deployed("hosts-backup", drawn("hosts-shutdown", copy, "Call_Applications", steps, fields), 200);
        byHand("db-1", ": > released");
        Run run = start("hosts-backup", START);
        run.approve();

        run.resolveFailure(TIMED_OUT, "db-2", "retry");
        run.resolveFailure(TIMED_OUT, "db-2", "wait");
        run.awaitTask("Task_ResolveFailure");
        byHand("db-2", ": > released");
        run.resolveFailure(TIMED_OUT, "db-2", "wait");
        run.awaitTask("Task_ResolveFailure");

        assertThat(byHand("db-1", "cat backup.log")).isEqualTo("begin\nend\n");
        assertThat(byHand("db-2", "cat backup.log")).isEqualTo("begin\nend\n");
        run.resolveFailure("exit code 3", "abandon");
        run.end();
        assertThat(byHand("db-2", "ls .quiesce")).isEmpty();
    }
}

package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An editor who only chooses templates gets a runbook that is accepted and that runs. */
class TemplateRunbookTest {

    private static final String ID = "ceph-shutdown-of-templates";

    private static final Map<String, String> FILES = TemplateRunbook.files(ID);

    @Test
    void passesEveryRule() {
        assertThat(FILES).hasSizeGreaterThan(8);
        assertThat(Shipped.broken(FILES)).isEqualTo(List.of());
    }

    @Test
    void runsThroughEveryQuestionToItsEnd() {
        try (DryRun run = new DryRun(FILES)) {
            run.sets("runCommand", "users", "2")
                    .sets("sampleCommand", "drained", true)
                    .sets("waitUntilHostsAreOff", "hostsLeftOut", false)
                    .sets("waitUntilHostsAnswer", "hostsLeftOut", false)
                    .start(ID, Map.of("drainLimit", "PT30M", "cluster", "quarry"))
                    .answer("Task_ApprovePlan", "approve");
            assertThat(run.variable("question")).isEqualTo("Have all users of quarry logged out?");

            run.answer("Task_AskForUsers", "no")
                    .answer("Task_DecideOnUsers", "proceed")
                    .answer("Task_ConfirmForce", "refuse")
                    .fail("runCommand")
                    .answer("Task_AskForUsers", "yes")
                    .answer("Task_ResolveCount", "skip");

            assertThat(run.end()).isEqualTo("End_Done");
            assertThat(run.variable("onOutcome")).isEqualTo("done");
            assertThat(run.steps())
                    .contains("notifyPeople", "sampleCommand", "actByCommand", "shutDownHosts", "switchOnHosts");
        }
    }
}

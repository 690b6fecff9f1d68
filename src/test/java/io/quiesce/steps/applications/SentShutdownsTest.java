package io.quiesce.steps.applications;

import static io.quiesce.steps.machines.ApprovedRun.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.remote.hosts.Reboot;
import io.quiesce.steps.machines.ApprovedRun;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The answer to a reboot was lost, and the step polls for it. */
class SentShutdownsTest {

    private static final String ANY = "(?s).*";

    private final ApprovedRun run = new ApprovedRun();

    @BeforeEach
    void loseTheAnswer() {
        run.hosts.when(ANY).losesTheLine();
        sendIn("first");
        assertThat(open()).map(OpenChange::kind).containsExactly(OpenChange.REBOOT);
    }

    @Test
    void aLateRefusalClosesTheEntry() {
        run.hosts.when(ANY).exits(1, "", "Access denied");

        sendIn("first");

        assertThat(open()).isEmpty();
    }

    @Test
    void silenceDoesNotCloseTheEntry() {
        run.hosts.when(ANY).isNotStarted(Reason.REFUSED);

        sendIn("first");
        run.shutdowns.refresh(run.context(Instant.EPOCH), List.of("p2"));

        assertThat(open()).hasSize(1);
    }

    @Test
    void aPollInTheNewBootDoesNotCountAsANewRequest() {
        List<OpenChange> before = open();

        sendIn("second");

        assertThat(open()).isEqualTo(before);
    }

    private void sendIn(String bootId) {
        run.shutdowns.send(
                run.context(Instant.EPOCH), new Target(CLUSTER, "p2"), Reboot.request("id-p2", "first"), bootId);
    }

    private List<OpenChange> open() {
        return run.changes.findByCluster(CLUSTER);
    }
}

package io.quiesce.steps.power;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.steps.support.StepFailureReason.BMC_LOGIN_REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource;
import io.quiesce.run.step.Outcome;
import io.quiesce.steps.machines.ApprovedRun;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.PresenceProbe;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The wait of every stack, reached through the step of Ceph and plain hosts. */
class PowerWaitTest {

    private static final Bmc BMC = new Bmc.Redfish(
            URI.create("https://bmc.invalid"),
            "admin",
            new SecretSource.SecretVariable("BMC"),
            Optional.empty(),
            Optional.empty(),
            RedfishLogin.BASIC);

    private final ApprovedRun run = new ApprovedRun();

    private Outcome waitUntilOff(Duration waited) {
        Cluster plain = run.inventory.require(ApprovedRun.CLUSTER);
        Inventory withBmcs = new Inventory(List.of(new Cluster(
                plain.name(),
                plain.stack(),
                plain.nodes().stream()
                        .map(node -> new Node(
                                node.name(), node.address(), node.port(), node.roles(), node.ssh(), Optional.of(BMC)))
                        .toList(),
                List.of(),
                List.of())));
        PresenceProbe presenceProbe = new PresenceProbe(run.fanOut, withBmcs, (target, presence) -> {});
        PowerWait power = new PowerWait(presenceProbe, run.bmcs, run.rebootDetector, run.settings, run.shutdowns);
        return new WaitUntilHostsAreOff(power).run(run.context(Instant.now().minus(waited)));
    }

    @Test
    void waitsForANodeThatIsSilentButHasPowerAndThenAllowsTheAutomaticRetry() {
        run.hosts.when("true").isNotStarted(Reason.REFUSED);
        run.hosts.when("p1", "power .*").prints("off\n").when("p2", "power .*").prints("on\n");

        assertThat(waitUntilOff(Duration.ZERO)).isInstanceOf(Outcome.Again.class);
        assertThat(run.memory.get(NodeMemos.OFF)).containsExactly("p1");
        assertThat(waitUntilOff(Duration.ofHours(1)))
                .isInstanceOfSatisfying(
                        Outcome.Failed.class,
                        failed -> assertThat(failed.failure().notDown()).containsExactly("p2"));
    }

    @Test
    void stopsAtOnceWhenTheBmcRefusesTheLogin() {
        run.hosts.when("true").isNotStarted(Reason.REFUSED);
        run.hosts.when("power .*").isNotStarted(Reason.LOGIN_REFUSED);

        assertThat(waitUntilOff(Duration.ZERO)).isInstanceOfSatisfying(Outcome.Failed.class, failed -> {
            assertThatFailure(failed.failure()).hasReason(BMC_LOGIN_REFUSED).isOn("p1", "p2");
            assertThat(failed.failure().notDown()).isEmpty();
        });
    }

    @Test
    void probesOftenAtFirstAndEverMoreSeldom() {
        assertThat(PowerWait.pauseUntilOff(Duration.ZERO)).isEqualTo(Duration.ofMillis(500));
        assertThat(PowerWait.pauseUntilOff(Duration.ofSeconds(10))).isEqualTo(Duration.ofSeconds(1));
        assertThat(PowerWait.pauseUntilOff(Duration.ofHours(1))).isEqualTo(Duration.ofSeconds(2));
    }
}

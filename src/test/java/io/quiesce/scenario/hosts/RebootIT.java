package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.remote.hosts.Reboot;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain host of the lab is patched and rebooted, with real shells and connections. */
@Tag(Part.LAB)
class RebootIT extends ScenarioIT {

    private static final String RUNBOOK = "hosts-reboot-host";
    private static final Map<String, Object> DB_1 =
            Map.of("cluster", "hosts-lab", "reason", "patch day", "node", "db-1");

    @Override
    public String cluster() {
        return "hosts-lab";
    }

    private void assertBack(Run run) {
        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo("End_HostIsBack");
    }

    @Test
    void aHostIsPatchedAndBootsItsNewKernelOnce() {
        Run run = start(RUNBOOK, Run.with(Run.with(DB_1, "patch", true), "onlyIfNeeded", true));
        run.approve();

        assertBack(run);
        assertThat(hosts.effects().stream().map(LabHosts.Effect::effect))
                .containsExactly("service stopped", "kernel installed", "reboot requested", "node off", "node on");
        assertThat(notes(run)).contains("db-1 has rebooted. Kernel before: 6.1.0-28-amd64, now: 6.1.0-29-amd64.");
        assertThat(byHand("db-1", "systemctl is-active ledger; ls /var/run")).isEqualTo("active\n");
        await().atMost(Duration.ofSeconds(30))
                .until(() -> byHand("db-1", "ls .quiesce").isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "during", "after"})
    void aConnectionThatBreaksAtTheCommandCostsNoSecondReboot(String when) {
        hosts.fault("db-1", "drops-line", Map.of("match", "shutdown -r", "when", when));
        Run run = start(RUNBOOK, DB_1);
        run.approve();

        assertBack(run);
        assertThat(hosts.objectsOf("reboot requested")).containsExactly("db-1");
        // a lost launch also loses its removal of earlier directories, which a periodic task repeats later
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(byHand("db-1", "ls .quiesce")).doesNotContain(".reboot\n"));
    }

    @Test
    void theCommandDoesNothingInAnotherBoot() {
        String machine = byHand("db-1", "cat /etc/machine-id").strip();

        assertThat(byHand(
                        "db-1",
                        "(%s) 2>&1; echo $?"
                                .formatted(Reboot.request(machine, "an-earlier-boot")
                                        .line())))
                .isEqualTo("another machine or boot\n77\n");
        assertThat(hosts.effects()).isEmpty();
    }
}

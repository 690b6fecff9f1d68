package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The phases that shut down and switch on the hosts of any stack. */
class HostPhasesTest {

    @ParameterizedTest
    @CsvSource({
        "ceph-shutdown, shut-down-hosts, shutDownHosts, waitUntilHostsAreOff",
        "ceph-restart, switch-on-hosts, switchOnHosts, waitUntilHostsAnswer"
    })
    void skippingAFailedHostStillWaitsForTheOtherHosts(String runbook, String phase, String act, String wait) {
        try (DryRun run = new DryRun(Shipped.runbook(runbook))) {
            run.fail(act)
                    .start(phase, Map.of("nodes", "all"))
                    .tell(act, execution -> {})
                    .sets(wait, "hostsLeftOut", true)
                    .answer("Task_ResolveFailure", "skip");

            assertThat(run.steps()).containsExactly(act, act, wait);
            assertThat(run.end()).isEqualTo("skipped");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "hosts-shutdown, stop-applications, haltApplications",
        "hosts-restart, start-applications, startApplications"
    })
    void skippingAFailedHostGoesOnWithTheApplicationsOfTheOthers(String runbook, String phase, String step) {
        try (DryRun run = new DryRun(Shipped.runbook(runbook))) {
            run.fail(step)
                    .start(phase, Map.of("nodes", "all"))
                    .sets(step, "hostsLeftOut", true)
                    .answer("Task_ResolveFailure", "skip");

            assertThat(run.steps()).containsExactly(step, step);
            assertThat(run.end()).isEqualTo("skipped");
        }
    }
}

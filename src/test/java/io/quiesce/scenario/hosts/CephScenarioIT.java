package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Scenarios on the cluster of Ceph that the lab pretends. */
abstract class CephScenarioIT extends ScenarioIT {

    static final Map<String, Object> WHOLE = Map.of("cluster", "ceph-lab", "reason", "power work");

    @Override
    public String cluster() {
        return "ceph-lab";
    }

    static Map<String, Object> of(String node) {
        return Run.with(WHOLE, "node", node);
    }

    Run approved(String runbook, Map<String, Object> values) {
        Run run = start(runbook, values);
        run.approve();
        return run;
    }

    void assertEnd(Run run, String end) {
        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo(end);
        assertThat(leases()).isZero();
    }

    List<String> happened(String effect) {
        return hosts.objectsOf(effect);
    }

    void assertWhole() {
        assertThat(hosts.off()).isEmpty();
        assertThat(byHand("ce-2", "ceph health; ceph pg stat")).startsWith("HEALTH_OK\n33 pgs: 33 active+clean;");
        await().atMost(Duration.ofSeconds(20))
                .until(() -> byHand("ce-2", "rbd status vms/ledger").contains("watcher=10.79.0.15"));
    }
}

package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.hosts.IdentityCode;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.hosts.BmcCode;
import io.quiesce.steps.support.ApplicationCode;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the information that a plan for hosts of any stack shows besides its steps. */
@Tag("matrix")
class HostPlanIT extends ScenarioIT {

    @Override
    public String cluster() {
        return "ceph-lab";
    }

    @AfterEach
    void forgetTheEarlierRun() {
        jdbc.sql("delete from drawn_record where root_id = 'earlier'").update();
    }

    private ShownFindings findings(String runbook) {
        Run run = start(runbook, Map.of("cluster", cluster(), "reason", "power work"));
        ShownFindings findings = ShownFindings.of(run);
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        return findings;
    }

    @Test
    void namesPowerControlsThatAreSilentBeforeAShutdown() {
        hosts.fault("ce-4", "bmc-dead", Map.of());

        findings("ceph-shutdown").assertHas(BmcCode.SILENT_BEFORE_SHUTDOWN).assertLacks(IdentityCode.ENGINE_HOST);
    }

    @Test
    void namesTheApplicationsThatARestartStarts() {
        jdbc.sql(
                        "insert into drawn_record (root_id, cluster, made_at, body) values ('earlier', ?, current_timestamp, ?)")
                .params(
                        cluster(),
                        """
                        {"values": {}, "visits": {}, "off": [], "started": [],
                         "halted": [{"node": "ce-c1", "application": "ledger"}]}""")
                .update();

        findings("ceph-restart").assertHas(ApplicationCode.STILL_HALTED, "ledger on ce-c1");
    }
}

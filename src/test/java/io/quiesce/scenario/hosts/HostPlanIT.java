package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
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

    private String plan(String runbook) {
        Run run = start(runbook, Map.of("cluster", cluster(), "reason", "power work"));
        String plan = run.shown("Task_ApprovePlan", "planView").toString();
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        return plan;
    }

    @Test
    void namesPowerControlsThatAreSilentBeforeAShutdown() {
        hosts.fault("ce-4", "bmc-dead", Map.of());

        assertThat(plan("ceph-shutdown"))
                .contains("tells nothing", "nor switch it on again")
                .doesNotContain("Quiesce itself runs on this node");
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

        assertThat(plan("ceph-restart")).contains("Earlier runs have halted ledger on ce-c1.");
    }
}

package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.MachinesInMemory;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.plan.Plans;
import io.quiesce.steps.support.LeaveOut;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class ApprovePlanRuleTest {

    private static final String RUN = "run";

    private final Plans plans = PlansInMemory.plans(PlansInMemory.database(), Clock.systemUTC());
    private final ApprovePlanRule rule =
            new ApprovePlanRule(plans, MachinesInMemory.at(Clock.systemUTC()), null, null, null);

    private void planWithFinding(String kind) {
        plans.save(RUN, "ovs", "hash", """
                {"findings": [{"severity": "NEEDS_CONSENT", "subject": "e1", "text": "It is left out.", "kind": "%s"}]}""".formatted(kind), "look");
    }

    @Test
    void onlyApprovingUnflushedVolumesNeedsASecondPerson() {
        planWithFinding(LeaveOut.NOT_FLUSHED);

        assertThat(rule.needsSecondPerson(RUN, "approve")).contains("The plan leaves volumes unflushed.");
        assertThat(rule.needsSecondPerson(RUN, "reject")).isEmpty();

        planWithFinding("left out");
        assertThat(rule.needsSecondPerson(RUN, "approve")).isEmpty();
    }
}

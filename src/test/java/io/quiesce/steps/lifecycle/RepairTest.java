package io.quiesce.steps.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.planning.PlanFixtures;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairTest {

    private static final OpenChange STOPPED = OpenChange.of("n1", OpenChange.APPLICATION, "shop", "shop is stopped");
    private static final DrawnAction START = act("startApplications", "n1");

    private Map<String, String> settings = Map.of();

    private static DrawnAction act(String bean, String nodes) {
        return PlanFixtures.act(bean, bean, Map.of("nodes", nodes));
    }

    private boolean putsBack(OpenChange change, DrawnAction... acts) {
        return new Repair(PlanFixtures.scope(PlanFixtures.TEST_OVS, settings), List.of(acts)).putsBack(change);
    }

    @Test
    void onlyAStartOnItsNodePutsAnApplicationBack() {
        assertThat(putsBack(STOPPED, START)).isTrue();
        assertThat(putsBack(STOPPED, act("startApplications", "n2"), act("runCommand", "n1")))
                .isFalse();
    }

    @Test
    void anApplicationThatIsLeftOutStaysStopped() {
        settings = Map.of("leaveOut", "shop");

        assertThat(putsBack(STOPPED, START)).isFalse();
    }

    @Test
    void aRunThatTakesANodeOutOfServiceIsNoRepair() {
        assertThat(putsBack(STOPPED, act("rebootHosts", "n2"), START)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"drained, true", "muted, false"})
    void aDrawnChangeNeedsATaskThatClearsIt(String clears, boolean repaired) {
        DrawnAction task = PlanFixtures.withProperties(act("runCommand", "n1"), Map.of("clears", clears));

        assertThat(putsBack(OpenChange.of("n1", OpenChange.DRAWN, "drained", "drained"), task))
                .isEqualTo(repaired);
    }

    @ParameterizedTest
    @CsvSource({"node, n1, true", "node, n2, false", "leaveOut, n2, true", "leaveOut, n1, false"})
    void anyOtherChangeNeedsItsRemedyToRunOnItsNode(String setting, String node, boolean repaired) {
        settings = Map.of(setting, node);
        OpenChange unmounted = OpenChange.of("n1", "mount", "/data", "/data is unmounted");

        assertThat(putsBack(unmounted.repairedBy(new Remedy("runbook", "n1")))).isEqualTo(repaired);
        assertThat(putsBack(unmounted.repairedBy(new Remedy("another", "n1")))).isFalse();
        assertThat(putsBack(unmounted)).isFalse();
    }
}

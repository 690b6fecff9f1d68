package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Cluster;
import io.quiesce.steps.planning.PlanFixtures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ScriptEnvironmentTest {

    @Test
    void hasTheFactsAndOnlyThoseSkippedNamesThatAreNodes() {
        Cluster ovs = PlanFixtures.TEST_OVS;
        Map<String, List<String>> facts = Map.of("pools", List.of("a b", "c"));
        Cluster cluster = new Cluster(ovs.name(), ovs.stack(), ovs.nodes(), ovs.vpools(), ovs.applications(), facts);

        assertThat(ScriptEnvironment.sharedVariables(cluster, "run", Set.of("n3", "n1", "ledger")))
                .containsEntry("QUIESCE_FACT_POOLS", "a b\nc")
                .containsEntry("QUIESCE_SKIPPED", "n1 n3");
    }
}

package io.quiesce.steps.children;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.series.Turn;
import io.quiesce.stacks.openvstorage.plan.NodeStopCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MergedFindingsTest {

    private static ChildPlan plan(String node, String... others) {
        Finding warning = Finding.needsConsent(node, NodeStopCode.ARAKOON_TOO_OLD, List.of(others));
        return new ChildPlan(
                new Turn(node, List.of(node), "", null),
                PlannedChild.NONE,
                List.of(warning),
                List.of(),
                List.of(),
                Map.of());
    }

    @Test
    void warningsThatDifferOnlyInTheNodesThatTheyListBecomeOne() {
        List<ChildPlan> plans = List.of(plan("m1", "m2", "m3"), plan("m2", "m1", "m3"), plan("m3", "m1", "m2"));

        assertThat(new MergedFindings("ovs", plans).findings())
                .containsExactly(
                        Finding.needsConsent("m1, m2, m3", NodeStopCode.ARAKOON_TOO_OLD, List.of("m1", "m2", "m3")));
    }
}

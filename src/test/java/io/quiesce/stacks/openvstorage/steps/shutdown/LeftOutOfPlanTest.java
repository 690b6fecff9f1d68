package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.openvstorage.node.Fixtures.toStop;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.SampleCode;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan.Unflushed;
import io.quiesce.stacks.openvstorage.plan.VPoolCode;
import io.quiesce.stacks.openvstorage.steps.flush.PlannedFlush;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.steps.support.LeaveOut;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeftOutOfPlanTest {

    private static final ShutdownPlan WHOLE = new ShutdownPlan(
            "ovs",
            "",
            List.of(toStop("e1", "web", "running", true)),
            List.of(
                    new PoolToFlush("e1", "vp1", "/c", "vp1e1", List.of("a", "b")),
                    new PoolToFlush("m1", "vp2", "/c", "vp2m1", List.of("c"))),
            List.of(new Unflushed("vp2/halted", "halted")),
            List.of(new NodeToPowerOff("e1", "1")),
            List.of(new NodeToPowerOff("m1", "2")),
            List.of(),
            List.of("e2"),
            Map.of("vp2/c", "disk of web"),
            List.of());

    private static List<Finding> findings(String leftOut, Finding... found) {
        return LeftOutOfPlan.findings(WHOLE, List.of(found), Set.of("vp1", "vp2"), Set.of(leftOut));
    }

    @Test
    void aVPoolIsNotFlushedAndTheNodesGoOffAllTheSame() {
        ShutdownPlan plan = WHOLE.without(Set.of("vp2"));

        assertThat(plan.pools()).extracting(PoolToFlush::vpool).containsExactly("vp1");
        assertThat(plan.notFlushed()).isEmpty();
        assertThat(plan.masters()).hasSize(1);
        assertThat(plan.hash()).isNotEqualTo(WHOLE.hash());
        assertThat(Json.read("the plan", Json.write(plan), ShutdownPlan.class)).isEqualTo(plan);
    }

    @Test
    void leavingOutAVPoolNeedsConsent() {
        assertThat(findings("vp2"))
                .containsExactly(needsConsent("vp2", VPoolCode.LEFT_OUT, 1).withKind(LeaveOut.NOT_FLUSHED));
    }

    @Test
    void aNodeStaysOnWithAllThatRunsThere() {
        ShutdownPlan plan = WHOLE.without(Set.of("e1"));

        assertThat(plan.machines()).isEmpty();
        assertThat(plan.extras()).isEmpty();
        assertThat(plan.pools()).extracting(PoolToFlush::node).containsExactly("m1");
        assertThat(plan.leftOut()).containsExactly("e1", "vp1/a", "vp1/b");
        assertThat(findings("e1"))
                .containsExactly(
                        needsConsent("e1", ShutdownCode.VOLUMES_LEFT_OUT, 1, 2).withKind(LeaveOut.NOT_FLUSHED));
    }

    @Test
    void findingsOfALeftOutNodeDoNotBlock() {
        assertThat(WHOLE.without(Set.of("e2")).unknown()).isEmpty();
        assertThat(findings(
                        "e2",
                        Finding.blocks("e2", SampleCode.TEXT, "It is silent."),
                        Finding.blocks("m1", SampleCode.TEXT, "It is odd.")))
                .extracting(Finding::subject)
                .containsExactly("m1");
    }

    @Test
    void isNoDebtAtTheEnd() {
        ShutdownPlan plan = WHOLE.without(Set.of("e1", "vp2"));
        ShutdownRecord off = ShutdownRecord.EMPTY
                .withCluster(Map.of("e1", "extra", "m1", "master"), Map.of(), List.of())
                .withLeftOut(plan.leftOut())
                .withStopped("m1", Instant.EPOCH);

        assertThat(off.isWhole()).isTrue();
        assertThat(new OutstandingAtEnd(plan, off, Set.of(), Set.of()).all(true, Optional.empty(), List.of()))
                .isEmpty();
        VolumeSample nobody = new VolumeSample(List.of(), Map.of(), Map.of(), Set.of(), Map.of());
        assertThat(PlannedFlush.leftOut(plan, nobody, List.of())).contains("vp1/a", "vp2");
    }
}

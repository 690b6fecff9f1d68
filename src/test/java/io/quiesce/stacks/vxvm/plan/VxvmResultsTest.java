package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.ClusterState.Service.DEGRADED;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_DATA;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_NO_DATA;
import static io.quiesce.core.facts.ClusterState.Service.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.cluster.Fixtures;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VxvmResultsTest {

    private final Cvm cvm = Cvm.ofFour();
    private boolean isAnySilent;
    private Set<String> notPutBack = Set.of();
    private Set<String> draining = Set.of();

    private ClusterState state() {
        List<CheckResult> checks =
                new ArrayList<>(new MembershipResults("vx", cvm.all(), isAnySilent, notPutBack, draining, false).all());
        checks.addAll(new StorageResults("vx", cvm.all(), "assess").all());
        return new ClusterState("vx", "run", Instant.EPOCH, checks);
    }

    @Test
    void offersTheRejoinOfTheNodeThatIsOut() {
        assertThat(state().service()).isEqualTo(SERVES_DATA);

        cvm.left("vx3");

        assertThat(state().service()).isEqualTo(DEGRADED);
        assertThat(state().remedies()).startsWith(new Remedy(Vxvm.REJOIN, "vx3"));
    }

    @Test
    void offersTheRejoinOfANodeThatJoinedByItself() {
        notPutBack = Set.of("vx2");

        assertThat(state().remedies()).startsWith(new Remedy(Vxvm.REJOIN, "vx2"));
    }

    @Test
    void doesNotAdviseUndoingALeaveThatIsAtWork() {
        notPutBack = Set.of("vx2");
        draining = Set.of("vx2");

        assertThat(state().remedies()).isEmpty();
        assertThat(state().problems()).singleElement().satisfies(problem -> {
            assertThat(problem.sentence()).isEqualTo("vx2 is being drained.");
            assertThat(problem.advice()).isNull();
        });
    }

    @Test
    void noMemberMeansNoDataUnlessANodeIsSilent() {
        cvm.nodes.values().forEach(node -> node.isOut("user initiated stop"));
        assertThat(state().service()).isEqualTo(SERVES_NO_DATA);
        assertThat(state().remedies()).containsExactly(new Remedy(Vxvm.RESTART, null));

        isAnySilent = true;
        assertThat(state().service()).isEqualTo(UNKNOWN);
    }

    @Test
    void aResynchronisationDegradesAndDetachedVolumesServeNothing() {
        cvm.node("vx2").volumes = List.of(Fixtures.ill("dg1/vol1", "SYNC"));
        assertThat(state().remedies()).startsWith(new Remedy("assess", null));

        cvm.nodes
                .values()
                .forEach(node -> node.volumes =
                        List.of(Fixtures.volume("dg1/vol1", false, "DETACHED", "DETACH", VolumeLog.NONE)));
        assertThat(state().service()).isEqualTo(SERVES_NO_DATA);
    }
}

package io.quiesce.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Remedy;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.live.NextRun;
import io.quiesce.web.live.ShownState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterDetailTest {

    private static String advice(Remedy named) {
        return advice(new CephCluster("a"), named);
    }

    private static String advice(CephCluster cluster, Remedy named) {
        var button = new MainButton(
                MainButton.Kind.START, new NextRun(new StartButton("Start m1", "", "start", "m1", "/"), null));
        var row = new ClusterRow(cluster.now(), null, button, null, null, List.of());
        return new ClusterDetail(null, null, null, row, List.of(), List.of(), Map.of())
                .adviceFor(new ShownState.Problem(
                        CheckStatus.WARNING, "It is off.", List.of(), CephCluster.NOW, "Switch it on.", named));
    }

    @Test
    void aProblemPointsToTheButtonOnlyIfThatIsItsRemedy() {
        assertThat(advice(new Remedy("start", "m1"))).isEqualTo("Use “Start m1”. Switch it on.");
        assertThat(advice(new Remedy("start", "m2"))).isEqualTo("Switch it on.");
        assertThat(advice(null)).isEqualTo("Switch it on.");
    }

    @Test
    void thereIsNoAdviceWhileARunHoldsTheCluster() {
        assertThat(advice(new CephCluster("a").running("ceph-stop-host"), new Remedy("start", "m1")))
                .isEmpty();
    }
}

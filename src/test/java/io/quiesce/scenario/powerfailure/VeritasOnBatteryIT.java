package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.lab.Lab;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.openvstorage.PowerScenarioIT;
import io.quiesce.scenario.vxvm.VeritasLayout;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The lab's site, with its Veritas cluster. */
@Tag(Part.LAB)
class VeritasOnBatteryIT extends PowerScenarioIT {

    @AfterEach
    void putEverythingBack() {
        resetSite();
    }

    @Test
    void theSiteGoesOffWithNobodyAskedAndComesBackWhole(@Autowired Lab lab) throws IOException {
        resetSite();
        LabHosts veritas = hosts.of("vx-lab");
        VeritasLayout layout = new VeritasLayout(lab, "vx-lab", 1);
        Set<String> before = layout.inService();
        approveInAdvance("cluster=site-lab");

        ups().post("/power-failure?cluster=site-lab", null);
        Run shutdown = awaitShutdown();

        assertThat(shutdown.end()).isEqualTo("End_SiteIsOff");
        assertThat(veritas.off()).containsExactlyInAnyOrderElementsOf(veritas.nodes());

        ups().delete("/power-failure?cluster=site-lab");
        Run restart = start("site-restart", Map.of("cluster", "site-lab", "reason", "the power is back"));
        restart.approve();

        assertThat(endWithoutPeople(restart)).isEqualTo("End_SiteIsBack");
        assertThat(layout.inService()).isEqualTo(before);
        assertThat(veritas.effects())
                .extracting(LabHosts.Effect::effect)
                .doesNotContain("panic", "resync begun", "cut off");
        assertThat(Stream.of("hosts-lab", "ceph-lab", "ovs-lab").flatMap(cluster -> hosts.of(cluster).off().stream()))
                .isEmpty();
    }
}

package io.quiesce.scenario.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.series.SiteCode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lab's site goes down and comes back, with one approval each. */
@Tag(Part.LAB)
class SiteIT extends ScenarioIT {

    private static final List<String> APPS = List.of("hosts-lab");
    private static final List<String> STORAGE = List.of("ceph-lab", "ovs-lab");
    private static final Map<String, Object> SITE = Map.of("cluster", "site-lab", "reason", "power work");

    @Test
    void applicationsGoDownBeforeTheirStorageAndComeUpAfterIt() {
        Stream.concat(APPS.stream(), STORAGE.stream()).forEach(cluster -> new LabHosts(port, cluster).reset());
        Run down = start("site-shutdown", SITE);
        ShownFindings.of(down).assertHas(SiteCode.STAYS_ON, "vxvm-shutdown");

        down.approve();

        assertThat(down.end()).as(String.join("\n", notes(down))).isEqualTo("End_SiteIsOff");
        assertThat(times(APPS, "node off"))
                .hasSize(2)
                .allMatch(times(STORAGE, "node off").get(0)::isAfter);
        assertThat(new LabHosts(port, "ceph-lab").off()).hasSize(4);
        hosts.assertShutDownWithEachActDoneOnce();

        Run up = start("site-restart", SITE);
        up.approve();

        assertThat(up.end()).as(String.join("\n", notes(up))).isEqualTo("End_SiteIsBack");
        assertThat(times(STORAGE, "node on"))
                .hasSize(9)
                .allMatch(times(APPS, "node on").get(0)::isAfter);
        assertThat(leases()).isZero();
    }

    private List<Instant> times(List<String> clusters, String effect) {
        return clusters.stream()
                .flatMap(cluster -> new LabHosts(port, cluster).effects(effect).stream())
                .map(LabHosts.Effect::time)
                .sorted()
                .toList();
    }
}

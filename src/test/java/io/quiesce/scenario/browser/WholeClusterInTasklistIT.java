package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.vxvm.VeritasLayout;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;

/** An operator shuts each Veritas cluster of the lab down in Tasklist, and restarts it. */
@Tag(Part.BROWSER)
class WholeClusterInTasklistIT extends LeaveInTasklistIT {

    private String cluster = "vx-lab";

    @Override
    public String cluster() {
        return cluster;
    }

    @ParameterizedTest
    @CsvSource({"vx-lab,", "vx-lab-failover, vf-2", "vx-lab-bare,"})
    void theClusterGoesOffAndComesBackWithEachServiceOnce(String name, @Nullable String nodeOfBackup)
            throws IOException {
        cluster = name;
        beginWithAllNew();
        layout = new VeritasLayout(layout.lab(), name, layout.pace());
        Set<String> before = layout.inService();
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");
        Optional<String> backup = Optional.ofNullable(nodeOfBackup);
        backup.ifPresent(node -> hosts.fault(node, "process-holder", Map.of("target", "/stock", "command", "tar")));

        Run shutdown = startAndApprove(tasklist, "vxvm-shutdown", "", backup.isPresent() ? "20s" : "30 minutes");
        if (backup.isPresent()) {
            tasklist.opensWithAnswersInSight("Decide on long drain");
            new OurPages(browser).sees(By.className("ask-all"), "(tar, user root)");
            assertThat(hosts.effects("leave begun")).isEmpty();
            hosts.fix(backup.get(), "process-holder");
        }
        tasklist.follows("Cluster is off");
        assertEndsGreen(shutdown, "End_ClusterIsOff");
        assertThat(hosts.off()).containsExactlyInAnyOrderElementsOf(hosts.nodes());

        Run restart = startAndApprove(tasklist, "vxvm-restart", "", "30 minutes");
        tasklist.follows("Cluster is back");
        assertEndsGreen(restart, "End_ClusterIsBack");

        assertThat(layout.inService()).isEqualTo(before);
        assertThat(hosts.effects())
                .extracting(LabHosts.Effect::effect)
                .doesNotContain("panic", "cut off", "seeded by hand");
        assertThat(history())
                .filteredOn(effect -> effect.contains(" group online "))
                .doesNotHaveDuplicates();
    }
}

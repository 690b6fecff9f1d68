package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.Unpacked;
import io.quiesce.scenario.openvstorage.PowerScenarioIT;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/power-failure.md} with the real Network UPS Tools. */
@Tag(Part.PROGRAMS)
class NutIT extends PowerScenarioIT {

    private static final int FULL = 3600;
    private static final int BELOW_THRESHOLD = 800;

    @TempDir
    Path root;

    @BeforeAll
    static void requirePrograms() {
        Nut.PROGRAMS.forEach(Unpacked::program);
    }

    @Test
    void strayEventsStartNothing() throws Exception {
        approveInAdvance();
        try (Nut nut = new Nut(root, port)) {
            nut.start("AT ONBATT * EXECUTE fails\nAT ONLINE * EXECUTE online\n");

            nut.set("myups", "OL LB RB", BELOW_THRESHOLD);
            nut.awaitLog("logger", "'fails' is ignored");
            nut.clearScriptLog();

            nut.set("other", "OB", FULL);
            nut.awaitLog("logger", "'fails' is ignored");

            nut.set("other", "OL", FULL);
            nut.awaitLog("upsmon", "usage: quiesce-power-failure");
        }
        assertThat(reports()).isZero();
    }

    @Test
    void aLongFailureIsReportedAndTakenBackButAShortOneIsNot() throws Exception {
        try (Nut nut = new Nut(root, port)) {
            nut.start("");
            nut.set("myups", "OB", FULL);
            nut.awaitLog("upsmon", nut.name("myups") + " on battery");
            nut.set("myups", "OL", FULL);
            nut.awaitLog("upsmon", nut.name("myups") + " on line power");
            assertThat(reports()).isZero();

            nut.set("myups", "OB", FULL);
            Run run = awaitShutdown();
            nut.set("myups", "OL", FULL);

            assertThat(endWithoutPeople(run)).isEqualTo("End_PlanWasRejected");
            assertThat(decisions(run).at("/0/comment").asText()).isEqualTo("Power restored, reported by powersupply.");
            assertThat(hosts.off()).isEmpty();
        }
    }

    @Test
    void aLowBatteryLeavesTimeForAWholeRun() throws Exception {
        approveInAdvance();
        try (Nut nut = new Nut(root, port)) {
            nut.start("");
            assertThat(nut.shell(nut.block("curl "))).contains("\"approved\":true");

            nut.set("myups", "OB", BELOW_THRESHOLD);

            assertThat(endWithoutPeople(awaitShutdown())).isEqualTo("End_EnvironmentIsOff");
            hosts.assertShutDownWithEachActDoneOnce();
            assertThat(nut.log("upsmon")).contains("battery is low", "Executing automatic power-fail shutdown");
            assertThat(nut.hasCalledShutdown()).isFalse();
        }
    }

    @Test
    void aSiteWithADeadHostGoesDownInOrderInTheMiddleOfARollingReboot() throws Exception {
        LabHosts applications = new LabHosts(port, "hosts-lab");
        LabHosts ceph = new LabHosts(port, "ceph-lab");
        resetSite();
        applications.power("db-2", "off");
        try (Nut nut = new Nut(root, port, "site-lab")) {
            nut.start("");
            Run series = Run.start(port, "ceph-rolling-reboot", Map.of("cluster", "ceph-lab", "reason", "patch night"));
            approveInAdvance("cluster=site-lab&ifNotReady=go-on");
            series.approve();
            await().atMost(PATIENCE)
                    .until(() -> !ceph.effects("reboot requested").isEmpty());

            nut.set("myups", "OB", BELOW_THRESHOLD);

            assertThat(endWithoutPeople(awaitShutdown())).isEqualTo("End_SiteIsOff");
            assertThat(series.outcome()).isEqualTo("End_RebootAborted");
            assertThat(ceph.effects("reboot requested")).hasSize(1);
            Instant applicationsOff =
                    applications.effects("shutdown requested").get(0).time();
            assertThat(List.of(ceph, hosts))
                    .allSatisfy(storage -> assertThat(storage.effects("shutdown requested"))
                            .isNotEmpty()
                            .allMatch(shutdown -> shutdown.time().isAfter(applicationsOff)));
            assertThat(ceph.off()).contains("ce-1", "ce-2", "ce-3", "ce-4");
            hosts.assertShutDownWithEachActDoneOnce();
        } finally {
            resetSite();
        }
    }

    private long reports() {
        return jdbc.sql("select count(*) from power_failure").query(Long.class).single();
    }
}

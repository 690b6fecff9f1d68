package io.quiesce.steps.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.planning.PlanFixtures;
import io.quiesce.steps.support.RunScope;
import io.quiesce.support.Stacks;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The hosts ce-1 to ce-3 have the roles mon and osd, ce-4 has only osd, and ce-c1 is a client. */
class OutagesTest {

    private static final Cluster CEPH = InventoryFile.read(
                    Path.of("src/test/resources/story/inventory.yml"), Stacks.KNOWN)
            .require("ceph");
    private static final List<String> CE_4 = List.of("ce-4");

    private String runbook = "ceph-shutdown-copy";
    private Map<String, String> settings = Map.of();
    private List<DrawnAction> shipped = List.of(act("haltApplications", "all"), off("mon, osd"), act("cleanUpRun", ""));

    private static DrawnAction act(String bean, String nodes, String... when) {
        Placement placement = new Placement(List.of(when), List.of(), List.of(), false, false);
        return PlanFixtures.act(bean, bean, Map.of("nodes", nodes), placement, ScriptFiles.NONE);
    }

    private static DrawnAction off(String nodes, String... when) {
        return act("shutDownHosts", nodes, when);
    }

    private static DrawnAction command(String nodes, String disrupts) {
        return PlanFixtures.withProperties(act("runCommand", nodes), Map.of("disrupts", disrupts));
    }

    private Outages outages(DrawnAction... acts) {
        ClusterLock lock = new ClusterLock("ceph", "run", runbook, "olga", "a test", settings, Instant.EPOCH);
        return new Outages(List.of(acts), new RunScope(lock, CEPH), () -> shipped);
    }

    private boolean isWhole(DrawnAction... acts) {
        return outages(acts).isWholeShutdown(CE_4);
    }

    @Test
    void poweringOffSomeServersIsNoWholeShutdown() {
        assertThat(isWhole(act("haltApplications", "all"), off("ce-4"), act("cleanUpRun", "")))
                .isFalse();
    }

    @Test
    void aShutdownMayGoRoleByRoleAndLeaveItsClientsOn() {
        assertThat(isWhole(off("ce-4"), off("mon"))).isTrue();
    }

    @Test
    void aServerThatIsLeftOutNeedNotGoOff() {
        settings = Map.of("leaveOut", "ce-1");

        assertThat(isWhole(off("ce-2, ce-3, ce-4"))).isTrue();
    }

    @Test
    void anOlderCopyMayLackTheOptionalRoles() {
        shipped = List.of(off("mon, osd, optional.client"));

        assertThat(isWhole(off("mon, osd"))).isTrue();
    }

    @Test
    void inAStackWithoutAShutdownAllNodesMustGoOff() {
        shipped = List.of();

        assertThat(isWhole(off("osd"))).isFalse();
        assertThat(isWhole(off("osd"), off("client"))).isTrue();
    }

    @Test
    void theStacksOwnShutdownIsWholeWhateverItLeavesOn() {
        runbook = "ceph-shutdown";

        assertThat(isWhole(off("ce-4"))).isTrue();
    }

    @Test
    void aCopyOfAShutdownInJavaMayPowerOffFurtherHosts() {
        shipped = List.of(act("powerOffNodes", ""));

        assertThat(isWhole(act("powerOffNodes", ""), off("ce-4"))).isTrue();
        assertThat(isWhole(off("ce-4"))).isFalse();
    }

    @Test
    void aDiagramThatOnlyStopsApplicationsDoesNotAsk() {
        assertThat(isWhole(act("haltApplications", "ce-4"))).isTrue();
    }

    @Test
    void aPowerCycleInTurnsIsNoWholeShutdown() {
        assertThat(isWhole(off("ce-4"), act("switchOnHosts", "ce-4"), off("mon")))
                .isFalse();
    }

    @Test
    void onlyAPowerOnBringsANodeBack() {
        assertThat(isWhole(off("ce-4"), command("all", ""), off("mon"))).isTrue();
    }

    @Test
    void alternativeBranchesDoNotAddUp() {
        assertThat(isWhole(off("ce-4", "rack a"), off("mon", "rack b"))).isFalse();
    }

    @Test
    void aRunForANodeIsNeverAWholeShutdown() {
        settings = Map.of("node", "ce-4");

        assertThat(outages(off("all")).isWholeShutdown(CEPH.nodeNames())).isFalse();
    }

    @Test
    void aRebootAsksUnlessItTakesAllNodes() {
        Outages outages = outages(act("rebootHosts", "ce-4"));

        assertThat(outages.isWholeShutdown(CE_4)).isFalse();
        assertThat(outages.isWholeShutdown(CEPH.nodeNames())).isTrue();
    }

    @Test
    void aMarkedChangeAsks() {
        assertThat(isWhole(command("ce-4", "ce-4"), off("all"))).isFalse();
    }

    @Test
    void aGroupIncludesWhatIsOffAlready() {
        assertThat(outages(command("all", ""), act("haltApplications", "ce-4"), off("ce-4"), off("ce-1"))
                        .groups())
                .containsExactly(CE_4, List.of("ce-4", "ce-1"));
    }

    @Test
    void aNodeStandsForTheSmallestGroupThatHasIt() {
        Outages outages = outages(act("haltApplications", "osd"), act("rebootHosts", "ce-2"), off("ce-1, ce-4"));

        assertThat(outages.groupOf(CE_4)).containsExactly("ce-1", "ce-4");
        assertThat(outages.groupOf(List.of("ce-c1"))).containsExactly("ce-c1");
    }

    @Test
    void aChangeOnAnotherNodeDrainsOnlyWhatItNames() {
        Outages outages = outages(command("ce-c1", "ce-4"), command("ce-1", "ce-2"), command("ce-3", ""));

        assertThat(outages.drainedThrough(CE_4)).containsExactly("ce-4", "ce-c1");
    }

    @Test
    void eachNodeThatIsPoweredOffIsNamedOnce() {
        assertThat(outages(act("haltApplications", "all"), off("mon"), off("osd"))
                        .poweredOff())
                .containsExactly("ce-1", "ce-2", "ce-3", "ce-4");
    }
}

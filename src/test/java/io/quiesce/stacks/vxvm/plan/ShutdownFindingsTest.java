package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.VxvmFindingAssertions;
import io.quiesce.stacks.vxvm.cluster.Fixtures;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.GabPorts;
import io.quiesce.stacks.vxvm.cluster.StartState;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.Plex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The leaves of a whole cluster, and what its plan says about them. */
class ShutdownFindingsTest extends VxvmFindingAssertions {

    private final Cvm cvm = new Cvm(3);
    private final List<String> leftOut = new ArrayList<>();
    private boolean onBattery;

    private boolean hasGab = true;
    private GabPorts ports = GabPorts.NONE;
    private OptionalInt seedsWith = OptionalInt.of(3);
    private List<String> driversOff = List.of();
    private boolean isWritable;
    private List<String> clusters = List.of("east");
    private String unread = "";

    private List<LeaveReadings> nodes() {
        List<LeaveReadings> all = new ArrayList<>();
        for (String node : cvm.nodes.keySet()) {
            cvm.leaving = node;
            if (!leftOut.contains(node)) {
                all.add(cvm.survey());
            }
        }
        return all;
    }

    private List<LeavePlan> leaves() {
        return ShutdownLeaves.plan(cvm.cluster(), nodes());
    }

    private List<Finding> findings(Reading<StartState> start) {
        return new ShutdownFindings(cvm.cluster(), leftOut).all(nodes(), leaves(), Map.of("vx1", start), onBattery);
    }

    @Override
    public List<Finding> findings() {
        return findings(Fixtures.read(
                new StartState(hasGab, ports, seedsWith, false, driversOff, "RUNNING", isWritable, clusters, unread)));
    }

    @Test
    void aHealthyClusterGetsOnlyTheListOfItsGroups() {
        cvm.groups.get("cvm").types("CVMCluster", "CSSD");

        assertThat(findings())
                .containsExactly(informs("vx", ShutdownCode.GROUPS_GO_OFFLINE, List.of("app_sg", "mnt_sg")));
    }

    @Test
    void aClusterWithoutGroupsGetsNoFinding() {
        cvm.bare();

        assertThat(findings()).isEmpty();
    }

    @Test
    void aNodeThatIsOutComesFirstAndTheMasterLast() {
        cvm.left("vx3");

        assertThat(leaves()).extracting(LeavePlan::node).containsExactly("vx3", "vx2", "vx1");
        assertThat(leaves())
                .extracting(LeavePlan::survivors)
                .containsExactly(List.of("vx2", "vx1"), List.of("vx1"), List.of());
    }

    @Test
    void aCfsPrimaryGoesToTheLastNode() {
        cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", false, "", Fixtures.host("vx2"), ""));

        assertThat(leaves())
                .extracting(LeavePlan::primaries)
                .containsExactly(List.of(new PrimaryMove("/data", "vx1")), List.of(), List.of());
    }

    @Test
    void refusesDisksThatANodeReachesThroughAnother() {
        Plex remote = new Plex("dg1/vol1-01", "ENABLED", "ACTIVE", "RW", Set.of("dg1/d1"));
        cvm.node("vx2").layout = new Layout(Map.of("dg1/vol1", List.of(remote)), Set.of());

        assertBlocks("vx", ShutdownCode.SHARED_LOCAL_DISKS, List.of("dg1/vol1"));
    }

    @Test
    void refusesAGlobalCluster() {
        clusters = List.of("east", "west");

        assertOnlyBlocks("vx", ShutdownCode.GLOBAL_CLUSTER, clusters);
    }

    @Test
    void refusesANodeWhoseStartCannotBeRead() {
        assertThat(findings(Fixtures.silent()))
                .contains(Finding.blocks("vx1", CvmCode.NODE_IS_SILENT, "nothing was sent: no route"));
    }

    @Test
    void whatKeepsVcsFromStoppingBlocksOnMainsOnly() {
        isWritable = true;
        cvm.engineShutdown = "Disable";
        assertBlocks("vx", ShutdownCode.CONFIGURATION_WRITABLE);
        assertBlocks("vx", VcsCode.ENGINE_MAY_NOT_STOP, "Disable");

        onBattery = true;
        assertThat(graver()).hasSize(2).noneMatch(Finding::countsOnBattery);
    }

    @Test
    void warnsIfTheClusterWouldNotSeed() {
        seedsWith = OptionalInt.of(4);
        assertOnlyAsks("vx", ShutdownCode.TOO_FEW_TO_SEED, 4, 3);

        ports = new GabPorts(Map.of("a", Set.of(0, 1, 2, 3)), false);
        assertThat(graver()).isEmpty();

        seedsWith = OptionalInt.empty();
        assertOnlyAsks("vx1", ShutdownCode.NEVER_SEEDS);

        hasGab = false;
        assertThat(graver()).isEmpty();
    }

    @Test
    void saysSoIfItCannotTellWhetherTheClusterWouldSeed() {
        seedsWith = OptionalInt.empty();
        unread = "no such file";

        assertThat(graver()).isEmpty();
        assertInforms("vx1", ShutdownCode.START_UNREAD, unread);
    }

    @Test
    void warnsOfADriverThatDoesNotStart() {
        driversOff = List.of("GAB_START=0");

        assertOnlyAsks("vx1", ShutdownCode.NOT_WITH_HOST, driversOff);
    }

    @Test
    void aMemberThatIsLeftOutIsAWarningAndNoObstacle() {
        leftOut.add("vx3");
        cvm.silent.add("vx3");

        assertThat(graver())
                .containsExactlyInAnyOrder(
                        needsConsent("vx3", ShutdownCode.STAYS_A_MEMBER),
                        needsConsent("vx", ShutdownCode.TOO_FEW_TO_SEED, 3, 2));
        assertThat(obstaclesOf("vx2")).isEmpty();
    }

    @Test
    void aLeaveWaitsForAnotherMemberThatIsSilent() {
        cvm.silent.add("vx3");

        assertThat(obstaclesOf("vx2")).extracting(Finding::subject).containsExactly("vx3");
        assertThat(obstaclesOf("vx3")).isEmpty();
    }

    @Test
    void aMemberThatIsLeftOutButAnswersGetsNoFinding() {
        leftOut.add("vx3");
        cvm.node("vx3").configdIsDisabled();

        assertThat(graver()).extracting(Finding::subject).doesNotContain("vx3");
    }

    @Test
    void whatAllNodesFindAboutOneIsSaidOnce() {
        cvm.node("vx3").configdIsDisabled();

        assertThat(graver())
                .filteredOn(finding -> finding.code().equals(CvmCode.CONFIGD_DISABLED.id()))
                .containsExactly(Finding.blocks("vx3", CvmCode.CONFIGD_DISABLED));
    }

    @Test
    void aNodeWhoseOpenVolumesCannotBeReadIsNamedOnce() {
        cvm.openness = Fixtures.silent();

        assertThat(graver()).extracting(Finding::subject).containsExactly("vx1", "vx2", "vx3");
    }

    private List<Finding> obstaclesOf(String node) {
        return new ShutdownFindings(cvm.cluster(), leftOut).obstacles(node, cvm.all());
    }

    @Test
    void aHolderIsNamedWithItsNode() {
        cvm.holders.put("dg1/vol2", List.of(new Holder(HolderKind.PROCESS, "pid 7 (tar)")));
        cvm.volumes.set(1, Fixtures.volume("dg1/vol2", true));

        assertThat(graver())
                .extracting(Finding::subject)
                .containsExactly("dg1/vol2 on vx1", "dg1/vol2 on vx2", "dg1/vol2 on vx3");
    }
}

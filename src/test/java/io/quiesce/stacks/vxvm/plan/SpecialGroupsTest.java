package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Group;
import io.quiesce.stacks.vxvm.vcs.GroupContents;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The resources that VCS never stops, and the group that it needs itself. */
class SpecialGroupsTest {

    private final Cvm cvm = Cvm.ofFour();

    private List<Finding> findings() {
        return LeaveFindings.find(cvm.cluster(), cvm.survey(), cvm.plan());
    }

    private Group clusterService() {
        Group group = cvm.group("ClusterService")
                .types("NotifierMngr", "NIC")
                .failover()
                .requires();
        List.of("vx1", "vx3", "vx4").forEach(node -> group.on(node, "OFFLINE"));
        return group;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ProcessOnOnly", "FileOnOnly", "NFS", "NIC", "Proxy", "Phantom", "ApplicationNone", "PrivNIC"})
    void aResourceThatVcsNeverStopsIsNoProgram(String type) {
        cvm.groups.get("cvm").types("CVMCluster", "CVMVxconfigd", "CFSfsckd", type);
        cvm.groups.get("mnt_sg").types("CFSMount", "CVMVolDg", type);

        assertThat(findings()).extracting(Finding::severity).containsOnly(FindingSeverity.INFORMS);
        assertThat(cvm.plan().moves()).noneMatch(GroupMove::stopsPrograms).noneMatch(GroupMove::runsDuringDrain);
    }

    @Test
    void clusterServiceIsSwitchedWhenTheOtherGroupsGoOffline() {
        clusterService();

        assertThat(LeavePlan.of(cvm.cluster(), cvm.survey(), false).moves())
                .map(move -> move.withContents(GroupContents.UNKNOWN))
                .contains(new GroupMove("ClusterService", host("vx1"), false), new GroupMove("app_sg", "", false));
    }

    @Test
    void aClusterServiceThatCannotMoveBlocks() {
        clusterService().systems.retainAll(List.of(host("vx2")));

        assertThat(findings()).contains(blocks("ClusterService", VcsCode.CLUSTER_SERVICE_STAYS));
    }
}

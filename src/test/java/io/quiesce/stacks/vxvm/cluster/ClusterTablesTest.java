package io.quiesce.stacks.vxvm.cluster;

import static io.quiesce.stacks.vxvm.Samples.lines;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables of nodes, disk groups and ports. */
class ClusterTablesTest {

    @Test
    void readsTheIdsOfNodes() {
        IdMap ids = IdMap.read(lines(Samples.NIDMAP));

        assertThat(ids.findByHost("serverC")).contains(new MappedNode("serverC", 2, 3, "Joined: Slave"));
        assertThat(ids.findByHost("serverA").orElseThrow().state()).isEqualTo("Joined: Master");
        assertThat(IdMap.read(lines(Samples.NIDMAP_OUT)).entries()).isEmpty();
    }

    @Test
    void aNodeThatIsConfiguredMayBeOut() {
        IdMap ids = IdMap.read(lines(Samples.NIDMAP
                .replaceFirst("Joined: Slave", "Out of Cluster")
                .replace("Joined: Master", "Joined: Primary")));

        assertThat(ids.findByHost("serverB").orElseThrow().isJoined()).isFalse();
        assertThat(ids.findByHost("serverA").orElseThrow().isJoined()).isTrue();
    }

    @Test
    void anIdThatANodeKeepsWhileItIsOutMeansTheMemberThatHasTakenIt() {
        IdMap ids = IdMap.read(
                lines("Name CVM Nid CM Nid State\na 0 0 Out of Cluster\nb 0 1 Joined: Master\nc 2 2 Out of Cluster"));

        assertThat(ids.findByCvmId(0)).extracting(MappedNode::host).containsExactly("b");
        assertThat(ids.findByCvmId(2)).extracting(MappedNode::host).containsExactly("c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serverB 0 1 Joined: Slave",
                "serverB 1 1 Joined",
                "serverB 1 1 Joi",
                "serverB 1 Joined: Slave",
                "serverA 7 7 Joined: Slave"
            })
    void refusesHalfARowAndAnOldName(String row) {
        String text = Samples.NIDMAP.substring(0, Samples.NIDMAP.indexOf("serverB")) + row + "\n";

        assertUnreadable(() -> IdMap.read(lines(text))).hasMessageContaining(row);
    }

    @Test
    void readsDiskGroupsWithAndWithoutAHeader() {
        List<DiskGroup> groups = DiskGroup.readAll(lines(Samples.GROUPS));

        assertThat(groups)
                .containsExactly(
                        new DiskGroup("mysharedg", true, true),
                        new DiskGroup("localdg", true, false),
                        new DiskGroup("oldshared", true, true));
        assertThat(DiskGroup.readableNames(groups)).containsExactly("mysharedg", "oldshared");
        assertThat(DiskGroup.readAll(lines("mysharedg    enabled,shared,cds   1231954112.163.serverA\n")))
                .hasSize(1);
        assertThat(DiskGroup.readAll(List.of())).isEmpty();
    }

    @Test
    void aGroupThatIsDisabledMayBeAShared() {
        List<DiskGroup> groups = DiskGroup.readAll(lines("mysharedg disabled 1231954112.163.serverA\n"));

        assertThat(groups).singleElement().matches(DiskGroup::isInDoubt);
        assertThat(DiskGroup.readableNames(groups)).isEmpty();
    }

    @Test
    void aSharedGroupMayHaveFlagsThatAreNotKnown() {
        assertThat(DiskGroup.readAll(lines("mysharedg enabled,cds,shared,fss 1231954112.163.serverA\n")))
                .containsExactly(new DiskGroup("mysharedg", true, true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mysharedg enabled,sha 1231954112.163.serverA",
                "mysharedg enabled,shared,cds",
                "mysharedg imported 1231954112.163.serverA",
                "VxVM vxdg ERROR V-5-1-684 IPC failure: Configuration daemon is not accessible"
            })
    void refusesAnUnknownDiskGroup(String row) {
        assertUnreadable(() -> DiskGroup.readAll(List.of(row))).hasMessageContaining(row);
    }

    @Test
    void readsPortsByTheirPlaces() {
        assertThat(GabPorts.read(lines(Samples.PORTS)).members())
                .containsEntry("a", Set.of(0, 1))
                .containsEntry("w", Set.of(1))
                .hasSize(5);
        assertThat(GabPorts.read(List.of("GAB Port Memberships", "Port v gen 967909 membership  1 3456789;1"))
                        .members())
                .containsEntry("v", Set.of(1, 3, 4, 5, 6, 7, 8, 9, 11));
        assertThat(GabPorts.read(List.of("GAB Port Memberships")).members()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Port v gen 967909 membership 1",
                "Port v gen 967909 membership ",
                "Port v gen 967909 membership 0;",
                "Port v gen 967909 member",
                "GAB gabconfig ERROR V-15-2-25022 unknown error"
            })
    void refusesAPortThatIsNotInItsPlace(String row) {
        assertUnreadable(() -> GabPorts.read(List.of("GAB Port Memberships", row)))
                .hasMessageContaining(row);
    }

    @Test
    void fencingIsSettledWhenAllMembersRun() {
        assertThat(FencingState.isUnsettled(lines(Samples.FENCING))).isFalse();
        assertThat(FencingState.isUnsettled(lines(Samples.FENCING.replaceFirst("\\(running\\)", "(joining)"))))
                .isTrue();
        assertUnreadable(() -> FencingState.isUnsettled(
                lines(Samples.FENCING.replace("        node   1 in state  8 (running)\n", ""))));
    }

    @Test
    void readsSystems() {
        assertThat(SystemSummary.read(lines(Samples.SUMMARY)).states())
                .containsEntry("serverA", "RUNNING")
                .containsEntry("serverB", "LEAVING");
        assertThat(SystemSummary.read(lines(Samples.SUMMARY.replace("LEAVING", "NEW_STATE")))
                        .states())
                .containsEntry("serverB", "NEW_STATE");
        assertUnreadable(() -> SystemSummary.read(lines(Samples.SUMMARY.replace("-- SYSTEM STATE", ""))));
    }
}

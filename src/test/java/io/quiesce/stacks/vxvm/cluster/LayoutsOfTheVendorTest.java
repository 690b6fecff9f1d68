package io.quiesce.stacks.vxvm.cluster;

import static io.quiesce.stacks.vxvm.Samples.answered;
import static io.quiesce.stacks.vxvm.Samples.lines;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.RecordTable;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import io.quiesce.stacks.vxvm.volumes.VolumeRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests each output layout that guides and administrators show, down to spaces, order and wrapped lines. The texts are
 * made up. {@code stacks/vxvm/ASSUMPTIONS.md} lists the undocumented output.
 */
class LayoutsOfTheVendorTest {

    @Test
    void nodestateOfANodeThatHasLeft() {
        Membership left = NodeState.read(lines("state: out of cluster\nreason: recovery in progress\n"));

        assertThat(left.state()).isEqualTo(MembershipState.OUT);
        assertThat(left.reason()).isEqualTo("recovery in progress");
    }

    @Test
    void nodestateWithOneMaskIndented() {
        String text = """
                state: cluster member
                        nodeId=1
                        masterId=0
                        neighborId=0
                        members=0x7
                        joiners=0x0
                        leavers=0x4
                        reconfig_seqnum=0xa11ce
                        vxfen=on
                """;
        Membership member = NodeState.read(lines(text));

        assertThat(member.members()).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(member.leavers()).containsExactly(2);
    }

    @Test
    void nodestateWithTwoMasksWhileTheMasterMoves() {
        String text = """
                state: cluster member
                nodeId=2
                masterId=2
                neighborId=0
                members[0]=0x5
                joiners[0]=0x0
                leavers[0]=0x0
                members[1]=0x1
                joiners[1]=0x0
                leavers[1]=0x0
                reconfig_seqnum=0xbead
                vxfen=off
                state: master switching in progress
                reconfig: vxconfigd in join
                """;
        Membership member = NodeState.read(lines(text));

        assertThat(member.members()).containsExactlyInAnyOrder(0, 2, 32);
        assertThat(member.switchingMaster()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Name                             CVM Nid    CM Nid     State\n"
                        + "amber                           1          0          Joined: Slave\n"
                        + "birch                           0          1          Joined: Master\n",
                "Name CVM Nid CM Nid State\namber 1 0 Joined: Slave\nbirch 0 1 Joined: Master\n"
            })
    void nidmapInColumnsAndWithout(String text) {
        assertThat(IdMap.read(lines(text)).entries())
                .containsExactly(
                        new MappedNode("amber", 1, 0, "Joined: Slave"),
                        new MappedNode("birch", 0, 1, "Joined: Master"));
    }

    @Test
    void nidmapOutsideTheCluster() {
        assertThat(IdMap.read(List.of("Out of cluster: No mapping information available"))
                        .entries())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster active - MASTER~master: amber | MASTER | amber |",
                "cluster active - MASTER~~master:amber | MASTER | amber |",
                "cluster active - role not set~master: amber~state: joining~reconfig: master update | NOT_SET | amber | joining",
                "cluster inactive | OUT | |"
            })
    void clusterModeOfVxdctl(String said, CvmRole role, String master, String state) {
        assertThat(ClusterMode.read(answered("mode: enabled: " + said.replace('~', '\n'))))
                .isEqualTo(new ClusterMode(true, role, Optional.ofNullable(master), Optional.ofNullable(state)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tankdg       enabled,shared,cds   1300000001.17.amber\n",
                "NAME               STATE                   ID\ntankdg             enabled,shared,cds      1300000001.17.amber\n"
            })
    void diskGroupsWithAndWithoutAHeader(String text) {
        assertThat(DiskGroup.readAll(lines(text))).containsExactly(new DiskGroup("tankdg", true, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapalign=32 maplen=1024 (enabled)", "mapalign=32\n          maplen=1024 (enabled)"})
    void recordsOfVolumesWithLongLinesWrappedOrNot(String endOfLogging) {
        String text = """
                Disk group: tankdg

                Volume:   orders
                info:     len=40960
                type:     usetype=fsgen
                state:    state=ACTIVE kernel=ENABLED cdsrecovery=0/0 (clean)
                assoc:    plexes=orders-01,orders-02
                policies: read=SELECT (round-robin) exceptions=GEN_DET_SPARSE
                flags:    closed writecopy writeback
                logging:  type=REGION loglen=1056 serial=0/0 %s
                apprecov: seqno=0/0
                recovery: mode=default
                recov_id=0
                device:   minor=51000 bdev=199/51000 cdev=199/51000
                          path=/dev/vx/dsk/tankdg/orders
                perms:    user=root group=root mode=0600
                guid:     {00c0ffee-1dd2-11b2-8000-0a0b0c0d0e0f}
                """.formatted(endOfLogging);

        assertThat(VolumeRecords.read("tankdg", lines(text)))
                .containsExactly(new SharedVolume("tankdg", "orders", false, "ENABLED", "ACTIVE", VolumeLog.DRL));
    }

    /** The log of a volume looks like this after its disk has failed. */
    @Test
    void recordsOfAVolumeThatIsDetached() {
        String text = """
                Disk group: tankdg

                Volume:   orders_dcl
                state:    state=DETACH kernel=DETACHED cdsrecovery=0/0 (clean)
                flags:    closed writecopy writeback
                """;

        SharedVolume log = VolumeRecords.read("tankdg", lines(text)).get(0);

        assertThat(log.state()).isEqualTo("DETACH");
        assertThat(log.isDetached()).isTrue();
        assertThat(log.needsRecovery()).isFalse();
    }

    /** The column behind the name is the volume set in one version, and the usage type in an older one. */
    @ParameterizedTest
    @ValueSource(strings = {"""
                V  NAME     RVG/VSET/CO      KSTATE     STATE     LENGTH     READPOL      PREFPLEX      UTYPE
                PL  NAME     VOLUME      KSTATE     STATE     LENGTH     LAYOUT      NCOL/WID      MODE
                DC  NAME     PARENTVOL      LOGVOL

                v  orders     -      ENABLED     ACTIVE     40960     SELECT      -      fsgen
                pl  orders-01      orders      ENABLED     ACTIVE     40960     CONCAT      -      RW
                sd  tank01-01     orders-01      tank01     0     40960     0      c2t0d0      ENA

                v  returns     -      ENABLED     ACTIVE     20480     SELECT      -       fsgen
                """, """
                Disk group: tankdg
                DG  NAME     NCONFIG  NLOG    MINORS    GROUP-ID
                V   NAME     USETYPE  KSTATE  STATE     LENGTH  READPOL  PREFPLEX
                SD  NAME     PLEX     DISK    DISKOFFS  LENGTH  [COL/]OFF   DEVICEMODE
                dm  tank01   c2t0d0   sliced  559       2088800 -

                v  orders    fsgen    ENABLED ACTIVE    40960   SELECT   -
                pl orders-01 orders   ENABLED ACTIVE    40960   CONCAT   -        RW
                v  returns   gen      ENABLED ACTIVE    20480   SELECT   -
                """})
    void tablesOfRecords(String text) {
        assertThat(RecordTable.read("tankdg", lines(text)).volumes()).containsExactlyInAnyOrder("orders", "returns");
    }

    @Test
    void tableWithAVolumeSet() {
        String text = """
                dg tankdg all        all      31000    1300000001.17.amber
                dm t0        array0_1 auto    32.00m   20000.00m -
                sd t0-01 year1-01 t0 0.00m 9000.00m 0.00m array0_1 ENA
                pl year1-01 year1 ENABLED ACTIVE 9000.00m CONCAT - RW
                v  single -       ENABLED  ACTIVE   512.00m SELECT    -        fsgen
                v  year1 history ENABLED ACTIVE 9000.00m SELECT - fsgen
                v  year2 history ENABLED ACTIVE 9000.00m SELECT - fsgen
                vt history -        ENABLED  ACTIVE   2
                """;

        assertThat(RecordTable.read("tankdg", lines(text)))
                .isEqualTo(new RecordTable(
                        true,
                        Set.of("single", "year1", "year2"),
                        Set.of(),
                        Map.of("history", Set.of("year1", "year2"))));
    }

    @Test
    void portsOfGab() {
        String title = "GAB Port Memberships\n" + "=".repeat(63) + "\n";

        assertThat(GabPorts.read(lines(title
                                + "Port a gen 5f0001 membership 01234\n"
                                + "Port f gen 5f0010 membership 01234\n"
                                + "Port u gen 5f000e membership  12\n"
                                + "Port y gen 5f0008 membership 01\n"))
                        .members())
                .containsEntry("a", Set.of(0, 1, 2, 3, 4))
                .containsEntry("u", Set.of(1, 2))
                .containsOnlyKeys("a", "f", "u", "y");
        assertThat(GabPorts.read(lines(title))).isEqualTo(GabPorts.NONE);
    }

    @Test
    void portsOfGabInJeopardy() {
        String text = """
                GAB Port Memberships
                ============================================================
                Port a gen 5f0001 membership 01
                Port a gen 5f0001   jeopardy ;1
                """;
        GabPorts ports = GabPorts.read(lines(text));

        assertThat(ports).isEqualTo(new GabPorts(Map.of("a", Set.of(0, 1)), true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n-- GROUP STATE\n-- Group           System               Probed     AutoDisabled    State\n\n"
                        + "B  ClusterService  amber                Y          N               ONLINE\n"
                        + "B  cvm             birch                Y          N               OFFLINE\n"
            })
    void summaryOfVcsWithAndWithoutServiceGroups(String groups) {
        String text = """

                -- SYSTEM STATE
                -- System               State                Frozen

                A  amber                RUNNING              0
                A  birch                REMOTE_BUILD         1
                """ + groups;

        assertThat(SystemSummary.read(lines(text)).states())
                .isEqualTo(Map.of("amber", "RUNNING", "birch", "REMOTE_BUILD"));
        assertThat(SystemSummary.read(lines(text)).hasGroups()).isEqualTo(!groups.isEmpty());
    }

    @Test
    void attributesWithAndWithoutBars() {
        AttributeTable groups = AttributeTable.read("hagrp -state", lines("""
                        #Group       Attribute             System     Value
                        shop_sg      State                 amber      |ONLINE|
                        shop_sg      State                 birch      |OFFLINE|
                        """));
        AttributeTable resources = AttributeTable.read("hares -state", lines("""
                        #Resource    Attribute             System     Value
                        shop-nic-proxy State               amber      ONLINE
                        """));

        assertThat(groups.flags(groups.rows().get(1))).containsExactly("OFFLINE");
        assertThat(resources.flags(resources.rows().get(0))).containsExactly("ONLINE");
    }

    @Test
    void attributesThatAreEmptyOrALongList() {
        AttributeTable table = AttributeTable.read("hagrp -display", lines("""
                        #Group       Attribute             System     Value
                        shop_sg      SourceFile            global     ./main.cf
                        shop_sg      SysDownPolicy         global
                        shop_sg      SystemList            global     amber     0       birch           1
                        """));

        assertThat(table.value("shop_sg", "SysDownPolicy")).isEmpty();
        assertThat(table.value("shop_sg", "SystemList").split("\\s+")).containsExactly("amber", "0", "birch", "1");
    }
}

package io.quiesce.vxvm.plan;

import static io.quiesce.plan.Finding.blocks;
import static io.quiesce.plan.Finding.informs;
import static io.quiesce.plan.Finding.needsConsent;
import static io.quiesce.vxvm.cluster.Fixtures.host;
import static io.quiesce.vxvm.cluster.Fixtures.ill;
import static io.quiesce.vxvm.cluster.Fixtures.mounted;
import static io.quiesce.vxvm.cluster.Fixtures.read;
import static io.quiesce.vxvm.cluster.Fixtures.resync;
import static io.quiesce.vxvm.cluster.Fixtures.silent;
import static io.quiesce.vxvm.cluster.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Application;
import io.quiesce.plan.Finding;
import io.quiesce.plan.FindingSeverity;
import io.quiesce.vxvm.VxvmFindingAssertions;
import io.quiesce.vxvm.cluster.Actor;
import io.quiesce.vxvm.cluster.ClusterMode;
import io.quiesce.vxvm.cluster.CvmRole;
import io.quiesce.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.vxvm.cluster.MappedNode;
import io.quiesce.vxvm.cluster.Membership;
import io.quiesce.vxvm.cluster.MembershipState;
import io.quiesce.vxvm.volumes.DiskGroup;
import io.quiesce.vxvm.volumes.VolumeLog;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeaveFindingsTest extends VxvmFindingAssertions {

    private Cvm cvm = Cvm.ofFour();

    @Override
    public List<Finding> findings() {
        return LeaveFindings.of(cvm.cluster(), cvm.survey(), cvm.plan());
    }

    @Test
    void saysOfAHealthyClusterWhatIsGoingToHappen() {
        assertThat(findings())
                .containsExactly(
                        informs("app_sg", "The group is switched to vx1.lab."),
                        informs("dg1/vol1", "The volume is open: mount /data."),
                        informs(
                                "mnt_sg",
                                "The group is taken offline here and goes on running on vx1.lab, vx3.lab, vx4.lab."),
                        informs("vx2", "VCS controls CVM here: it is asked to take the group cvm offline."));
    }

    @Test
    void saysOfABareClusterThatTheProgramItselfIsCalled() {
        cvm.bare();

        assertThat(findings())
                .containsExactly(
                        informs("vx2", "No cluster monitor controls CVM here: vxclustadm stopnode is called itself."));
    }

    @Test
    void namesTheGravestFirst() {
        cvm.groups.get("app_sg").frozen = true;
        cvm.deporting = List.of("dg1_voldg");

        assertThat(findings()).isSorted();
        assertThat(findings())
                .extracting(Finding::severity)
                .startsWith(FindingSeverity.BLOCKS, FindingSeverity.NEEDS_CONSENT);
    }

    @Test
    void namesTheApplicationsThatAreHalted() {
        cvm.applications.add(new Application("reporting", "x", "x", "x"));
        cvm.running = Set.of("reporting");

        assertInforms("vx2", "The application reporting runs here and is halted.");
    }

    @Nested
    class OfTheNode {

        @Test
        void blocksWhenItCannotBeSeen() {
            cvm.silent.add("vx2");

            assertOnlyBlocks("vx2", "The node could not be looked at: nothing was sent: no route.");
        }

        @Test
        void blocksWhenTheInventoryDoesNotHaveIt() {
            Cvm onlyVx1 = new Cvm(1);

            assertThat(LeaveFindings.of(onlyVx1.cluster(), cvm.survey(), cvm.plan()))
                    .contains(blocks("vx2", "The inventory has no such node in this cluster."));
        }

        @Test
        void blocksASecondLeaveOfANodeThatIsOut() {
            cvm.left("vx2");

            assertOnlyBlocks("vx2", "The node is out of the cluster: there is nothing that it could leave.");
        }

        @Test
        void blocksASecondLeaveOfANodeThatIsLeaving() {
            cvm.node("vx1").leavers = Set.of(1);
            cvm.node("vx2").leavers = Set.of(1);

            assertBlocks("vx2", "The node is leaving the cluster already.");
        }

        @Test
        void blocksWhenItsVxconfigdIsDisabled() {
            cvm.node("vx2").configdIsDisabled();
            cvm.groupsRead = 0;

            assertBlocks(
                    "vx2",
                    "vxconfigd is disabled here: what it would say of disk groups, volumes and tasks cannot be"
                            + " seen.");
        }

        @Test
        void blocksWhenItsRoleIsNotSettled() {
            cvm.node("vx2").says(CvmRole.NOT_SET);

            assertOnlyBlocks("vx2", "nodestate says that the node is a member, vxdctl that its role is not settled.");
        }

        @Test
        void blocksWhenItHasLostTheMasterOfItsDiskGroups() {
            cvm.node("vx2").groups = List.of(new DiskGroup("dg1", false, true));
            cvm.node("vx3").groups = List.of(new DiskGroup("dg1", false, true));

            String text = "Shared disk groups are disabled here, so vxconfigd has lost its master: dg1.";
            assertThat(graver()).containsExactly(blocks("vx2", text), needsConsent("vx3", text));
        }

        @Test
        void blocksWhenItIsTheLastMember() {
            cvm.left("vx1").left("vx3").left("vx4");

            assertBlocks(
                    "vx2",
                    "The node is the last member: nobody would be left to confirm that it left cleanly, and"
                            + " shared volumes could be used nowhere.");
        }

        @Test
        void asksWhenOneMemberIsLeftAfterwards() {
            cvm = new Cvm(2);

            assertOnlyAsks(
                    "vx2",
                    "One member is left afterwards: nobody but that one can confirm that the node has left"
                            + " cleanly, and if it fails the shared volumes can be used nowhere.");
        }
    }

    @Nested
    class OfTheActor {

        @Test
        void blocksUnderServiceguard() {
            cvm.bare().nodes.values().forEach(node -> node.actor = Actor.SERVICEGUARD);

            assertOnlyBlocks(
                    "vx2",
                    "Serviceguard controls CVM here: it halts the node itself, and nobody may act behind its"
                            + " back.");
        }

        @Test
        void blocksWhenItIsNotClear() {
            cvm.node("vx2").actor = Actor.UNCLEAR;
            cvm.node("vx2").vcsAnswers = false;

            assertBlocks(
                    "vx2",
                    "VCS is installed and does not answer, or does not control CVM: it is not clear who may"
                            + " take the node out of the cluster.");
        }

        @Test
        void blocksWhenOnlyAnotherMemberHasAMonitor() {
            cvm.bare().node("vx3").actor = Actor.VCS;

            assertOnlyBlocks(
                    "vx2",
                    "No cluster monitor is seen here, but one is on vx3: it is not clear who may take the node"
                            + " out of the cluster.");
        }
    }

    @Nested
    class OfTheOtherMembers {

        @Test
        void blocksWhenOneCannotBeSeen() {
            cvm.silent.add("vx3");

            assertOnlyBlocks(
                    "vx3",
                    "The member could not be looked at: nothing was sent: no route. Whether the cluster is"
                            + " quiet cannot be seen without it.");
        }

        @Test
        void letsANodePassThatDoesNotAnswerAndIsNoMember() {
            cvm.left("vx3").silent.add("vx3");

            assertThat(graver()).isEmpty();
            assertInforms(
                    "vx3", "The node does not answer (nothing was sent: no route), and no member counts it as one.");
        }

        @Test
        void blocksWhenOneIsInNoInventory() {
            cvm.nodes.values().forEach(node -> {
                node.members = Set.of(0, 1, 2, 3, 4);
                node.ids.put("stranger", new MappedNode("stranger", 4, 5, "Joined: Slave"));
            });

            assertOnlyBlocks(
                    "vx",
                    "vx1 counts stranger as a member, and no node of the inventory that was looked at is this"
                            + " one.");
        }

        @Test
        void blocksWhenASilentNodeMayBeAMemberUnderAnotherName() {
            cvm.nodes.values().forEach(node -> {
                MappedNode entry = node.ids.remove(host("vx3"));
                node.ids.put("db3", new MappedNode("db3", entry.cvmId(), entry.monitorId(), entry.state()));
            });
            cvm.silent.add("vx3");

            assertThat(graver())
                    .contains(blocks(
                            "vx3", "The node could not be looked at: nothing was sent: no route. It may be a member."))
                    .anySatisfy(finding -> assertThat(finding.text()).startsWith("vx1 counts db3 as a member"));
        }

        @Test
        void blocksWhenTheyDisagreeAboutWhoIsOne() {
            cvm.forget(cvm.node("vx1"), "vx4");

            assertBlocks(
                    "vx",
                    "The members disagree about who is one: vx1 counts vx1.lab, vx2.lab, vx3.lab; vx2 counts"
                            + " vx1.lab, vx2.lab, vx3.lab, vx4.lab; vx3 counts vx1.lab, vx2.lab, vx3.lab,"
                            + " vx4.lab; vx4 counts vx1.lab, vx2.lab, vx3.lab, vx4.lab.");
        }

        @Test
        void blocksWhenMaskAndMapOfOneDisagree() {
            cvm.node("vx1").ids.remove(host("vx4"));

            assertBlocks(
                    "vx",
                    "The members disagree about who is one: vx1 counts a member that its node map does not"
                            + " call joined (CVM id 3).");
        }

        @Test
        void blocksWhenTheyNameDifferentMasters() {
            cvm.node("vx3").master = OptionalInt.of(3);

            assertOnlyBlocks(
                    "vx",
                    "The members name different masters: vx1 names vx1.lab; vx2 names vx1.lab; vx3 names"
                            + " vx4.lab; vx4 names vx1.lab.");
        }

        @Test
        void blocksWhenOneIsKnownToTheClusterByAnotherNameThanItsOwn() {
            MappedNode entry = cvm.node("vx2").ids.remove(host("vx2"));
            cvm.node("vx2").ids.put("db2", new MappedNode("db2", entry.cvmId(), entry.monitorId(), entry.state()));

            assertBlocks(
                    "vx2",
                    "The node calls itself vx2.lab, and its node map has db2 for its id 1: the others could not be"
                            + " asked about it.");
        }

        @Test
        void blocksWhenOneSaysThatItIsOutAndIsCounted() {
            cvm.node("vx4").isOut("user initiated stop");

            assertOnlyBlocks("vx4", "The node says that it is out of the cluster; vx1 counts it as a member.");
        }

        @Test
        void blocksWhenVxconfigdOfOneIsDisabled() {
            cvm.node("vx3").configdIsDisabled();

            assertThat(graver()).extracting(Finding::subject).containsExactly("vx3");
        }
    }

    @Nested
    class OfWhatCfsclusterSays {

        @Test
        void blocksWhenCvmDoesNotRunOnANodeThatIsCounted() {
            cvm.node("vx1").cvmByCfs.put("vx3", false);
            cvm.node("vx4").cvmByCfs.put("vx3", false);
            cvm.node("vx4").cvmByCfs.put("vx2", false);

            assertThat(graver())
                    .containsExactly(
                            blocks(
                                    "vx2",
                                    "vx4 counts the node as a member; cfscluster there says that CVM does not run on"
                                            + " it."),
                            blocks(
                                    "vx3",
                                    "vx1, vx4 count the node as a member; cfscluster there says that CVM does not run"
                                            + " on it."));
        }

        @Test
        void blocksWhenCvmRunsOnANodeThatIsNotCounted() {
            cvm.left("vx3").node("vx1").cvmByCfs.put("vx3", true);

            assertOnlyBlocks(
                    "vx3", "vx1 does not count the node as a member; cfscluster there says that CVM runs on it.");
        }

        @Test
        void blocksWhenCvmRunsOnANodeThatSaysItIsOut() {
            cvm.left("vx3").node("vx3").cvmByCfs.put("vx3", true);

            assertOnlyBlocks(
                    "vx3", "The node says that it is out of the cluster; cfscluster on it says that CVM runs here.");
        }

        @Test
        void aStoppedClusterManagerBlocksOnlyOnTheLeavingNode() {
            cvm.node("vx1").withoutManager.addAll(Set.of("vx2", "vx3"));
            cvm.left("vx4").node("vx1").withoutManager.add("vx4");

            String text = "cfscluster on vx1 says that the cluster manager of this member does not run: VCS"
                    + " can do nothing there.";
            assertThat(graver()).containsExactly(blocks("vx2", text), needsConsent("vx3", text));
        }

        @Test
        void informsThatAnUnconfiguredCfsclusterProvesNothing() {
            cvm.nodes.values().forEach(node -> {
                node.cfsIsConfigured = false;
                cvm.nodes.keySet().forEach(name -> node.cvmByCfs.put(name, false));
            });

            assertThat(graver()).isEmpty();
            assertInforms(
                    "vx",
                    "cfscluster on vx1, vx2, vx3, vx4 says that the cluster is not configured for data sharing"
                            + " (V-35-41): it bears nothing out.");
        }

        @Test
        void saysNothingWhereItIsNotInstalled() {
            cvm.nodes.values().forEach(node -> {
                node.cfsIsThere = false;
                node.withoutManager.add("vx3");
            });

            assertThat(findings()).extracting(Finding::text).noneMatch(text -> text.contains("cfscluster"));
        }

        @Test
        void isNotComparedWhileTheClusterIsNotQuiet() {
            cvm.node("vx1").leavers = Set.of(2);
            cvm.node("vx1").cvmByCfs.put("vx3", false);

            assertThat(graver())
                    .contains(blocks("vx", "The cluster is not quiet: vx3.lab is leaving."))
                    .extracting(Finding::text)
                    .noneMatch(text -> text.contains("cfscluster"));
        }
    }

    @Nested
    class OfTheQuietOfTheCluster {

        private void assertNotQuiet(String what) {
            assertBlocks("vx", "The cluster is not quiet: " + what + ".");
        }

        @Test
        void blocksWhileANodeJoins() {
            cvm.node("vx1").joiners = Set.of(3);

            assertNotQuiet("vx4.lab is joining");
        }

        @Test
        void blocksWhileANodeLeaves() {
            cvm.node("vx3").leavers = Set.of(3);

            assertNotQuiet("vx4.lab is leaving");
        }

        @Test
        void blocksWhileTheMasterRoleIsHandedOn() {
            cvm.node("vx3").switching = true;

            assertNotQuiet("the master role is being handed on");
        }

        @Test
        void blocksWhileANodeIsFencedOut() {
            cvm.node("vx3").fencing = true;

            assertNotQuiet("a node is being fenced out");
        }

        @Test
        void blocksWhileVxconfigdIsAtWork() {
            cvm.node("vx3").mode =
                    new ClusterMode(true, CvmRole.SLAVE, Optional.of(host("vx1")), Optional.of("master update"));

            assertNotQuiet("vxconfigd of vx3 is at work (master update)");
        }

        @ParameterizedTest
        @CsvSource({
            "JOINING, The node is joining just now.",
            "ABORTING, The node is being thrown out (cluster aborting) just now."
        })
        void blocksWhileAnotherNodeIsOnItsWay(MembershipState state, String text) {
            cvm.left("vx3").node("vx3").state = state;

            assertBlocks("vx3", text);
        }

        @Test
        void blocksWhenAReconfigurationTookPlaceBetweenTwoLooks() {
            Membership before = cvm.node("vx3").membership();
            cvm.node("vx3").sequence = "0x9f9768";
            cvm.later.put("vx3", read(cvm.node("vx3").membership()));
            cvm.node("vx3").sequence = before.sequence();

            assertOnlyBlocks(
                    "vx3",
                    "The cluster is not quiet: a reconfiguration took place between two looks (0x9f9767, then"
                            + " 0x9f9768).");
        }

        @Test
        void blocksWhenAReconfigurationBeganBetweenTwoLooks() {
            cvm.node("vx3").joiners = Set.of(3);
            cvm.later.put("vx3", read(cvm.node("vx3").membership()));
            cvm.node("vx3").joiners = Set.of();

            assertOnlyBlocks("vx3", "The cluster is not quiet: a reconfiguration began between two looks.");
        }

        @Test
        void blocksWithoutASecondLook() {
            cvm.notLookedAtAgain.add("vx1");
            cvm.later.put("vx2", silent());

            assertThat(graver())
                    .containsExactly(
                            blocks("vx1", "The node was not looked at a second time: nobody knows if all is quiet."),
                            blocks("vx2", "The node did not answer a second time: nothing was sent: no route."));
        }
    }

    @Nested
    class OfWorkOnVolumes {

        @Test
        void blocksWhileATaskRunsAnywhere() {
            cvm.node("vx4").tasks = List.of(resync(58.48, "VOLSTART vol1"));

            assertOnlyBlocks(
                    "vx4", "A volume task runs: RDWRBACK 58% (VOLSTART vol1). It would hold the leave up, or fail.");
        }

        @Test
        void blocksWhileAVolumeIsResynchronised() {
            cvm.node("vx4").volumes = List.of(ill("dg1/vol2", "SYNC"));
            cvm.node("vx3").volumes = List.of(ill("dg1/vol2", "NEEDSYNC"));

            assertOnlyBlocks(
                    "dg1/vol2", "The volume is being resynchronised (NEEDSYNC or SYNC): the leave would be held up.");
        }

        @ParameterizedTest
        @ValueSource(strings = {"NEEDSYNC", "REPLAY"})
        void asksWhenAVolumeNeedsIt(String state) {
            cvm.node("vx4").volumes = List.of(ill("dg1/vol2", state));

            assertOnlyAsks(
                    "dg1/vol2",
                    "The volume needs a resynchronisation already (" + state
                            + "): what this leave may do to it cannot be told apart.");
        }

        @ParameterizedTest
        @ValueSource(strings = {"DETACHED", "DISABLED"})
        void asksWhenAVolumeCannotBeUsed(String state) {
            cvm.node("vx4").volumes = List.of(volume("dg1/vol2", false, state, "ACTIVE", VolumeLog.NONE));

            assertOnlyAsks(
                    "dg1/vol2", "The volume is " + state + ": nobody can use it, and no leave or join mends that.");
        }
    }

    @Nested
    class OfTheMasterRole {

        @BeforeEach
        void theMasterLeaves() {
            cvm.leaving = "vx1";
            cvm.mounts.set(0, mounted("dg1/vol1", "/data"));
        }

        @Test
        void saysWhoTakesItOver() {
            assertThat(graver()).isEmpty();
            assertInforms("vx1", "The node is the master: it hands the role on to vx2 first.");
        }

        @Test
        void asksWhereTheProtocolIsTooOldToHandItOn() {
            cvm.node("vx1").protocol = OptionalInt.of(90);

            assertThat(graver())
                    .containsExactly(needsConsent(
                                    "vx1",
                                    "The node is the master and cannot hand the role on: the cluster runs at protocol 90, and"
                                            + " that needs 100. CVM chooses another master while the node leaves.")
                            .ofKind(LeaveFindings.LEAVES_AS_MASTER));
        }

        @Test
        void blocksWhenNobodyCanTakeIt() {
            Stream.of("vx2", "vx3", "vx4").forEach(name -> cvm.node(name).configdIsDisabled());

            assertBlocks(
                    "vx1", "The node is the master, and no other member with an enabled vxconfigd can take the role.");
        }

        @Test
        void blocksWhenTheNodeContradictsItself() {
            cvm.node("vx1").says(CvmRole.SLAVE);

            assertOnlyBlocks("vx1", "nodestate and vxdctl contradict each other about whether the node is the master.");
        }
    }
}

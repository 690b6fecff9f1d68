package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.host;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.ill;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.read;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.resync;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.silent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.VxvmFindingAssertions;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.CvmRole;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.MappedNode;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import java.util.List;
import java.util.Map;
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
        return LeaveFindings.find(cvm.cluster(), cvm.survey(), cvm.plan());
    }

    @Test
    void saysOfAHealthyClusterWhatIsGoingToHappen() {
        assertThat(findings())
                .containsExactly(
                        informs("app_sg", VcsCode.SWITCHED_TO, "vx1.lab"),
                        informs("dg1/vol1", OpenVolumeCode.HELD_BY, "mount /data"),
                        informs("mnt_sg", VcsCode.KEEPS_RUNNING_ON, List.of("vx1.lab", "vx3.lab", "vx4.lab")),
                        informs("vx2", LeaveCode.BY_VCS, "cvm"));
    }

    @Test
    void saysOfABareClusterThatTheProgramItselfIsCalled() {
        cvm.bare();

        assertThat(findings()).containsExactly(informs("vx2", LeaveCode.WITHOUT_MONITOR));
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
        cvm.applications.add(new Application("reporting", "x", "x", "x", Optional.empty(), Optional.empty()));
        cvm.running = Set.of("reporting");

        assertInforms("vx2", LeaveCode.APPLICATION_IS_HALTED, "reporting");
    }

    @Test
    void blocksWhenItIsUnknownWhetherAnApplicationRuns() {
        LeaveReadings preflight = new LeaveReadings(
                "vx2",
                cvm.look("vx2"),
                cvm.opened(),
                cvm.others(),
                cvm.survey().later(),
                Set.of(),
                Map.of("reporting", "exit code 127"),
                ResourceClaims.NONE);
        Finding unknown = blocks("vx2", LeaveCode.APPLICATION_UNKNOWN, "reporting", "exit code 127");

        assertThat(LeaveFindings.find(cvm.cluster(), preflight, cvm.plan())).contains(unknown);
        assertThat(LeaveFindings.afterLeave(cvm.cluster(), preflight, cvm.plan()))
                .contains(unknown);
    }

    @Test
    void aNodeThatHasLeftMustBeAbleToJoinAgainUnlessItIsOnlyStopped() {
        cvm.left("vx2").groups.get("cvm").frozen = true;

        assertThat(RebootFindings.ofStop(cvm.cluster(), cvm.survey(), cvm.plan(), true))
                .containsExactly(informs("vx2", LeaveCode.HAS_LEFT));
        assertThat(RebootFindings.find(cvm.cluster(), cvm.survey(), cvm.plan(), true))
                .containsExactly(blocks("cvm", JoinCode.CVM_FROZEN), informs("vx2", LeaveCode.HAS_LEFT));
    }

    @Nested
    class OfTheNode {

        @Test
        void asksAboutTheGabPortsThatStayOpenUnderFencing() {
            cvm.node("vx2").ports.put("b", Set.of(2));

            assertOnlyAsks("vx2", LeaveCode.GAB_PORTS_STAY_OPEN, List.of("f", "h"));
        }

        @Test
        void namesEachCauseOnceWhenBothOfItsProbesFail() {
            cvm.silent.add("vx2");
            cvm.openness = silent();
            assertOnlyBlocks("vx2", CvmCode.NODE_IS_SILENT, "nothing was sent: no route");

            cvm.openness =
                    new Reading.NotRead<>("vxprint failed", new CommandResult.Exited(1, Output.EMPTY, Output.EMPTY));
            assertBlocks("vx2", OpenVolumeCode.UNREADABLE, "vxprint failed");
        }

        @Test
        void blocksWhenItCannotBeSeen() {
            cvm.silent.add("vx2");

            assertOnlyBlocks("vx2", CvmCode.NODE_IS_SILENT, "nothing was sent: no route");
        }

        @Test
        void blocksWhenTheInventoryDoesNotHaveIt() {
            Cvm onlyVx1 = new Cvm(1);

            assertThat(LeaveFindings.find(onlyVx1.cluster(), cvm.survey(), cvm.plan()))
                    .contains(blocks("vx2", CvmCode.NOT_IN_INVENTORY));
        }

        @Test
        void blocksASecondLeaveOfANodeThatIsOut() {
            cvm.left("vx2");

            assertOnlyBlocks("vx2", LeaveCode.NOT_A_MEMBER, "out of the cluster");
        }

        @Test
        void blocksASecondLeaveOfANodeThatIsLeaving() {
            cvm.node("vx1").leavers = Set.of(1);
            cvm.node("vx2").leavers = Set.of(1);

            assertBlocks("vx2", CvmCode.LEAVING_ALREADY);
        }

        @Test
        void blocksWhenItsVxconfigdIsDisabled() {
            cvm.node("vx2").configdIsDisabled();
            cvm.groupsRead = 0;

            assertBlocks("vx2", CvmCode.CONFIGD_DISABLED);
        }

        @Test
        void blocksWhenItsRoleIsNotSettled() {
            cvm.node("vx2").says(CvmRole.NOT_SET);

            assertOnlyBlocks("vx2", CvmCode.ROLE_NOT_SETTLED);
        }

        @Test
        void blocksWhenItHasLostTheMasterOfItsDiskGroups() {
            cvm.node("vx2").groups = List.of(new DiskGroup("dg1", false, true));
            cvm.node("vx3").groups = List.of(new DiskGroup("dg1", false, true));

            assertThat(graver())
                    .containsExactly(
                            blocks("vx2", CvmCode.GROUPS_DISABLED, "dg1"),
                            needsConsent("vx3", CvmCode.GROUPS_DISABLED, "dg1"));
        }

        @Test
        void blocksWhenItIsTheLastMember() {
            cvm.left("vx1").left("vx3").left("vx4");

            assertBlocks("vx2", LeaveCode.LAST_MEMBER);
        }

        @Test
        void asksWhenOneMemberIsLeftAfterwards() {
            cvm = new Cvm(2);

            assertOnlyAsks("vx2", LeaveCode.ONE_SURVIVOR);
        }
    }

    @Nested
    class OfTheActor {

        @Test
        void blocksUnderServiceguard() {
            cvm.bare().nodes.values().forEach(node -> node.actor = Actor.SERVICEGUARD);

            assertOnlyBlocks("vx2", LeaveCode.SERVICEGUARD);
        }

        @Test
        void blocksWhenItIsNotClear() {
            cvm.node("vx2").actor = Actor.UNCLEAR;
            cvm.node("vx2").vcsAnswers = false;

            assertBlocks("vx2", LeaveCode.ACTOR_UNCLEAR);
        }

        @Test
        void blocksWhenOnlyAnotherMemberHasAMonitor() {
            cvm.bare().node("vx3").actor = Actor.VCS;

            assertOnlyBlocks("vx2", LeaveCode.MONITOR_ONLY_ON, "vx3");
        }
    }

    @Nested
    class OfTheOtherMembers {

        @Test
        void blocksWhenOneCannotBeSeen() {
            cvm.silent.add("vx3");

            assertOnlyBlocks("vx3", CvmCode.MEMBER_IS_SILENT, "nothing was sent: no route");
        }

        @Test
        void asksAboutANodeThatDoesNotAnswerAndIsNoMember() {
            cvm.left("vx3").silent.add("vx3");

            assertOnlyAsks("vx3", RemainingCode.OTHER_NODE_IS_OUT);
            assertInforms("vx3", CvmCode.OUTSIDER_IS_SILENT, "nothing was sent: no route");
        }

        @Test
        void blocksWhenOneIsInNoInventory() {
            cvm.nodes.values().forEach(node -> {
                node.members = Set.of(0, 1, 2, 3, 4);
                node.ids.put("stranger", new MappedNode("stranger", 4, 5, "Joined: Slave"));
            });

            assertOnlyBlocks("vx", CvmCode.UNKNOWN_MEMBER, "vx1", "stranger");
        }

        @Test
        void blocksWhenASilentNodeMayBeAMemberUnderAnotherName() {
            cvm.nodes.values().forEach(node -> {
                MappedNode entry = node.ids.remove(host("vx3"));
                node.ids.put("db3", new MappedNode("db3", entry.cvmId(), entry.monitorId(), entry.state()));
            });
            cvm.silent.add("vx3");

            assertThat(graver())
                    .contains(blocks("vx3", CvmCode.POSSIBLE_MEMBER_IS_SILENT, "nothing was sent: no route"))
                    .contains(blocks("vx", CvmCode.UNKNOWN_MEMBER, "vx1", "db3"));
        }

        @Test
        void blocksWhenTheyDisagreeAboutWhoIsOne() {
            cvm.forget(cvm.node("vx1"), "vx4");

            assertBlocks(
                    "vx",
                    CvmCode.DIFFERENT_MEMBERS,
                    "vx1 counts vx1.lab, vx2.lab, vx3.lab; vx2 counts vx1.lab, vx2.lab, vx3.lab, vx4.lab; vx3 counts vx1.lab, vx2.lab, vx3.lab, vx4.lab; vx4 counts vx1.lab, vx2.lab, vx3.lab, vx4.lab");
        }

        @Test
        void blocksWhenMaskAndMapOfOneDisagree() {
            cvm.node("vx1").ids.remove(host("vx4"));

            assertBlocks(
                    "vx",
                    CvmCode.DIFFERENT_MEMBERS,
                    "vx1 counts a member that its node map does not list as joined (CVM id 3)");
        }

        @Test
        void blocksWhenTheyNameDifferentMasters() {
            cvm.node("vx3").master = OptionalInt.of(3);

            assertOnlyBlocks(
                    "vx",
                    CvmCode.DIFFERENT_MASTERS,
                    List.of("vx1 names vx1.lab", "vx2 names vx1.lab", "vx3 names vx4.lab", "vx4 names vx1.lab"));
        }

        @Test
        void blocksWhenOneIsKnownToTheClusterByAnotherNameThanItsOwn() {
            MappedNode entry = cvm.node("vx2").ids.remove(host("vx2"));
            cvm.node("vx2").ids.put("db2", new MappedNode("db2", entry.cvmId(), entry.monitorId(), entry.state()));

            assertBlocks("vx2", CvmCode.OTHER_NAME_IN_MAP, "vx2.lab", "db2", List.of(1));
        }

        @Test
        void blocksWhenOneSaysThatItIsOutAndIsCounted() {
            cvm.node("vx4").isOut("user initiated stop");

            assertBlocks("vx4", CvmCode.OUTSIDER_IS_COUNTED, "out of the cluster", "vx1");
        }

        @Test
        void blocksWhenVxconfigdOfOneIsDisabled() {
            cvm.node("vx3").configdIsDisabled();

            assertThat(graver()).extracting(Finding::subject).containsExactly("vx3");
        }
    }

    @Test
    void aMemberWithoutVcsNeedsConsent() {
        cvm.systems.put("vx3.lab", "EXITED");
        cvm.node("vx3").vcsAnswers = false;

        assertThat(graver())
                .containsExactly(needsConsent("vx3", CvmCode.NO_CLUSTER_MANAGER, List.of("vx1", "vx2", "vx4"))
                        .withKind("no cluster manager"));
    }

    @Nested
    class OfTheQuietOfTheCluster {

        private void assertNotQuiet(String what) {
            assertBlocks("vx", CvmCode.NOT_QUIET, what);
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

            assertNotQuiet("the master role is being transferred");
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

            assertNotQuiet("vxconfigd on vx3 is busy (master update)");
        }

        @ParameterizedTest
        @CsvSource({"JOINING, joining", "ABORTING, being evicted (cluster aborting)"})
        void blocksWhileAnotherNodeIsOnItsWay(MembershipState state, String words) {
            cvm.left("vx3").node("vx3").state = state;

            assertBlocks("vx3", CvmCode.IN_TRANSITION, words);
        }

        @Test
        void blocksWhenAReconfigurationTookPlaceBetweenTwoLooks() {
            Membership before = cvm.node("vx3").membership();
            cvm.node("vx3").sequence = "0x9f9768";
            cvm.later.put("vx3", read(cvm.node("vx3").membership()));
            cvm.node("vx3").sequence = before.sequence();

            assertOnlyBlocks("vx3", LeaveCode.RECONFIGURED, "0x9f9767", "0x9f9768");
        }

        @Test
        void blocksWhenAReconfigurationBeganBetweenTwoLooks() {
            cvm.node("vx3").joiners = Set.of(3);
            cvm.later.put("vx3", read(cvm.node("vx3").membership()));
            cvm.node("vx3").joiners = Set.of();

            assertOnlyBlocks("vx3", LeaveCode.RECONFIGURATION_BEGAN);
        }

        @Test
        void blocksWhenTheSecondLookShowsAnotherStateOrOtherMembers() {
            Cvm later = Cvm.ofFour();
            later.node("vx3").state = MembershipState.ABORTING;
            later.node("vx4").members = Set.of(0, 1, 3);
            later.nodes.forEach((name, node) -> cvm.later.put(name, read(node.membership())));

            assertThat(graver())
                    .containsExactly(
                            blocks("vx3", LeaveCode.RECONFIGURATION_BEGAN),
                            blocks("vx4", LeaveCode.RECONFIGURATION_BEGAN));
        }

        @Test
        void blocksWithoutASecondLook() {
            cvm.notLookedAtAgain.add("vx1");
            cvm.later.put("vx2", silent());

            assertThat(graver())
                    .containsExactly(
                            blocks("vx1", LeaveCode.NO_SECOND_PROBE),
                            blocks("vx2", LeaveCode.SECOND_PROBE_FAILED, "nothing was sent: no route"));
        }
    }

    @Nested
    class OfWorkOnVolumes {

        @Test
        void blocksWhileATaskRunsAnywhere() {
            cvm.node("vx4").tasks = List.of(resync(58.48, "VOLSTART vol1"));

            assertOnlyBlocks("vx4", CvmCode.TASK_DELAYS_LEAVE, "RDWRBACK 58% (VOLSTART vol1)");
        }

        @Test
        void blocksWhileAVolumeIsResynchronised() {
            cvm.node("vx4").volumes = List.of(ill("dg1/vol2", "SYNC"));
            cvm.node("vx3").volumes = List.of(ill("dg1/vol2", "NEEDSYNC"));

            assertOnlyBlocks("dg1/vol2", CvmCode.RECOVERY_DELAYS_LEAVE, List.of("NEEDSYNC", "SYNC"));
        }

        @ParameterizedTest
        @ValueSource(strings = {"NEEDSYNC", "REPLAY"})
        void asksWhenAVolumeNeedsIt(String state) {
            cvm.node("vx4").volumes = List.of(ill("dg1/vol2", state));

            assertOnlyAsks("dg1/vol2", CvmCode.NEEDS_RECOVERY_ALREADY, state);
        }

        @ParameterizedTest
        @CsvSource({"DETACHED, ACTIVE", "DISABLED, ACTIVE", "DETACHED, DETACH"})
        void asksWhenAVolumeCannotBeUsed(String kernelState, String state) {
            cvm.node("vx4").volumes = List.of(volume("dg1/vol2", false, kernelState, state, VolumeLog.NONE));

            assertOnlyAsks("dg1/vol2", CvmCode.VOLUME_UNUSABLE, kernelState);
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
            assertInforms("vx1", LeaveCode.HANDS_MASTER_TO, "vx2");
        }

        @Test
        void asksWhereTheProtocolIsTooOldToHandItOn() {
            cvm.node("vx1").protocol = OptionalInt.of(90);

            assertThat(graver())
                    .containsExactly(needsConsent("vx1", LeaveCode.PROTOCOL_TOO_OLD, 90, 100)
                            .withKind(LeaveFindings.LEAVES_AS_MASTER));
        }

        @Test
        void blocksWhenNobodyCanTakeIt() {
            Stream.of("vx2", "vx3", "vx4").forEach(name -> cvm.node(name).configdIsDisabled());

            assertBlocks("vx1", LeaveCode.NO_SUCCESSOR);
        }

        @Test
        void aDisabledVxconfigdIsNoContradiction() {
            cvm.node("vx1").configdIsDisabled();

            assertThat(graver())
                    .contains(blocks("vx1", CvmCode.CONFIGD_DISABLED))
                    .doesNotContain(blocks("vx1", LeaveCode.MASTER_UNCLEAR));
        }

        @Test
        void blocksWhenTheNodeContradictsItself() {
            cvm.node("vx1").says(CvmRole.SLAVE);

            assertOnlyBlocks("vx1", LeaveCode.MASTER_UNCLEAR);
        }
    }
}

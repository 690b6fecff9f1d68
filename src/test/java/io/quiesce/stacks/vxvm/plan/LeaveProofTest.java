package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.host;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.ill;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.read;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.resync;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.silent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.CvmRole;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.Fixtures.NodeBuilder;
import io.quiesce.stacks.vxvm.cluster.MappedNode;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.LeaveUnproven;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.LeftCleanly;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.LeftUncleanly;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.NotLeft;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeaveProofTest {

    private static final int LLT_OF_VX2 = 2;

    private Cvm cvm = Cvm.ofFour();
    private LeavePlan plan = cvm.plan();

    private LeaveVerdict verdict() {
        return LeaveProof.judge(plan, cvm.look("vx2"), cvm.others());
    }

    private void planAgain() {
        plan = cvm.plan();
    }

    @Test
    void hasLeftCleanlyWhenTheNodeAndEverySurvivorSaySo() {
        cvm.left("vx2");

        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Test
    void isBorneOutByTwoSurvivorsWhenTheThirdIsSilent() {
        cvm.left("vx2").silent.add("vx4");

        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Test
    void isBorneOutByOneSurvivorWhereThereIsOnlyOne() {
        cvm = new Cvm(2);
        planAgain();
        cvm.left("vx2");

        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Test
    void isBorneOutWithoutVcsAndPortsOfGab() {
        cvm = new Cvm(2).bare();
        planAgain();
        cvm.left("vx2");
        cvm.nodes.values().forEach(node -> node.ports.clear());

        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Test
    void mayStillStandInTheMapOfTheSurvivorsAsOutOfTheCluster() {
        cvm.left("vx2").nodes.values().stream()
                .filter(node -> node.state == MembershipState.MEMBER)
                .forEach(node ->
                        node.ids.put(host("vx2"), new MappedNode(host("vx2"), 1, LLT_OF_VX2, "Out of Cluster")));

        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Test
    void mayGiveTheReasonThatItGaveBeforeSinceTheSurvivorsBearItOut() {
        cvm.node("vx2").reason = Membership.USER_INITIATED_STOP;
        planAgain();
        cvm.left("vx2");

        assertThat(plan.reasonBefore()).isEqualTo(Membership.USER_INITIATED_STOP);
        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Test
    void leavesVolumesOutOfAccountThatWereRecoveringBefore() {
        cvm.node("vx1").volumes = List.of(ill("dg1/vol2", "NEEDSYNC"));
        planAgain();
        cvm.left("vx2").node("vx3").volumes = List.of(ill("dg1/vol2", "SYNC"));
        cvm.node("vx1").tasks = List.of(resync(3, "vol2"));

        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Test
    void leavesTasksOutOfAccountThatAreNoResynchronisation() {
        cvm.left("vx2").node("vx1").tasks = List.of(new RecoveryTask("7", "SNAPSYNC", false, 10, "vol1"));

        assertThat(verdict()).isEqualTo(new LeftCleanly());
    }

    @Nested
    class HasLeftUncleanly {

        private void assertLeftUncleanly(String why) {
            assertThat(verdict()).isEqualTo(new LeftUncleanly(why));
        }

        @ParameterizedTest
        @ValueSource(strings = {"user initiated abort", "User initiated stop", "recovery in progress"})
        void forAnyOtherReason(String reason) {
            cvm.left("vx2").node("vx2").reason = reason;

            assertLeftUncleanly(
                    "The node has left for the reason '" + reason + "', where 'user initiated stop' was expected");
        }

        @Test
        void withoutAnyReason() {
            cvm.left("vx2").node("vx2").reason = "";

            assertLeftUncleanly("The node has left and gives no reason, where 'user initiated stop' was expected");
        }

        @Test
        void whenAVolumeNeedsResynchronisationNow() {
            cvm.left("vx2").node("vx4").volumes = List.of(ill("dg1/vol1", "NEEDSYNC"), ill("dg1/vol2", "SYNC"));

            assertLeftUncleanly(
                    "The node has left, and a resynchronisation began: dg1/vol1 (NEEDSYNC), dg1/vol2 (SYNC)");
        }

        @Test
        void whenATaskResynchronisesMirrorsNow() {
            cvm.left("vx2").node("vx1").tasks = List.of(resync(1, "VOLSTART mkting"));

            assertLeftUncleanly("The node has left, and a resynchronisation began: VOLSTART mkting (RDWRBACK)");
        }

        @Test
        void whenItDoesNotAnswerAndTheSurvivorsSayThatItIsGone() {
            cvm.left("vx2").silent.add("vx2");

            assertLeftUncleanly("The node does not answer: nothing was sent: no route;"
                    + " these members report that it has left: vx1, vx3, vx4");
        }
    }

    @Nested
    class HasNotLeft {

        private void assertNotLeft(String why) {
            assertThat(verdict()).isEqualTo(new NotLeft(why));
        }

        @Test
        void whileItSaysThatItIsAMember() {
            assertNotLeft("The node says that it is a member");
        }

        @Test
        void whileItIsThrownOutOrJoins() {
            cvm.node("vx2").state = MembershipState.ABORTING;
            assertNotLeft("The node says that it is being evicted (cluster aborting)");

            cvm.node("vx2").state = MembershipState.JOINING;
            assertNotLeft("The node says that it is joining");
        }

        @Test
        void whileASurvivorSeesItLeaving() {
            cvm.node("vx2").isOut(Membership.USER_INITIATED_STOP);
            cvm.node("vx3").leavers = Set.of(1);
            cvm.node("vx4").leavers = Set.of(1);

            assertNotLeft("The node is still leaving: vx3, vx4 still see it leaving");
        }

        @Test
        void whileASurvivorCountsItAndItDoesNotAnswer() {
            cvm.silent.add("vx2");

            assertNotLeft("The node does not answer: nothing was sent: no route; vx1, vx3, vx4 count it as a member");
        }

        @Test
        void whilePortsAreOpenOnTheNode() {
            cvm.left("vx2").node("vx2").ports.put("v", Set.of(LLT_OF_VX2));
            cvm.node("vx2").ports.put("w", Set.of(LLT_OF_VX2));

            assertNotLeft("The node is out of the cluster, but GAB ports are still open for it: v, w on the node");
        }

        /** VCS learns of the leave a moment later, so the step probes again. */
        @Test
        void whileVcsShowsCvmRunningOnIt() {
            cvm.left("vx2").groups.get("cvm").on("vx2", "PARTIAL", "STOPPING");
            assertNotLeft("The node is out of the cluster, but VCS still says that CVM runs on it"
                    + " (asked on the node, vx1, vx3, vx4)");

            cvm.silent.add("vx2");
            assertNotLeft("The node does not answer: nothing was sent: no route; VCS still says"
                    + " that CVM runs on it (asked on vx1, vx3, vx4)");
        }

        @Test
        void whilePortsOfASurvivorNameIt() {
            cvm.left("vx2").node("vx3").ports.put("w", Set.of(1, 2, 3, 4));

            assertNotLeft("The node is out of the cluster, but GAB ports are still open for it: w on vx3");
        }
    }

    @Nested
    class IsNotKnown {

        private void assertUnproven(String why) {
            assertThat(verdict()).isEqualTo(new LeaveUnproven(why));
        }

        @Test
        void whenOnlyOneOfTwoSurvivorsCanBeHeard() {
            cvm.left("vx2").silent.addAll(Set.of("vx3", "vx4"));

            assertUnproven(
                    "The node says that it is out of the cluster, and 1 of the 2 required members can confirm it: vx3"
                            + " could not be read: nothing was sent: no route; vx4 could not be read: nothing was"
                            + " sent: no route");
        }

        @Test
        void whenSurvivorsHaveLeftThemselvesOrCannotSeeTheirVolumes() {
            cvm.left("vx2").left("vx3").node("vx4").configdIsDisabled();

            assertUnproven(
                    "The node says that it is out of the cluster, and 1 of the 2 required members can confirm it: vx3"
                            + " is out of the cluster; vxconfigd is disabled on vx4");
        }

        @Test
        void whenSurvivorsShowNoPort() {
            cvm.left("vx2").nodes.values().forEach(node -> node.ports.clear());

            assertThat(verdict()).isInstanceOf(LeaveUnproven.class);
            assertThat(((LeaveUnproven) verdict()).why()).contains("vx1 shows no GAB port");
        }

        /** Mask and node map are read a moment apart, so the map may be ahead of the mask. */
        @ParameterizedTest
        @ValueSource(strings = {"Joined: Slave", "Out of Cluster"})
        void whenTheNodeSaysOutAndASurvivorCountsIt(String stateInMap) {
            cvm.left("vx2");
            NodeBuilder vx3 = cvm.node("vx3");
            vx3.members = Set.of(0, 1, 2, 3);
            vx3.ids.put(host("vx2"), new MappedNode(host("vx2"), 1, LLT_OF_VX2, stateInMap));

            assertUnproven("The node says that it is out of the cluster; vx3 counts it as a member");
        }

        @Test
        void whenTheNodeSaysMemberAndTheSurvivorsSayGone() {
            cvm.nodes.values().stream()
                    .filter(node -> !node.name.equals("vx2"))
                    .forEach(node -> cvm.forget(node, "vx2"));

            assertUnproven("The node says that it is a member; these members report that it has left: vx1, vx3, vx4");
        }

        @Test
        void whenAMaskHoldsABitThatTheMapDoesNotName() {
            cvm.left("vx2").node("vx3").members = Set.of(0, 1, 2, 3);

            assertUnproven(
                    "The remaining members disagree about who is a member: vx3 counts a member that its node map does not"
                            + " list as joined (CVM id 1)");
        }

        @Test
        void whenTheSurvivorsCountDifferentMembers() {
            cvm.left("vx2");
            cvm.forget(cvm.node("vx1"), "vx4");

            assertUnproven(
                    "The remaining members disagree about who is a member: vx1 counts vx1.lab, vx3.lab; vx3 counts vx1.lab,"
                            + " vx3.lab, vx4.lab; vx4 counts vx1.lab, vx3.lab, vx4.lab");
        }

        @Test
        void whenTheClusterIsNotAtRest() {
            cvm.left("vx2").node("vx1").switching = true;

            assertUnproven(
                    "The node has left, but the cluster is still reconfiguring: vx1 says that the master role is being transferred");
        }

        @Test
        void whenItDoesNotAnswerAndTheClusterIsNotAtRest() {
            cvm.left("vx2").silent.add("vx2");
            cvm.node("vx1").leavers = Set.of(3);

            assertUnproven("The node does not answer: nothing was sent: no route; vx1 says that vx4.lab is leaving");
        }

        @Test
        void whenItDoesNotAnswerAndTooFewSurvivorsDo() {
            cvm.left("vx2").silent.addAll(Set.of("vx2", "vx1", "vx3", "vx4"));

            assertThat(((LeaveUnproven) verdict()).why())
                    .startsWith("The node does not answer: nothing was sent: no route, and 0 of the 2 required"
                            + " members can confirm it: vx1 could not be read");
        }

        @Test
        void whenVxconfigdOfTheNodeCanSayNothing() {
            cvm.left("vx2").node("vx2").configdIsDisabled();

            assertUnproven("vxconfigd is disabled on the node: its cluster state cannot be read");
        }

        @Test
        void whenTheNodeContradictsItself() {
            cvm.left("vx2").node("vx2").says(CvmRole.SLAVE);

            assertUnproven(
                    "nodestate of the node says that it is out of the cluster, vxdctl that the cluster is active");
        }

        @Test
        void whenTheNodeStillListsSharedDiskGroups() {
            cvm.left("vx2").node("vx2").groups = List.of(new DiskGroup("dg1", false, true));

            assertUnproven("The node is out of the cluster, and still lists shared disk groups: dg1");
        }

        @Test
        void whenTheNodeShowsNoPortAtAllUnderVcs() {
            cvm.left("vx2").node("vx2").ports.clear();

            assertUnproven("The node shows no GAB port, though VCS runs on it");
        }
    }

    @Test
    void aStaleReasonAloneProvesNothing() {
        cvm.node("vx2").isOut(Membership.USER_INITIATED_STOP);
        cvm.silent.addAll(Set.of("vx1", "vx3", "vx4"));

        assertThat(verdict()).isInstanceOf(LeaveUnproven.class);
    }

    /** Each of these contradictions alone must prevent the verdict of a clean leave. */
    static Stream<Consumer<Cvm>> spoilers() {
        return Stream.of(
                cvm -> cvm.silent.add("vx2"),
                cvm -> cvm.silent.addAll(Set.of("vx1", "vx3")),
                cvm -> cvm.node("vx2").state = MembershipState.MEMBER,
                cvm -> cvm.node("vx2").reason = "user initiated abort",
                cvm -> cvm.node("vx2").groups = List.of(new DiskGroup("dg1", true, true)),
                cvm -> cvm.node("vx2").mode = new ClusterMode(false, CvmRole.OUT, Optional.empty(), Optional.empty()),
                cvm -> cvm.node("vx2").ports.put("w", Set.of(LLT_OF_VX2)),
                cvm -> cvm.node("vx1").leavers = Set.of(1),
                cvm -> cvm.node("vx1").joiners = Set.of(1),
                cvm -> cvm.node("vx1").fencing = true,
                cvm -> cvm.node("vx1").members = new TreeSet<>(Set.of(0, 1, 2, 3)),
                cvm -> cvm.node("vx1").ports.put("v", Set.of(1, LLT_OF_VX2, 3, 4)),
                cvm -> cvm.groups.get("cvm").on("vx2", "ONLINE"),
                cvm -> cvm.node("vx1").volumes = List.of(ill("dg1/vol1", "REPLAY")),
                cvm -> cvm.node("vx1").tasks = List.of(resync(0, "vol1")),
                cvm -> cvm.node("vx1").mode =
                        new ClusterMode(true, CvmRole.MASTER, Optional.of(host("vx1")), Optional.of("joining")));
    }

    @ParameterizedTest
    @MethodSource("spoilers")
    void isNeverCleanWhenOneSideSaysOtherwise(Consumer<Cvm> spoiler) {
        cvm.left("vx2");
        assertThat(verdict()).isEqualTo(new LeftCleanly());

        spoiler.accept(cvm);

        assertThat(verdict()).isNotEqualTo(new LeftCleanly());
    }

    @Nested
    class Waits {

        private String why() {
            return LeaveWait.explanation(plan, cvm.look("vx2"), cvm.opened(), cvm.others());
        }

        @Test
        void forVolumesThatAreOpenNamingWhoHoldsThem() {
            cvm.volumes.set(1, volume("dg1/vol2", true));
            cvm.holders.put(
                    "dg1/vol1",
                    List.of(
                            new Holder(HolderKind.PROCESS, "pid 4242 (oracle, user oracle)"),
                            new Holder(HolderKind.MOUNT, "/data")));
            cvm.holders.put("dg1/vol2", List.of(new Holder(HolderKind.UNKNOWN, "nobody was found")));

            assertThat(why())
                    .isEqualTo("The leave is waiting: dg1/vol1 is open (process pid 4242 (oracle, user oracle), mount"
                            + " /data), dg1/vol2 is open (kernel opener unknown).");
        }

        @Test
        void forAnotherReconfigurationAndNotForItself() {
            closeTheVolume();
            cvm.node("vx1").leavers = Set.of(1);
            cvm.node("vx3").joiners = Set.of(3);

            assertThat(why()).isEqualTo("The leave is waiting: vx4.lab is joining.");
        }

        @Test
        void forALeaveOfAnotherBesideItsOwn() {
            closeTheVolume();
            cvm.node("vx1").leavers = Set.of(1, 3);

            assertThat(why()).isEqualTo("The leave is waiting: vx2.lab, vx4.lab is leaving.");
        }

        @Test
        void forWhatVcsHasGivenUpOnOrFrozen() {
            closeTheVolume();
            cvm.troubles.add(new ResourceTrouble("cvm_clus", host("vx2"), "UNABLE_TO_OFFLINE"));
            cvm.groups.get("cvm").frozen = true;

            assertThat(why())
                    .isEqualTo("The leave is waiting: VCS needs manual intervention for cvm_clus on vx2.lab"
                            + " (UNABLE_TO_OFFLINE); the group cvm is frozen.");
        }

        @Test
        void forAVolumeTask() {
            closeTheVolume();
            cvm.node("vx1").tasks = List.of(new RecoveryTask("1", "ATCOPY", true, 12.4, "vol1 vol1-02"));

            assertThat(why())
                    .isEqualTo(
                            "The leave is waiting: a volume task is running on vx1: ATCOPY 12%, paused (vol1 vol1-02).");
        }

        @Test
        void forANodeThatDoesNotAnswerAndWhatCannotBeSeen() {
            cvm.silent.add("vx2");
            cvm.openness = silent();

            assertThat(why())
                    .isEqualTo("The leave is waiting: cannot list the open shared volumes on the node: nothing was"
                            + " sent: no route; the node does not answer: nothing was sent: no route.");
        }

        @Test
        void forAnUnknownReasonWhenNoVolumeIsOpen() {
            closeTheVolume();

            assertThat(why())
                    .isEqualTo("The cause of the delay is unknown: no shared volume is open on the node, and no other"
                            + " operation is running.");
        }

        private void closeTheVolume() {
            cvm.volumes.set(0, volume("dg1/vol1", false, "ENABLED", "ACTIVE", VolumeLog.NONE));
        }
    }

    @Test
    void asksOnlyTheNodeWhetherItIsOut() {
        assertThat(LeaveProof.isOut(read(cvm.node("vx2").membership()))).isEqualTo(Optional.of(false));
        cvm.left("vx2");
        assertThat(LeaveProof.isOut(read(cvm.node("vx2").membership()))).isEqualTo(Optional.of(true));
        assertThat(LeaveProof.isOut(silent())).isEmpty();
    }

    @Test
    void theLastMemberIsItsOwnWitness() {
        cvm = new Cvm(1);
        cvm.leaving = "vx1";
        planAgain();
        cvm.left("vx1");

        assertThat(LeaveProof.judge(plan, cvm.look("vx1"), cvm.others())).isEqualTo(new LeftCleanly());
    }
}

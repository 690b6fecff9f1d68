package io.quiesce.vxvm.volumes;

import static io.quiesce.plan.Finding.blocks;
import static io.quiesce.plan.Finding.informs;
import static io.quiesce.plan.Finding.needsConsent;
import static io.quiesce.vxvm.cluster.Fixtures.host;
import static io.quiesce.vxvm.cluster.Fixtures.mounted;
import static io.quiesce.vxvm.cluster.Fixtures.silent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.plan.Finding;
import io.quiesce.plan.FindingSeverity;
import io.quiesce.vxvm.VxvmFindingAssertions;
import io.quiesce.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.vxvm.cluster.Fixtures.Group;
import io.quiesce.vxvm.plan.LeaveFindings;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.vcs.ResourceTrouble;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupAndVolumeFindingsTest extends VxvmFindingAssertions {

    private final Cvm cvm = Cvm.ofFour();

    @Override
    public List<Finding> findings() {
        return LeaveFindings.of(cvm.cluster(), cvm.survey(), cvm.plan());
    }

    @Nested
    class OfVcs {

        @Test
        void blocksWhenItsEngineDoesNotRunHere() {
            cvm.systems.put(host("vx2"), "LEAVING");
            assertOnlyBlocks("vx2", "VCS is LEAVING on this node, and takes no requests.");

            cvm.systems.remove(host("vx2"));
            assertOnlyBlocks("vx2", "VCS is unknown on this node, and takes no requests.");
        }

        @ParameterizedTest
        @ValueSource(strings = {"ADMIN_WAIT", "UNABLE_TO_OFFLINE"})
        void blocksWhenItHasGivenUpOnAResource(String state) {
            cvm.troubles.add(new ResourceTrouble("mnt_res", host("vx3"), state));

            assertOnlyBlocks(
                    "mnt_res",
                    "VCS has given up on this resource on vx3.lab (" + state
                            + "): it refuses requests until a person has cleared that.");
        }

        @ParameterizedTest
        @CsvSource({
            "PromptLocal, 'asked by it, and a script hangs'",
            "PromptAlways, 'asked by it, and a script hangs'",
            "Disable, refused by it",
            "DisableClusStop, refused by it"
        })
        void explainsHowEngineShutdownAffectsALaterHastop(String value, String what) {
            cvm.engineShutdown = value;

            assertThat(graver()).isEmpty();
            assertInforms(
                    "vx",
                    "EngineShutdown is " + value + ": this run never sends hastop, but whoever stops VCS later is "
                            + what + ".");
        }

        @Test
        void asksWhenDiskGroupsWouldBeDeported() {
            cvm.deporting = List.of("vol_b", "vol_a");

            assertOnlyAsks(
                    "vx",
                    "CVMDeportOnOffline is 1 for vol_a, vol_b: if no other node has a volume open, its disk"
                            + " group is deported with the last mount, on all nodes.");
        }

        @Test
        void blocksWhenTheGroupOfCvmIsFrozen() {
            cvm.groups.get("cvm").frozen = true;

            assertOnlyBlocks(
                    "cvm",
                    "The group has to go offline and is frozen. Ask who froze it, and let it be unfrozen first.");
        }

        @Test
        void blocksWhenTheGroupOfCvmIsOnItsWay() {
            cvm.groups.get("cvm").on("vx2", "ONLINE", "STOPPING");

            assertOnlyBlocks("cvm", "The group is going online or offline here already.");
        }

        @Test
        void blocksWhenTheCvmGroupOfAMemberIsNotOnline() {
            cvm.groups.get("cvm").on("vx2", "OFFLINE");
            assertOnlyBlocks(
                    "cvm",
                    "The node is a member, but VCS does not have this group online here (OFFLINE): taking it"
                            + " offline would do nothing.");

            cvm.groups.get("cvm").on("vx2");
            assertThat(graver())
                    .singleElement()
                    .extracting(Finding::text)
                    .asString()
                    .contains("(no state)");
        }

        @Test
        void blocksWhileTheGroupOfCvmHasMountedFileSystemsItself() {
            cvm.groups.get("mnt_sg").types("CVMVolDg").points();
            cvm.groups.get("cvm").types("CVMCluster", "CFSMount").points("/data", "/crs");

            assertOnlyBlocks(
                    "cvm",
                    "The group is CVM and has mounted /data too, as for Oracle RAC: VCS would unmount by force as the"
                            + " node leaves. Take these resources offline on this node one by one (hares -offline),"
                            + " those that depend on them first, and start again.");
        }

        /** As after a person has taken the mounts offline one by one. */
        @Test
        void letsTheGroupOfCvmGoWhenItsFileSystemsAreUnmounted() {
            cvm.groups.get("cvm").types("CVMCluster", "CFSMount").points("/crs").on("vx2", "PARTIAL");

            assertThat(graver()).isEmpty();
        }

        @Test
        void asksWhereTheGroupOfCvmHoldsOtherResources() {
            cvm.groups.get("cvm").types("CVMCluster", "Netlsnr", "CSSD");

            assertOnlyAsks(
                    "cvm",
                    "The group is CVM and holds other resources too (CSSD, Netlsnr): VCS stops them as the node leaves.");
        }
    }

    @Nested
    class OfServiceGroups {

        private final Group app = cvm.groups.get("app_sg");

        @Test
        void blocksWhenOneIsFrozenThatHasToGo() {
            app.frozen = true;

            assertOnlyBlocks(
                    "app_sg", "The group runs here and is frozen. Ask who froze it, and let it be unfrozen first.");
        }

        @Test
        void letsAFrozenGroupBeThatDoesNotRunHere() {
            app.frozen = true;
            app.on("vx2", "OFFLINE").on("vx1", "ONLINE");

            assertThat(graver()).isEmpty();
        }

        @Test
        void blocksWhileOneIsOnItsWay() {
            app.on("vx2", "OFFLINE", "STARTING");

            assertOnlyBlocks("app_sg", "The group is going online or offline here just now (OFFLINE|STARTING).");
        }

        @Test
        void blocksWhenNobodyKnowsWhetherOneRuns() {
            app.on("vx2", "UNKNOWN");

            assertOnlyBlocks("app_sg", "Whether the group runs here is not known (UNKNOWN).");
        }

        @Test
        void asksWhenAGroupHoldsBothProgramsAndMounts() {
            cvm.group("mix_sg").types("CFSMount", "CVMVolDg", "Application").points("/mix");

            assertOnlyAsks(
                    "mix_sg",
                    "The group holds programs and mounts: VCS stops them and unmounts in one go, by force if"
                            + " others still use what is mounted (they get I/O errors and may lose data).");
        }

        @Test
        void asksWhenOneStaysForTheMountsOfAnother() {
            cvm.group("lock_sg").types("Application");
            cvm.groups.get("mnt_sg").requires("cvm", "lock_sg");

            assertOnlyAsks(
                    "lock_sg",
                    "The group is halted only after the drain, for a group that mounts file systems requires" + " it.");
        }

        @Test
        void asksTwiceWhenProgramsAndMountsStayForTheMountsOfAnother() {
            cvm.group("mix_sg").types("CFSMount", "Application").points("/mix");
            cvm.groups.get("mnt_sg").requires("cvm", "mix_sg");

            assertThat(graver()).extracting(Finding::subject).containsExactly("mix_sg", "mix_sg");
        }

        @Test
        void asksWhenNobodyCanTakeOneOver() {
            app.systems.clear();
            app.systems.add(host("vx2"));

            assertOnlyAsks(
                    "app_sg",
                    "The group is taken offline here and runs nowhere then: no other member of its list can"
                            + " take it over.");
        }

        @Test
        void asksNothingWhenItWasAskedToTakeThemOffline() {
            LeavePlan plan = LeavePlan.of(cvm.cluster(), cvm.survey(), false);

            assertThat(LeaveFindings.of(cvm.cluster(), cvm.survey(), plan))
                    .contains(informs(
                            "app_sg",
                            "The group is taken offline here as asked, and runs nowhere until it is brought online."))
                    .allMatch(finding -> finding.severity() == FindingSeverity.INFORMS);
        }
    }

    @Nested
    class OfOpenVolumes {

        private void heldBy(Holder... holders) {
            cvm.holders.put("dg1/vol1", List.of(holders));
        }

        @Test
        void saysWhoHoldsEach() {
            heldBy(new Holder(HolderKind.MOUNT, "/data"), new Holder(HolderKind.MOUNT, "/more"));

            assertThat(graver()).isEmpty();
            assertInforms("dg1/vol1", "The volume is open: mount /data, mount /more.");
        }

        @Test
        void asksWhereAProgramKeepsTheNodeFromLeavingAndNamesIt() {
            heldBy(new Holder(HolderKind.MOUNT, "/data"), new Holder(HolderKind.PROCESS, "pid 4242 (vi, user root)"));

            assertThat(graver())
                    .containsExactly(needsConsent(
                                    "dg1/vol1",
                                    "A program uses the volume: pid 4242 (vi, user root). The node does not leave before it"
                                            + " has let go. The run stops only the service groups and applications of this"
                                            + " plan: stop any other program yourself.")
                            .ofKind("used by programs"));
        }

        @Test
        void namesAllOfManyPrograms() {
            heldBy(IntStream.rangeClosed(1, 300)
                    .mapToObj(pid -> new Holder(HolderKind.PROCESS, "pid " + pid))
                    .toArray(Holder[]::new));

            assertThat(graver())
                    .singleElement()
                    .extracting(Finding::text)
                    .asString()
                    .startsWith("300 programs use the volume: pid 1, pid 2, ")
                    .contains("pid 299, pid 300. The node does not leave before they have let go.");
        }

        /** Processes come and go. Consent to wait for the processes of a volume covers later ones too. */
        @Test
        void asksOnceForTheProgramsOfAVolume() {
            heldBy(new Holder(HolderKind.PROCESS, "pid 1 (oracle, user oracle)"));
            Finding before = graver().get(0);
            heldBy(new Holder(HolderKind.PROCESS, "pid 2 (oracle, user oracle)"));

            assertThat(graver()).singleElement().matches(before::covers);
        }

        @Test
        void blocksWhenTheHolderIsNotKnown() {
            Finding unknown = blocks(
                    "dg1/vol1",
                    "The volume is open and nobody was found who holds it: kernel opener unknown. Waiting does not close it.");

            heldBy(new Holder(HolderKind.UNKNOWN, "nobody was found"));
            assertThat(graver()).containsExactly(unknown);

            heldBy();
            assertThat(graver()).containsExactly(unknown);
        }

        @ParameterizedTest
        @CsvSource(
                delimiter = '|',
                value = {
                    "NFS_EXPORT | NFS export | unexport it while the run drains, or its file system cannot be unmounted.",
                    "CHECKPOINT | checkpoint | unmount it while the run drains, or its file system cannot be unmounted.",
                    "SWAP | swap | take it out of use (swapoff) while the run drains.",
                    "LOOP | loop device | detach it (losetup -d) while the run drains."
                })
        void asksWhenAHolderMustBeReleasedByHand(HolderKind kind, String word, String what) {
            heldBy(new Holder(kind, "thing"));

            assertOnlyAsks("dg1/vol1", "No run lets go of the " + word + " thing: " + what);
        }

        @Test
        void asksNothingForACheckpointThatTheRunUnmounts() {
            heldBy(new Holder(HolderKind.CHECKPOINT, "monday at /check"));
            cvm.mounts.add(new ClusterMount("dg1/vol1", "/check", "monday", false, "", "", ""));

            assertThat(graver()).isEmpty();
            assertInforms("vx2", "The checkpoint monday at /check is in no group of VCS: the run unmounts it.");
        }

        @Test
        void blocksWhenTheyCannotBeRead() {
            cvm.openness = silent();

            assertOnlyBlocks(
                    "vx2", "Which shared volumes are open here could not be read: nothing was sent: no route.");
        }

        @Test
        void blocksWhenADiskGroupIsMissingFromTheAnswer() {
            cvm.groupsRead = 0;
            cvm.volumes.clear();
            cvm.mounts.clear();

            assertOnlyBlocks("vx2", "0 of 1 shared disk groups were read volume by volume.");
        }
    }

    @Nested
    class OfMounts {

        @Test
        void saysWhichAreUnmountedByHand() {
            cvm.mounts.add(mounted("dg1/vol2", "/hand"));

            assertInforms("vx2", "The file system at /hand is in no group of VCS: the run unmounts it.");
        }

        @Test
        void saysThatALockIsOpenedWithItsKey() {
            cvm.mounts.add(new ClusterMount("dg1/vol2", "/hand", "", true, "key", "", ""));

            assertThat(graver()).isEmpty();
            assertInforms("vx2", "The file system at /hand is locked; it is unlocked with its key.");
        }

        @Test
        void blocksWhenAKeyIsNotKnownOrCannotBeGiven() {
            cvm.mounts.add(new ClusterMount("dg1/vol2", "/hand", "", true, "a,force", "", ""));

            assertOnlyBlocks(
                    "vx2", "The file system at /hand is locked with a key that is not known or cannot be given.");
        }

        @Test
        void leavesTheLockOfVcsToVcs() {
            cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", true, "", "", ""));
            assertThat(graver()).isEmpty();

            cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", true, "VCS", "", ""));
            assertThat(graver()).isEmpty();
        }

        @Test
        void needsConsentToALockOfSomebodyElseOnAMountOfVcs() {
            cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", true, "backup", "", ""));

            assertOnlyAsks(
                    "vx2",
                    "The file system at /data is locked with a key that is not VCS's own: its group does not go"
                            + " offline until somebody has unlocked it.");
        }

        @Test
        void saysWhoTakesAPrimaryOver() {
            cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", false, "", host("vx2"), ""));

            assertInforms("vx2", "The node is the primary of the file system at /data; vx1 takes that over.");
        }

        @Test
        void saysThatNobodyHasToTakeAPrimaryOver() {
            cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", false, "", host("vx2"), ""));
            cvm.groups.get("app_sg").on("vx2", "OFFLINE");
            Stream.of("vx1", "vx3", "vx4")
                    .forEach(name -> cvm.groups.get("mnt_sg").on(name, "OFFLINE"));

            assertInforms(
                    "vx2",
                    "The node is the primary of the file system at /data, which VCS has mounted nowhere else: nobody has"
                            + " to take that over.");
        }
    }
}

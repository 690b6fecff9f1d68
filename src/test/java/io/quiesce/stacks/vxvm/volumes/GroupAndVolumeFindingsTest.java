package io.quiesce.stacks.vxvm.volumes;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.host;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.silent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.VxvmFindingAssertions;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Group;
import io.quiesce.stacks.vxvm.plan.LeaveFindings;
import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        return LeaveFindings.find(cvm.cluster(), cvm.survey(), cvm.plan());
    }

    @Nested
    class OfVcs {

        @Test
        void blocksWhenItsEngineDoesNotRunHere() {
            cvm.systems.put(host("vx2"), "LEAVING");
            assertOnlyBlocks("vx2", VcsCode.ENGINE_NOT_RUNNING, "LEAVING");

            cvm.systems.remove(host("vx2"));
            assertOnlyBlocks("vx2", VcsCode.ENGINE_NOT_RUNNING, "unknown");
        }

        @ParameterizedTest
        @ValueSource(strings = {"ADMIN_WAIT", "UNABLE_TO_OFFLINE"})
        void blocksWhenItHasGivenUpOnAResource(String state) {
            cvm.troubles.add(new ResourceTrouble("mnt_res", host("vx3"), state));

            assertOnlyBlocks("mnt_res", VcsCode.GIVEN_UP, "vx3.lab", state);
        }

        @ParameterizedTest
        @CsvSource({
            "PromptLocal, ENGINE_SHUTDOWN_PROMPTS",
            "PromptAlways, ENGINE_SHUTDOWN_PROMPTS",
            "Disable, ENGINE_SHUTDOWN_REFUSES",
            "DisableClusStop, ENGINE_SHUTDOWN_REFUSES"
        })
        void explainsHowEngineShutdownAffectsALaterHastop(String value, VcsCode code) {
            cvm.engineShutdown = value;

            assertThat(graver()).isEmpty();
            assertInforms("vx", code, value);
        }

        @Test
        void asksWhenDiskGroupsWouldBeDeported() {
            cvm.deporting = List.of("vol_b", "vol_a");

            assertOnlyAsks("vx", VcsCode.DEPORTS_ON_OFFLINE, List.of("vol_a", "vol_b"));
        }

        @Test
        void blocksWhenTheGroupOfCvmIsFrozen() {
            cvm.groups.get("cvm").frozen = true;

            assertOnlyBlocks("cvm", VcsCode.CVM_FROZEN);
        }

        @Test
        void blocksWhenTheGroupOfCvmIsOnItsWay() {
            cvm.groups.get("cvm").on("vx2", "ONLINE", "STOPPING");

            assertOnlyBlocks("cvm", VcsCode.CVM_MOVING);
        }

        @Test
        void blocksWhenTheCvmGroupOfAMemberIsNotOnline() {
            cvm.groups.get("cvm").on("vx2", "OFFLINE");
            assertOnlyBlocks("cvm", VcsCode.CVM_NOT_ONLINE, "OFFLINE");

            cvm.groups.get("cvm").on("vx2");
            assertOnlyBlocks("cvm", VcsCode.CVM_NOT_ONLINE, "no state");
        }

        @Test
        void blocksWhileTheGroupOfCvmHasMountedFileSystemsItself() {
            cvm.groups.get("mnt_sg").types("CVMVolDg").points();
            cvm.groups.get("cvm").types("CVMCluster", "CFSMount").points("/data", "/crs");

            assertOnlyBlocks("cvm", VcsCode.CVM_HAS_MOUNTS, List.of("/data"));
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

            assertOnlyAsks("cvm", VcsCode.CVM_HAS_PROGRAMS, List.of("CSSD", "Netlsnr"));
        }
    }

    @Nested
    class OfServiceGroups {

        private final Group app = cvm.groups.get("app_sg");

        @Test
        void blocksWhenOneIsFrozenThatHasToGo() {
            app.frozen = true;

            assertOnlyBlocks("app_sg", VcsCode.FROZEN);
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

            assertOnlyBlocks("app_sg", VcsCode.MOVING, "OFFLINE|STARTING");
        }

        @Test
        void blocksWhenNobodyKnowsWhetherOneRuns() {
            app.on("vx2", "UNKNOWN");

            assertOnlyBlocks("app_sg", VcsCode.STATE_UNKNOWN, "UNKNOWN");
        }

        @Test
        void asksWhenAGroupHoldsBothProgramsAndMounts() {
            cvm.group("mix_sg").types("CFSMount", "CVMVolDg", "Application").points("/mix");

            assertOnlyAsks("mix_sg", VcsCode.PROGRAMS_AND_MOUNTS);
        }

        @Test
        void asksWhenOneStaysForTheMountsOfAnother() {
            cvm.group("lock_sg").types("Application");
            cvm.groups.get("mnt_sg").requires("cvm", "lock_sg");

            assertOnlyAsks("lock_sg", VcsCode.HALTED_AFTER_DRAIN);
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

            assertOnlyAsks("app_sg", VcsCode.NOBODY_TAKES_OVER);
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
            assertInforms("dg1/vol1", OpenVolumeCode.HELD_BY, "mount /data, mount /more");
        }

        @Test
        void asksWhereAProgramKeepsTheNodeFromLeavingAndNamesIt() {
            heldBy(new Holder(HolderKind.MOUNT, "/data"), new Holder(HolderKind.PROCESS, "pid 4242 (vi, user root)"));

            assertThat(graver())
                    .containsExactly(needsConsent(
                                    "dg1/vol1", OpenVolumeCode.USED_BY_PROGRAMS, List.of("pid 4242 (vi, user root)"))
                            .withKind("used by programs"));
        }

        @Test
        void doesNotAskAboutProgramsThatTheRunStops() {
            String group = cvm.plan().moves().stream()
                    .filter(move -> !move.mounts())
                    .findFirst()
                    .orElseThrow()
                    .group();
            cvm.programsOfGroups = Map.of(group, Set.of("oracle"), "elsewhere", Set.of("rman"));
            cvm.applications.add(new Application("collector", "status", "stop", "start"));
            cvm.running = Set.of("collector");
            heldBy(
                    new Holder(HolderKind.PROCESS, "pid 1 (oracle, user oracle)"),
                    new Holder(HolderKind.PROCESS, "pid 2 (collectord, user collect)"),
                    new Holder(HolderKind.PROCESS, "pid 3 (rman, user oracle)"));

            assertThat(graver()).singleElement().satisfies(finding -> assertThat(
                            finding.values().get("programs"))
                    .containsExactly("pid 3 (rman, user oracle)"));
        }

        @Test
        void namesAllOfManyPrograms() {
            heldBy(IntStream.rangeClosed(1, 300)
                    .mapToObj(pid -> new Holder(HolderKind.PROCESS, "pid " + pid))
                    .toArray(Holder[]::new));

            assertThat(graver()).singleElement().satisfies(finding -> {
                assertThat(finding.code()).isEqualTo(OpenVolumeCode.USED_BY_PROGRAMS.id());
                assertThat(finding.values().get("programs"))
                        .hasSize(300)
                        .startsWith("pid 1", "pid 2")
                        .endsWith("pid 300");
            });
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
            Finding unknown = blocks("dg1/vol1", OpenVolumeCode.KERNEL_OPENER);

            heldBy(new Holder(HolderKind.UNKNOWN, "nobody was found"));
            assertThat(graver()).containsExactly(unknown);

            heldBy();
            assertThat(graver()).containsExactly(unknown);
        }

        @ParameterizedTest
        @CsvSource(
                delimiter = '|',
                value = {
                    "NFS_EXPORT | NFS export | HELD_BY_EXPORT",
                    "CHECKPOINT | checkpoint | HELD_BY_CHECKPOINT",
                    "SWAP | swap | HELD_BY_SWAP",
                    "LOOP | loop device | HELD_BY_LOOP_DEVICE"
                })
        void asksWhenAHolderMustBeReleasedByHand(HolderKind kind, String word, OpenVolumeCode code) {
            heldBy(new Holder(kind, "thing"));

            assertOnlyAsks("dg1/vol1", code, word + " thing");
        }

        @Test
        void asksNothingForACheckpointThatTheRunUnmounts() {
            heldBy(new Holder(HolderKind.CHECKPOINT, "monday at /check"));
            cvm.mounts.add(new ClusterMount("dg1/vol1", "/check", "monday", false, "", "", ""));

            assertThat(graver()).isEmpty();
            assertInforms("vx2", OpenVolumeCode.UNMOUNTED_BY_RUN, "/check", "monday");
        }

        @Test
        void blocksWhenTheyCannotBeRead() {
            cvm.openness = silent();

            assertOnlyBlocks("vx2", OpenVolumeCode.UNREADABLE, "nothing was sent: no route");
        }

        @Test
        void blocksWhenADiskGroupIsMissingFromTheAnswer() {
            cvm.groupsRead = 0;
            cvm.volumes.clear();
            cvm.mounts.clear();

            assertOnlyBlocks("vx2", OpenVolumeCode.GROUPS_MISSING, 0, 1);
        }
    }

    @Nested
    class OfMounts {

        @Test
        void saysWhichAreUnmountedByHand() {
            cvm.mounts.add(mounted("dg1/vol2", "/hand"));

            assertInforms("vx2", OpenVolumeCode.UNMOUNTED_BY_RUN, "/hand", "");
        }

        @Test
        void saysThatALockIsOpenedWithItsKey() {
            cvm.mounts.add(new ClusterMount("dg1/vol2", "/hand", "", true, "key", "", ""));

            assertThat(graver()).isEmpty();
            assertInforms("vx2", OpenVolumeCode.UNLOCKED, "/hand", "");
        }

        @Test
        void blocksWhenAKeyIsNotKnownOrCannotBeGiven() {
            cvm.mounts.add(new ClusterMount("dg1/vol2", "/hand", "", true, "a,force", "", ""));

            assertOnlyBlocks("vx2", OpenVolumeCode.UNUSABLE_KEY, "/hand", "");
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

            assertOnlyAsks("vx2", OpenVolumeCode.FOREIGN_KEY, "/data", "");
        }

        @Test
        void saysWhoTakesAPrimaryOver() {
            cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", false, "", host("vx2"), ""));

            assertInforms("vx2", OpenVolumeCode.PRIMARY_MOVES, "/data", "vx1");
        }

        @Test
        void saysThatNobodyHasToTakeAPrimaryOver() {
            cvm.mounts.set(0, new ClusterMount("dg1/vol1", "/data", "", false, "", host("vx2"), ""));
            cvm.groups.get("app_sg").on("vx2", "OFFLINE");
            Stream.of("vx1", "vx3", "vx4")
                    .forEach(name -> cvm.groups.get("mnt_sg").on(name, "OFFLINE"));

            assertInforms("vx2", OpenVolumeCode.PRIMARY_NOT_NEEDED, "/data");
        }
    }
}

package io.quiesce.stacks.vxvm.volumes;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.host;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.silent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.VxvmFindingAssertions;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Group;
import io.quiesce.stacks.vxvm.plan.LeaveFindings;
import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.stacks.vxvm.vcs.GroupLink;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        void saysThatTheMountsOfTheCvmGroupGoLast() {
            cvm.groups.get("mnt_sg").types("CVMVolDg").points();
            cvm.groups.get("cvm").types("CVMCluster", "CFSMount").points("/data", "/crs");

            assertThat(graver()).isEmpty();
            assertInforms("cvm", VcsCode.CVM_MOUNTS_LAST, List.of("/crs", "/data"));
        }

        /** As after a person has taken the mounts offline one by one. */
        @Test
        void letsTheGroupOfCvmGoWhenItsFileSystemsAreUnmounted() {
            cvm.groups.get("cvm").types("CVMCluster", "CFSMount").points("/crs").on("vx2", "PARTIAL");
            cvm.groups.get("cvm").stopped.add("CFSMount");

            assertThat(graver()).isEmpty();
        }

        @Test
        void namesTheProgramsThatStopBeforeTheMountsOfTheCvmGroup() {
            cvm.groups
                    .get("cvm")
                    .chain("Netlsnr", "CSSD", "CFSMount", "CVMCluster")
                    .points("/crs");

            assertThat(graver()).isEmpty();
            assertInforms("cvm", VcsCode.PROGRAMS_FIRST, List.of("cvm_Netlsnr", "cvm_CSSD"));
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
        void namesTheProgramsThatStopBeforeTheirMounts() {
            cvm.group("mix_sg")
                    .chain("Netlsnr", "Application", "CFSMount", "CVMVolDg")
                    .points("/mix");

            assertThat(graver()).isEmpty();
            assertInforms("mix_sg", VcsCode.PROGRAMS_FIRST, List.of("mix_sg_Netlsnr", "mix_sg_Application"));
        }

        @Test
        void namesNoProgramsOfAGroupWithoutMounts() {
            assertThat(findings()).extracting(Finding::code).doesNotContain(VcsCode.PROGRAMS_FIRST.id());
        }

        @Test
        void asksWhenAProgramRunsBetweenTwoMounts() {
            cvm.group("mix_sg").chain("Mount", "Application", "CFSMount").points("/mix");

            assertOnlyAsks("mix_sg", VcsCode.PROGRAMS_BETWEEN_MOUNTS, List.of("mix_sg_Application"));
        }

        @Test
        void asksNothingWhenProgramsStayForTheMountsOfAnotherGroup() {
            cvm.group("lock_sg").types("Application");
            cvm.group("mix_sg").types("CFSMount", "Application").points("/mix");
            cvm.groups.get("mnt_sg").requires("cvm", "lock_sg", "mix_sg");

            assertThat(graver()).isEmpty();
        }

        @Test
        void asksWhenVcsMayStartAResourceThatIsOfflineNow() {
            app.on("vx2", "PARTIAL").stopped.add("IP");

            assertOnlyAsks("app_sg", VcsCode.PARTLY_ONLINE, List.of("app_sg_IP"));
        }

        @Test
        void switchesAGroupThatIsPartialOnlyByADisabledResource() {
            app.on("vx2", "PARTIAL").disabled.add("IP");

            assertThat(graver()).isEmpty();
            assertInforms("app_sg", VcsCode.SWITCHED_TO, "vx1.lab");
        }

        @Test
        void aParallelGroupThatIsAlwaysPartialKeepsRunningElsewhere() {
            Group web = cvm.group("web_sg").types("Application", "IP");
            web.disabled.add("IP");
            cvm.nodes.keySet().forEach(node -> web.on(node, "PARTIAL"));

            assertThat(graver()).isEmpty();
            assertInforms("web_sg", VcsCode.KEEPS_RUNNING_ON, List.of("vx1.lab", "vx3.lab", "vx4.lab"));
        }

        @Test
        void saysWhereOneIsDisabledAndSwitchesItElsewhere() {
            app.disabledOn.addAll(List.of(host("vx3"), host("vx1")));

            assertThat(graver()).isEmpty();
            assertInforms("app_sg", VcsCode.DISABLED_ON, List.of("vx1.lab", "vx3.lab"));
            assertInforms("app_sg", VcsCode.SWITCHED_TO, "vx4.lab");
        }

        @Test
        void blocksWhenAFailoverGroupIsAutodisabledAnywhere() {
            app.autoDisabledOn.add(host("vx4"));

            assertBlocks("app_sg", VcsCode.AUTO_DISABLED, List.of("vx4.lab"));
        }

        @Test
        void saysNothingOfAParallelGroupThatIsDisabledOrAutodisabledElsewhere() {
            List<Finding> before = findings();
            cvm.groups.get("mnt_sg").autoDisabledOn.add(host("vx4"));
            cvm.groups.get("mnt_sg").disabledOn.add(host("vx3"));

            assertThat(findings()).isEqualTo(before);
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
            cvm.group("elsewhere").types("Application").onlyOn("vx1");
            cvm.claims = new ResourceClaims(
                    Map.of("app_sg_Application", Set.of("oracle"), "elsewhere_Application", Set.of("rman")), Map.of());
            cvm.applications.add(
                    new Application("collector", "status", "stop", "start", Optional.empty(), Optional.empty()));
            cvm.running = Set.of("collector");
            heldBy(
                    new Holder(HolderKind.PROCESS, "pid 1 (oracle, user oracle)"),
                    new Holder(HolderKind.PROCESS, "pid 2 (collectord, user collect)"),
                    new Holder(HolderKind.PROCESS, "pid 3 (rman, user oracle)"));

            assertThat(graver())
                    .singleElement()
                    .satisfies(finding ->
                            assertThat(finding.values().get("programs")).containsExactly("pid 3 (rman, user oracle)"));
        }

        @Test
        void doesNotAskAboutAnApplicationOnANodeWithoutVcs() {
            cvm.bare().volumes.set(0, volume("dg1/vol1", true));
            cvm.applications.add(
                    new Application("collector", "status", "stop", "start", Optional.empty(), Optional.empty()));
            cvm.running = Set.of("collector");
            heldBy(new Holder(HolderKind.PROCESS, "pid 2 (collectord, user collect)"));

            assertThat(findings())
                    .extracting(Finding::code)
                    .contains(OpenVolumeCode.HELD_BY.id())
                    .doesNotContain(OpenVolumeCode.USED_BY_PROGRAMS.id());
        }

        /** That group stops only on the other node. */
        @Test
        void asksAboutAProgramThatIsNamedLikeOneOfAParentElsewhere() {
            cvm.group("web").types("Application").onlyOn("vx1").link("app_sg", GroupLink.Location.GLOBAL);
            cvm.claims = new ResourceClaims(Map.of("web_Application", Set.of("httpd")), Map.of());
            heldBy(new Holder(HolderKind.PROCESS, "pid 2 (httpd, user www)"));

            assertThat(graver()).extracting(Finding::code).contains(OpenVolumeCode.USED_BY_PROGRAMS.id());
        }

        @Test
        void asksOnlyAboutAnExportThatNoShareResourceOwns() {
            cvm.groups.get("app_sg").types("Share", "IP");
            cvm.claims = new ResourceClaims(Map.of(), Map.of("app_sg_Share", Set.of("/data/public")));
            heldBy(new Holder(HolderKind.NFS_EXPORT, "/data/public"), new Holder(HolderKind.NFS_EXPORT, "/data/own"));

            assertOnlyAsks("dg1/vol1", OpenVolumeCode.HELD_BY_EXPORT, "NFS export /data/own");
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

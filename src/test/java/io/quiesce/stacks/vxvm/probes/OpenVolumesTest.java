package io.quiesce.stacks.vxvm.probes;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

public class OpenVolumesTest {

    private static final Target N1 = new Target("cvm", "n1");
    private static final String PRIVATE = "localdg enabled,cds 1231954113.164.serverA\n";
    private static final String ROOT = "20 1 8:1 / / rw - ext4 /dev/sda1 rw\n";
    private static final String HOME = "41 20 199:41 / /home rw - vxfs /dev/vx/dsk/localdg/home rw\n";

    private final Framed node = member();

    /** A member with an open volume. */
    public static Framed member() {
        return new Framed()
                .part("nodestate", Samples.NODESTATE)
                .part("mode", Samples.MODE)
                .part("exports", Samples.EXPORTS)
                .part("swaps", Samples.SWAPS)
                .part("loops", Samples.LOOPS)
                .part("mounts", Samples.MOUNTS)
                .part("dgs", "mysharedg enabled,shared,cds 1231954112.163.serverA\n" + PRIVATE)
                .part("group", "mysharedg")
                .part("records", Samples.RECORDS)
                .part("volumes", Samples.VOLUMES)
                .part("point data", "/data")
                .part("primary data", "serverB")
                .part("point monday", "/data/monday\\040100%%")
                .part("primary monday", "serverB")
                .part("odm", 2, "ls: cannot access '/dev/odm': No such file or directory")
                .part(
                        "files",
                        1,
                        "lsof: status error on /dev/vx/rdsk/mysharedg/oravol: No such file or directory\n"
                                + Samples.FILES);
    }

    private Framed nothingMounted() {
        return node.part("mounts", ROOT + HOME)
                .without("point data", "primary data", "point monday", "primary monday", "files");
    }

    private Framed noGroup(String list) {
        return nothingMounted().part("dgs", list).without("group", "records", "volumes");
    }

    private Reading<VolumeUsage> look() {
        return new OpenVolumes(node.runner()).read(N1, group -> false);
    }

    private VolumeUsage read() {
        Reading<VolumeUsage> look = look();
        assertThat(look).isInstanceOf(Reading.Read.class);
        return look.orElseThrow();
    }

    private String whyNot() {
        Reading<VolumeUsage> look = look();
        assertThat(look).isInstanceOf(NotRead.class);
        return ((NotRead<VolumeUsage>) look).why();
    }

    @Test
    void readsEachVolumeOfEachSharedGroup() {
        VolumeUsage volumeUsage = read();

        assertThat(volumeUsage.groups()).isEqualTo(1);
        assertThat(volumeUsage.volumes())
                .containsExactly(
                        new SharedVolume("mysharedg", "drlvol", false, "ENABLED", "ACTIVE", VolumeLog.DRL),
                        new SharedVolume("mysharedg", "oravol", true, "ENABLED", "NEEDSYNC", VolumeLog.DCO));
        assertThat(volumeUsage.allClosed()).isFalse();
    }

    @Test
    void readsWhatIsMountedOfSharedGroupsOnly() {
        ClusterMount data = new ClusterMount(
                "mysharedg/oravol", "/data", "", true, "VCS", "serverB", "rw,cluster,delaylog,largefiles");
        ClusterMount checkpoint = new ClusterMount(
                "mysharedg/oravol", "/data/monday 100%", "monday", false, "", "serverB", "ro,cluster,ckpt=monday");

        assertThat(read().mounts()).containsExactly(data, checkpoint);
    }

    @Test
    void namesWhoHoldsAnOpenVolume() {
        assertThat(read().holders()).containsOnlyKeys("mysharedg/oravol");
        assertThat(read().holders().get("mysharedg/oravol"))
                .containsExactlyInAnyOrder(
                        new Holder(HolderKind.MOUNT, "/data"),
                        new Holder(HolderKind.CHECKPOINT, "monday at /data/monday 100%"),
                        new Holder(HolderKind.NFS_EXPORT, "/data/public"),
                        new Holder(HolderKind.SWAP, "/data/swap file"),
                        new Holder(HolderKind.LOOP, "/dev/loop1 on /data/image.img"),
                        new Holder(HolderKind.PROCESS, "pid 4242 (oracle, user oracle)"),
                        new Holder(HolderKind.PROCESS, "pid 4300 (bash, user root)"));
    }

    @Test
    void anOpenVolumeThatNobodyHoldsHasAKernelOpener() {
        nothingMounted().part("files", 1, "").part("exports", 1, "cat: /var/lib/nfs/etab: No such file or directory");

        assertThat(read().holders().get("mysharedg/oravol"))
                .containsExactly(new Holder(HolderKind.UNKNOWN, "nobody was found"));
    }

    @Test
    void aVolumeThatIsHeldIsOpenWhateverItsFlagsSay() {
        node.part("volumes", Samples.VOLUMES.replace("open ", "closed "));

        assertThat(read().open()).extracting(SharedVolume::key).containsExactly("mysharedg/oravol");
        assertThat(read().allClosed()).isFalse();
    }

    @Test
    void swapOnAVolumeHoldsItWhateverItsFlagsSay() {
        nothingMounted()
                .part("volumes", Samples.VOLUMES.replace("open ", "closed "))
                .part("swaps", "Filename Type Size Used Priority\n/dev/vx/dsk/mysharedg/drlvol partition 10 0 -2\n");

        assertThat(read().open()).extracting(SharedVolume::key).containsExactly("mysharedg/drlvol");
    }

    @Test
    void allIsClosedWhenEachVolumeSaysSoAndNothingIsMounted() {
        nothingMounted()
                .part("volumes", Samples.VOLUMES.replace("open ", "closed "))
                .part("loops", 127, "timeout: failed to run command 'losetup': No such file or directory")
                .part("swaps", 1, "cat: /proc/swaps: No such file or directory");

        assertThat(read().allClosed()).isTrue();
        assertThat(read().holders()).isEmpty();
        assertThat(read().groups()).isEqualTo(1);
    }

    /** Oracle Disk Manager opens its files in the kernel, so lsof shows none of them. */
    @Test
    void anOracleWithOracleDiskManagerHoldsEachMountedVolume() {
        node.part("odm", "cluster\nctl\nfid").part("files", "p4711\ncoracle\nLoracle\nf9\nn/dev/odm/fid\n");

        assertThat(read().holders().get("mysharedg/oravol"))
                .contains(new Holder(HolderKind.PROCESS, "pid 4711 (oracle, user oracle) by Oracle Disk Manager"));
    }

    @Test
    void whetherOracleDiskManagerIsThereHasToBeKnown() {
        node.part("odm", 2, "ls: cannot open directory '/dev/odm': Permission denied");

        assertThat(whyNot()).startsWith("'ls /dev/odm' ended with 2");
    }

    @Test
    void aProcessInAnotherRootHoldsEverythingItMayHold() {
        node.part("files", "p7\ncjail\nLnobody\nn/srv/file\n");

        assertThat(read().holders().get("mysharedg/oravol"))
                .contains(new Holder(HolderKind.PROCESS, "pid 7 (jail, user nobody)"));
    }

    @Test
    void anExportThatCrossesMountsHoldsWhatIsBelowIt() {
        node.part("exports", "/\t*(rw,sync,crossmnt,secure)\n");

        assertThat(read().holders().get("mysharedg/oravol")).contains(new Holder(HolderKind.NFS_EXPORT, "/"));
    }

    @Test
    void isNotReadWithoutTheProgramsThatNameHolders() {
        node.part("files", 127, "timeout: failed to run command 'lsof'");
        assertThat(whyNot()).startsWith("'lsof -w -S 2 -F pcLn -- \"$@\"' cannot be run");
        node.part("files", "").part("loops", 127, "timeout: failed to run command 'losetup'");
        assertThat(whyNot()).startsWith("'losetup -a' cannot be run");
        node.part("loops", "").part("primary data", 127, "timeout: failed to run command 'fsclustadm'");
        assertThat(whyNot()).startsWith("'fsclustadm -v showprimary \"$p\"' cannot be run");
        node.part("primary data", "serverA").part("swaps", 1, "cat: /proc/swaps: Permission denied");
        assertThat(whyNot()).startsWith("'cat /proc/swaps' ended with 1");
        node.part("swaps", Samples.SWAPS).part("exports", 1, "cat: /var/lib/nfs/etab: Permission denied");
        assertThat(whyNot()).startsWith("'cat /var/lib/nfs/etab' ended with 1");
        node.part("exports", "").part("mounts", 1, "cat: /proc/self/mountinfo: Input/output error");
        assertThat(whyNot()).startsWith("'cat /proc/self/mountinfo' ended with 1");
    }

    @Test
    void thePrimaryIsEmptyWhenFsclustadmFails() {
        node.part("primary data", 19, "fsclustadm: /data is no cluster mount");

        assertThat(read().mounts()).extracting(ClusterMount::primary).containsExactly("", "serverB");
    }

    @Test
    void nothingIsOpenOnANodeThatSaysItIsOut() {
        noGroup(PRIVATE).part("nodestate", Samples.NODESTATE_OUT).part("mode", Samples.MODE_OUT);

        assertThat(read()).isEqualTo(new VolumeUsage(0, List.of(), List.of(), Map.of(), Map.of(), Map.of()));
        assertThat(read().allClosed()).isTrue();
    }

    @Test
    void listsTheMountsLeftOnANodeOutsideTheCluster() {
        noGroup("")
                .part("nodestate", Samples.NODESTATE_OUT)
                .part("mode", Samples.MODE_OUT)
                .part("mounts", Samples.MOUNTS);

        assertThat(read().mounts())
                .extracting(ClusterMount::point)
                .containsExactly("/data", "/data/monday 100%", "/home");
        assertThat(read().allClosed()).isFalse();
    }

    @Test
    void emptyNeverReadsAsNothingOpen() {
        node.part("mode", "");
        assertThat(whyNot()).isEqualTo("vxconfigd is not enabled, so open volumes cannot be listed");
        node.part("mode", Samples.MODE_OUT);
        assertThat(whyNot()).contains("vxdctl that it is not");
        noGroup(PRIVATE).part("mode", Samples.MODE);
        assertThat(whyNot()).isEqualTo("the node is in the cluster, and yet it lists no shared disk group");
        noGroup("");
        assertThat(whyNot()).isEqualTo("the node is in the cluster, and yet it lists no shared disk group");
        noGroup("mysharedg disabled 1231954112.163.serverA\n");
        assertThat(whyNot()).startsWith("the disk groups mysharedg are disabled here");
        node.part("dgs", 7, "VxVM vxdg ERROR V-5-1-684 IPC failure: Configuration daemon is not accessible\n");
        assertThat(whyNot()).startsWith("'vxdg list' ended with 7: VxVM vxdg ERROR V-5-1-684");
    }

    @Test
    void isNotReadWhenOtherOutputContradictsNodestateOut() {
        node.part("nodestate", Samples.NODESTATE_OUT);
        assertThat(whyNot()).contains("vxdctl that it is in it");
        node.part("mode", Samples.MODE_OUT);
        assertThat(whyNot()).contains("the shared disk groups mysharedg are imported");
    }

    @Test
    void aGroupThatCannotBeReadIsNotClosed() {
        node.part("volumes", 11, "VxVM vxprint ERROR V-5-1-582 Disk group mysharedg: No such disk group");

        assertThat(whyNot())
                .isEqualTo(
                        "'vxprint -g mysharedg -lv' ended with 11: VxVM vxprint ERROR V-5-1-582 Disk group mysharedg:"
                                + " No such disk group");
    }

    @Test
    void aGroupWithoutVolumesHasNothingOpen() {
        noGroup(PRIVATE)
                .part("dgs", "emptydg enabled,shared,cds 1231954112.163.serverA\n" + PRIVATE)
                .part("group", "emptydg")
                .part("records", "Disk group: emptydg\n\ndg emptydg default default 16000 1231954112.163.serverA\n")
                .part("volumes", 11, "");
        assertThat(read().allClosed()).isTrue();
        assertThat(read().groups()).isEqualTo(1);

        node.part("records", "");
        assertThat(whyNot()).startsWith("'vxprint -g emptydg -lv' ended with 11");
    }

    @Test
    void aMountedVolumeSetHoldsEachOfItsVolumes() {
        nothingMounted()
                .part("mounts", ROOT + "42 20 199:42 / /history rw - vxfs /dev/vx/dsk/mysharedg/history rw,cluster\n")
                .part(
                        "records",
                        Samples.RECORDS
                                        .replace("drlvol       -  ", "drlvol history ")
                                        .replace("oravol       -  ", "oravol history ")
                                + "vt history - ENABLED ACTIVE 2\n")
                .part("point history", "/history")
                .part("primary history", "serverB")
                .part("files", "p7\ncperl\nLshop\nfcwd\nn/history/2024\n")
                .part("exports", "");

        assertThat(read().mounts())
                .containsExactly(
                        new ClusterMount("mysharedg/history", "/history", "", false, "", "serverB", "rw,cluster"));
        assertThat(read().holders()).containsOnlyKeys("mysharedg/drlvol", "mysharedg/oravol");
        assertThat(read().holders().get("mysharedg/drlvol"))
                .containsExactly(
                        new Holder(HolderKind.MOUNT, "/history"),
                        new Holder(HolderKind.PROCESS, "pid 7 (perl, user shop)"));
    }

    @Test
    void aGroupThatTheShellPassedOverIsUnreadable() {
        node.part("dgs", Samples.GROUPS);

        assertUnreadable(this::look).hasMessageContaining("the shared disk groups [mysharedg, oldshared]");
    }

    @Test
    void aVolumeWithoutItsFlagsIsUnreadable() {
        node.part("volumes", Samples.VOLUMES.replace("flags:    open writecopy writeback\n", ""));

        assertUnreadable(this::look).hasMessageContaining("oravol without a line flags:");
    }

    @Test
    void aVolumeThatIsInOneListOnlyIsUnreadable() {
        node.part("volumes", Samples.VOLUMES.substring(0, Samples.VOLUMES.indexOf("Volume:   oravol")));

        assertUnreadable(this::look).hasMessageContaining("volumes [oravol]");
    }

    @Test
    void aMountOfAGroupThatIsNotListedIsUnreadable() {
        node.part("mounts", Samples.MOUNTS + "43 20 199:43 / /x rw - vxfs /dev/vx/dsk/otherdg/vol1 rw,cluster\n");

        assertUnreadable(this::look).hasMessageContaining("otherdg/vol1");
    }

    @Test
    void saysWhichProgramDidNotAnswer() {
        node.part("volumes", 137, "");

        assertThat(whyNot())
                .isEqualTo(
                        "'vxprint -g mysharedg -lv' did not answer within 30 s (to wait longer, raise quiesce.probe.timeout)");
    }

    @Test
    void aNodeThatCannotBeReachedIsNotRead() {
        var away = new ScriptedCommandRunner().when(".*").isNotStarted(Reason.UNREACHABLE);

        NotRead<VolumeUsage> look = (NotRead<VolumeUsage>) new OpenVolumes(away).read(N1, group -> false);

        assertThat(look.why()).startsWith("nothing was sent");
        assertThat(look.result()).isInstanceOf(CommandResult.NotStarted.class);
    }
}

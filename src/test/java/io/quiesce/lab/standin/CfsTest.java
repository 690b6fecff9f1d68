package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.lab.standin.SimulatedCluster.Answer;
import io.quiesce.support.Part;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cluster file systems: who has them mounted, who uses them, and what keeps them from being unmounted. */
@Tag(Part.LAB)
class CfsTest {

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.vxLab(directory.resolve("vxLab"));

    @Test
    void showsTheClusterInEitherLayout() {
        assertThat(lab.output("vx-1", "cfscluster status").replaceAll(" +", " "))
                .contains(" NODE CLUSTER MANAGER STATE CVM STATE\n vx-1 running running\n");

        lab.faults("vx-1", "{\"cfscluster-layout\": {\"layout\": \"blocks\"}}");
        assertThat(lab.output("vx-1", "cfscluster status").replaceAll(" +", " "))
                .contains(" Node : vx-1\n Cluster Manager : running\n CVM state : running\n");
    }

    @Test
    void showsItsMountsAndTheActivationOfItsDiskGroups() {
        assertThat(lab.output("vx-2", "cfsmntadm display -v").replaceAll(" +", " "))
                .contains(" MOUNT POINT TYPE SHARED VOLUME DISK GROUP STATUS MOUNT OPTIONS\n")
                .contains(" /oradata Regular oravol oradg MOUNTED crw\n");
        assertThat(lab.output("vx-2", "cfsdgadm display").replaceAll(" +", " "))
                .contains(" Node Name : vx-1\n DISK GROUP ACTIVATION MODE\n oradg sw\n");
        assertThat(lab.output("vx-2", "cat /proc/mounts"))
                .contains(
                        "/dev/vx/dsk/oradg/oravol /oradata vxfs rw,cluster,delaylog,largefiles,ioerror=mdisable 0 0\n")
                .contains("/dev/vx/dsk/localdg/scratch /scratch vxfs rw,delaylog");
        assertThat(
                        lab.output(
                                "vx-2",
                                "cat /etc/mtab /proc/self/mounts | grep -c /oradata; mount | grep -c vxfs; findmnt -n -o SOURCE /oradata"))
                .isEqualTo("2\n4\n/dev/vx/dsk/oradg/oravol\n");
    }

    @Test
    void saysWhatIsOpenOnThisNodeAlone() {
        String flags = "vxprint -g %s -lv %s | grep ^flags:";
        assertThat(lab.output("vx-1", flags.formatted("rawdg", "rawvol")))
                .isEqualTo("flags:    open writecopy writeback\n");
        assertThat(lab.output("vx-2", flags.formatted("rawdg", "rawvol")))
                .isEqualTo("flags:    closed writecopy writeback\n");
        assertThat(lab.output("vx-1", "vxprint -g oradg -lv oravol"))
                .contains(
                        "Volume:   oravol\n",
                        "type:     usetype=fsgen\n",
                        "assoc:    plexes=oravol-01,oravol-02,oravol-03\n")
                .contains("state:    state=ACTIVE kernel=ENABLED cdsrecovery=0/0 (clean)\n")
                .contains("logging:  type=REGION loglen=528 serial=0/0 mapalign=16 maplen=512 (enabled)\n");
        assertThat(lab.output("vx-1", "vxprint -ht -g rawdg"))
                .contains("V  NAME         RVG/VSET/CO  KSTATE   STATE    LENGTH   READPOL   PREFPLEX UTYPE\n")
                .contains("v  rawvol       -            ENABLED  ACTIVE   20971520 SELECT    -        fsgen\n")
                .contains("dc rawvol_dco   rawvol       rawvol_dcl\n");
        assertThat(lab.output("vx-1", "vxstat -g oradg"))
                .startsWith("                      OPERATIONS          BLOCKS           AVG TIME(ms)\n"
                        + "TYP NAME              READ     WRITE      READ     WRITE   READ  WRITE\nvol oravol");
    }

    @Test
    void namesWhoUsesAFileSystemOrADevice() {
        assertThat(lab.output("vx-3", "lsof -w -F pcLufn -- /oradata /oraarch /dev/vx/rdsk/rawdg/rawvol"))
                .isEqualTo("p4200000\ncoracle\nu1101\nLoracle\nf20u\nn/oradata/ORCL/system01.dbf\n"
                        + "f21u\nn/oradata/ORCL/redo01.log\n"
                        + "p4200021\nccollectord\nu1203\nLcollect\nf12u\nn/dev/vx/rdsk/rawdg/rawvol\n");
        assertThat(lab.output("vx-3", "lsof -w -F pn /oradata"))
                .isEqualTo("p4200000\nf20u\nn/oradata/ORCL/system01.dbf\nf21u\nn/oradata/ORCL/redo01.log\n");
        assertThat(lab.output("vx-3", "lsof -w /dev/vx/dsk/oradg/oravol"))
                .startsWith("COMMAND       PID     USER   FD   TYPE")
                .contains("oracle    4200000   oracle  20u    REG");
        assertThat(lab.on("vx-3", "lsof -w /dev/vx/dsk/rawdg/rawvol")).isEqualTo(new Answer(1, "", ""));
        assertThat(lab.on("vx-4", "lsof -w -F p -- /oradata /weblogs")).isEqualTo(new Answer(1, "", ""));
        assertThat(lab.on("vx-4", "lsof -w /nope").err())
                .isEqualTo("lsof: status error on /nope: No such file or directory\n");
        assertThat(lab.on("vx-3", "fuser -c /oradata")).isEqualTo(new Answer(0, " 4200000", "/oradata:            \n"));
        assertThat(lab.on("vx-3", "fuser -v -m /oradata").err()).contains("kernel mount /oradata", "F.... oracle");
        assertThat(lab.exitCode("vx-4", "fuser -c /oradata")).isEqualTo(1);
        assertThat(lab.output("vx-3", "fuser /dev/vx/rdsk/rawdg/rawvol")).isEqualTo(" 4200021");
    }

    @Test
    void unmountsWhatIsNotUsedAndSaysWhyNotOtherwise() {
        lab.on("vx-4", "fsclustadm -v setprimary /oradata");
        assertThat(lab.on("vx-3", "umount /oradata"))
                .isEqualTo(new Answer(32, "", "vxfs umount: /oradata cannot unmount : Device busy\n"));
        assertThat(lab.exitCode("vx-2", "umount /oradata")).isZero();
        assertThat(lab.on("vx-2", "umount /oradata").err()).isEqualTo("umount: /oradata: not mounted.\n");
        assertThat(lab.output("vx-2", "hares -state oradata_mnt -sys vx-2")).isEqualTo("OFFLINE|FAULTED\n");
        assertThat(lab.exitCode("vx-2", "umount /")).isNotZero();
        assertThat(lab.on("vx-2", "mount -o remount,rw /; losetup /dev/loop0 x").err())
                .contains("mount: ", "losetup: ", "refused on a pretended node");
    }

    @Test
    void onlyMountinfoNamesTheDirectoryOfABindMount() {
        lab.on("vx-2", "mkdir -p '/weblogs/in box' /srv/inbox; mount --bind '/weblogs/in box' /srv/inbox");
        lab.on("vx-2", "mount -o remount,bind,ro /srv/inbox");

        assertThat(lab.output("vx-2", "cat /proc/self/mountinfo"))
                .contains("103 60 199:33280 / /weblogs rw shared:1280 - vxfs /dev/vx/dsk/webdg/logvol rw,cluster,")
                .contains(
                        "199:33280 /in\\040box /srv/inbox ro shared:1280 - vxfs /dev/vx/dsk/webdg/logvol rw,cluster,");
        assertThat(lab.output("vx-2", "cat /proc/mounts")).contains("/dev/vx/dsk/webdg/logvol /srv/inbox vxfs ro,");
        assertThat(lab.on("vx-2", "lsof -w -S 2 -t /srv/inbox")).isEqualTo(new Answer(0, "4200007\n", ""));
        assertThat(lab.exitCode("vx-2", "umount /srv/inbox")).isZero();
        assertThat(lab.effects("vx-2")).containsExactly("bound /srv/inbox", "unmounted /srv/inbox");
    }

    @Test
    void aBindMountKeepsItsVolumeOpenAndNeedsItsSource() {
        lab.on("vx-4", "mkdir -p /weblogs/inbox /srv/inbox; mount --bind /weblogs/inbox /srv/inbox; umount /weblogs");

        assertThat(lab.output("vx-4", "vxprint -g webdg -lv logvol")).contains("flags:    open");
        assertThat(lab.on("vx-4", "umount /srv/inbox; mount --bind /weblogs/inbox /srv/inbox"))
                .isEqualTo(new Answer(32, "", "mount: /srv/inbox: special device /weblogs/inbox does not exist.\n"));
    }

    @Test
    void aMountWithAnotherBelowItIsBusyEvenWithForce() {
        lab.on("vx-4", "mkdir /weblogs/old; mount --bind /oraarch /weblogs/old");

        assertThat(lab.output("vx-4", "cat /proc/self/mountinfo")).contains("104 103 199:33376 / /weblogs/old ");
        assertThat(lab.on("vx-4", "umount -f /weblogs").err()).contains("Device busy");
        assertThat(lab.exitCode("vx-4", "umount /weblogs/old && umount /weblogs"))
                .isZero();
    }

    @Test
    void unmountFailsOnThePrimaryUntilTheRoleHasMoved() {
        SimulatedCluster bare = SimulatedCluster.vxLabBare(directory.resolve("bare"));
        assertThat(bare.output("vb-2", "fsclustadm -v showprimary /data; fsclustadm -v listmount /data"))
                .isEqualTo("vb-1\nvb-1\nvb-2\n");
        assertThat(bare.exitCode("vb-1", "umount /data")).isEqualTo(32);
        assertThat(bare.exitCode("vb-1", "umount -f /data")).isEqualTo(32);

        bare.on("vb-2", "fsclustadm -v setprimary /data");
        assertThat(bare.exitCode("vb-1", "umount /data")).isZero();
        assertThat(bare.effects("vb-2")).containsExactly("primary moved /data");
        assertThat(bare.output("vb-1", "mount -t vxfs -o cluster /dev/vx/dsk/datadg/datavol /data; mount"))
                .contains("/data type vxfs");
    }

    @Test
    void aFileSystemHasTheSameOptionsOnAllNodes() {
        SimulatedCluster bare = SimulatedCluster.vxLabBare(directory.resolve("options"));
        bare.on("vb-2", "umount /data");
        bare.on("vb-1", "umount /data; mount -t vxfs -o ro,cluster /dev/vx/dsk/datadg/datavol /data");

        String mount = "mount -t vxfs -o %s /dev/vx/dsk/datadg/datavol /data";
        assertThat(bare.on("vb-2", mount.formatted("cluster")).err()).contains("do not match those on other nodes");
        assertThat(bare.output("vb-2", mount.formatted("ro,cluster") + "; cat /proc/mounts"))
                .contains("/data vxfs ro,cluster 0 0");
    }

    @Test
    void mountsAndUnmountsThroughVcs() {
        assertThat(lab.exitCode("vx-1", "cfsumount /weblogs vx-4")).isZero();
        assertThat(lab.output("vx-1", "hares -state weblogs_mnt -sys vx-4")).isEqualTo("OFFLINE\n");
        assertThat(lab.output("vx-1", "cfsmount /weblogs vx-4")).contains("mounted successfully at /weblogs on vx-4");
        assertThat(lab.effects("vx-4")).containsExactly("unmounted /weblogs", "mounted /weblogs");
        assertThat(lab.exitCode("vx-2", "cfsumount /weblogs vx-2")).isEqualTo(1);
    }

    @Test
    void noProcessIsSeenBehindWhatTheKernelHolds() {
        lab.faults(
                "vx-4",
                "{\"nfs-export\": {\"mount\": \"/oradata\"}, \"loop-on-mount\": {\"mount\": \"/weblogs\"},"
                        + " \"swap-on-volume\": {\"volume\": \"rawdg/rawvol\"}}");

        assertThat(lab.output("vx-4", "exportfs; cat /var/lib/nfs/etab"))
                .startsWith("/oradata       <world>\n/oradata\t*(rw,");
        assertThat(lab.output("vx-4", "losetup -a")).contains("(/weblogs/image.iso)");
        assertThat(lab.output("vx-4", "cat /proc/swaps")).contains("/dev/vx/dsk/rawdg/rawvol");
        assertThat(lab.on("vx-4", "umount /oradata; umount /weblogs").err())
                .isEqualTo("vxfs umount: /oradata cannot unmount : Device busy\n"
                        + "vxfs umount: /weblogs cannot unmount : Device busy\n");
        assertThat(lab.exitCode("vx-4", "lsof -w /oradata /weblogs")).isEqualTo(1);
        assertThat(lab.output("vx-4", "vxprint -g rawdg -lv rawvol | grep flags"))
                .contains("open");

        lab.faults("vx-4", "{}");
        assertThat(lab.output("vx-4", "cat /proc/swaps; losetup -a; exportfs")).doesNotContain("vx", "loop", "oradata");
        assertThat(lab.exitCode("vx-4", "umount /oradata")).isZero();
    }

    @Test
    void aMountedCheckpointKeepsItsFileSystemEvenFromForce() {
        lab.faults("vx-4", "{\"checkpoint-mounted\": {\"mount\": \"/oradata\", \"name\": \"nightly\"}}");

        assertThat(lab.output("vx-4", "cat /proc/mounts"))
                .contains("/dev/vx/dsk/oradg/oravol:nightly /oradata_nightly vxfs ro,ckpt=nightly,");
        assertThat(lab.exitCode("vx-4", "umount -f /oradata")).isEqualTo(32);
        lab.on("vx-4", "hagrp -offline ora_mnt -sys vx-4");
        lab.letPass(10);
        assertThat(lab.output("vx-4", "hares -state oradata_mnt -sys vx-4")).isEqualTo("ONLINE|UNABLE_TO_OFFLINE\n");

        assertThat(lab.exitCode("vx-4", "umount /oradata_nightly; umount /oradata"))
                .isZero();
        lab.letPass(10);
        assertThat(lab.output("vx-4", "hagrp -state ora_mnt -sys vx-4")).isEqualTo("OFFLINE\n");
    }

    @Test
    void aLockedMountOpensToItsKeyOnly() {
        lab.faults("vx-4", "{\"mntlock\": {\"mount\": \"/oradata\", \"key\": \"backup\"}}");

        assertThat(lab.output("vx-4", "grep oradata /proc/mounts")).contains(",mntlock=backup ");
        assertThat(lab.exitCode("vx-4", "umount /oradata")).isEqualTo(32);
        assertThat(lab.exitCode("vx-4", "vxumount -o mntunlock=\"other\" /oradata"))
                .isEqualTo(32);
        assertThat(lab.exitCode("vx-4", "vxumount -o mntunlock=\"backup\" /oradata"))
                .isZero();
    }
}

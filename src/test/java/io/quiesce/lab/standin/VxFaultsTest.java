package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.core.command.Target;
import io.quiesce.lab.standin.SimulatedCluster.Answer;
import io.quiesce.stacks.vxvm.probes.OpenVolumes;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.Plex;
import io.quiesce.stacks.vxvm.volumes.PlexRecords;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the symptoms of each VxVM fault. Faults of mounts, groups and crashes are tested with those subjects. */
@Tag(Part.LAB)
class VxFaultsTest {

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.vxLab(directory.resolve("vxLab"));

    @Test
    void aHolderLetsGoAfterAWhileOrWhenItIsSwitchedOff() {
        lab.faults(
                "vx-4",
                "{\"process-holder\": {\"target\": \"rawdg/rawvol\", \"command\": \"dd\", \"user\": \"root\", \"seconds\": 30}}");
        assertThat(lab.output("vx-4", "lsof -w -F cn /dev/vx/rdsk/rawdg/rawvol"))
                .endsWith("cdd\nf12u\nn/dev/vx/rdsk/rawdg/rawvol\n");
        lab.letPass(31);
        assertThat(lab.effects("vx-4")).containsExactly("process ended dd");
        assertThat(lab.exitCode("vx-4", "lsof -w /dev/vx/rdsk/rawdg/rawvol")).isEqualTo(1);

        lab.faults(
                "vx-4", "{\"process-holder\": {\"target\": \"/oradata\", \"command\": \"vi\", \"user\": \"alice\"}}");
        assertThat(lab.output("vx-4", "lsof -w -F pcL /oradata")).contains("cvi\n", "Lalice\n");
        assertThat(lab.exitCode("vx-4", "umount /oradata")).isEqualTo(32);
        lab.faults("vx-4", "{}");
        assertThat(lab.exitCode("vx-4", "umount /oradata")).isZero();
    }

    @Test
    void anOracleWithOracleDiskManagerIsSeenOnlyAtItsDevice() {
        lab.faults("vx-4", "{\"odm-holder\": {\"mount\": \"/oradata\"}}");

        assertThat(lab.on("vx-4", "lsof -w /oradata")).isEqualTo(new Answer(1, "", ""));
        assertThat(lab.output("vx-4", "lsof -w -F cn /dev/odm/ctl /dev/odm/fid"))
                .endsWith("coracle\nf20u\nn/dev/odm/fid\n");
        assertThat(lab.on("vx-4", "umount /oradata").err()).contains("Device busy");
        assertThat(new OpenVolumes(lab.runner())
                        .read(new Target("vx-lab", "vx-4"), group -> false)
                        .orElseThrow()
                        .holders()
                        .get("oradg/oravol"))
                .extracting(Holder::name)
                .contains("pid 4200028 (oracle, user oracle) by Oracle Disk Manager");

        lab.on("vx-4", "hagrp -offline ora_mnt -sys vx-4");
        lab.letPass(10);
        assertThat(lab.effects("vx-4")).contains("forced unmount /oradata", "process ended oracle");
    }

    @Test
    void aHolderCanBeKilled() {
        lab.faults("vx-4", "{\"process-holder\": {\"target\": \"/oradata\", \"command\": \"vi\", \"user\": \"root\"}}");

        assertThat(lab.exitCode("vx-4", "pgrep vi | xargs kill; lsof -w /oradata"))
                .isEqualTo(1);
        assertThat(lab.effects("vx-4")).containsExactly("process ended vi");
    }

    @Test
    void anUnmanagedOpenerIsSeenOnlyInTheVolume() {
        lab.faults("vx-4", "{\"unmanaged-opener\": {\"volume\": \"rawdg/rawvol\"}}");

        assertThat(lab.output("vx-4", "vxprint -g rawdg -lv rawvol | grep flags"))
                .contains("open");
        assertThat(lab.on("vx-4", "lsof -w /dev/vx/rdsk/rawdg/rawvol; grep rawvol /proc/mounts /proc/swaps"))
                .isEqualTo(new Answer(1, "", ""));
    }

    @Test
    void aVolumeIsOpenedAgainAWhileAfterTheSwitch() {
        lab.faults("vx-4", "{\"volume-reopened\": {\"volume\": \"rawdg/rawvol\", \"afterSeconds\": 60}}");
        assertThat(lab.output("vx-4", "vxprint -g rawdg -lv rawvol | grep flags"))
                .contains("closed");

        lab.letPass(61);
        assertThat(lab.output(
                        "vx-4", "vxprint -g rawdg -lv rawvol | grep flags; lsof -w -F c /dev/vx/rdsk/rawdg/rawvol"))
                .contains("open", "cdsmc");
        assertThat(lab.effects("vx-4")).containsExactly("volume opened rawdg/rawvol");
    }

    @Test
    void aDisabledVxconfigdShowsNothingAndRefusesNothing() {
        lab.faults("vx-4", "{\"vxconfigd-disabled\": {}}");

        assertThat(lab.on("vx-4", "vxdctl -c mode; vxdg list; vxprint -lv"))
                .isEqualTo(new Answer(0, "mode: disabled\nNAME         STATE           ID\n", ""));
        assertThat(lab.on("vx-4", "vxprint -g oradg -lv").err()).contains("No such disk group");
        assertThat(lab.output("vx-4", "vxclustadm nodestate")).isEqualTo("state: cluster member\n");
    }

    @Test
    void aHangingVxconfigdIsEndedByKillOnly() {
        lab.faults("vx-4", "{\"vxconfigd-hangs\": {}}");

        assertThat(lab.output("vx-4", "timeout -k 1 5 vxdctl -c mode; echo $?")).isEqualTo("137\n");
        assertThat(lab.exitCode("vx-4", "vxclustadm nodestate; gabconfig -a")).isZero();
    }

    @Test
    void aStaleReasonIsReplacedByTheNextLeaveOrKept() {
        lab.faults("vx-4", "{\"stale-reason\": {\"reason\": \"klog update failed\"}}");
        assertThat(lab.output("vx-4", "vxclustadm nodestate"))
                .isEqualTo("state: cluster member\nreason: klog update failed\n");

        lab.faults("vx-4", "{\"stale-reason\": {\"reason\": \"user initiated abort\", \"until\": \"kept\"}}");
        lab.closeAll("vx-4");
        lab.leave("vx-4");
        assertThat(lab.output("vx-4", "vxclustadm nodestate"))
                .isEqualTo("state: out of cluster\nreason: user initiated abort\n");
    }

    @Test
    void aResyncBeginsAfterALeaveAlthoughItWasClean() {
        lab.faults("vx-1", "{\"resync-after-leave\": {\"volume\": \"oradg/archvol\"}}");
        lab.closeAll("vx-4");
        lab.leave("vx-4");

        assertThat(lab.effects("vx-4")).contains("left cluster vx-4");
        assertThat(lab.effects("vx-1")).containsExactly("resync begun oradg/archvol");
        assertThat(lab.output("vx-1", "vxprint -g oradg -ht; vxtask list"))
                .contains("SYNC", "RDWRBACK/R")
                .doesNotContain("NEEDSYNC");
    }

    @Test
    void aSurvivorCanDisagree() {
        lab.faults("vx-2", "{\"survivor-disagrees\": {}}");
        lab.closeAll("vx-4");
        lab.leave("vx-4");

        assertThat(lab.output("vx-2", "vxclustadm nidmap | grep vx-4; vxclustadm -v nodestate"))
                .contains("Joined: Slave", "members[0]=0xf\n");
        assertThat(lab.output("vx-1", "vxclustadm -v nodestate")).contains("members[0]=0x7\n");
    }

    @Test
    void theOldestReleaseRefusesInsteadOfWaiting() {
        lab.faults("vx-4", "{\"stopnode-refuses\": {}}");

        assertThat(lab.exitCode("vx-4", "vxclustadm stopnode")).isNotZero();
        assertThat(lab.effects("vx-4")).isEmpty();
        lab.closeAll("vx-4");
        lab.leave("vx-4");
        assertThat(lab.effects("vx-4")).contains("left cluster vx-4");
    }

    @Test
    void otherWordsForTheMaster() {
        lab.faults("vx-1", "{\"wording\": {\"style\": \"primary\"}}");

        assertThat(lab.output("vx-1", "vxclustadm nidmap")).contains("Joined: Primary", "Joined: Secondary");
        assertThat(lab.output("vx-1", "vxdctl -c mode")).contains("cluster active - PRIMARY\n");
    }

    @Test
    void aTaskListThatDoesNotCoverSharedGroups() {
        lab.faults("vx-1", "{\"vxtask-unsupported\": {}, \"resync-after-leave\": {\"volume\": \"oradg/archvol\"}}");
        lab.closeAll("vx-4");
        lab.leave("vx-4");

        assertThat(lab.output("vx-1", "vxtask list")).isEqualTo("TASKID  PTID TYPE/STATE    PCT   PROGRESS\n");
        assertThat(lab.output("vx-1", "vxstat -g oradg -f b -i 1 -c 2 archvol")
                        .lines()
                        .filter(line -> line.startsWith("vol")))
                .hasSize(2);
    }

    @Test
    void aResourceOrAGroupThatDoesNotGoOffline() {
        lab.faults("vx-3", "{\"unable-to-offline\": {\"resource\": \"oradb_app\"}}");
        lab.on("vx-3", "hagrp -offline oradb -sys vx-3");
        lab.letPass(5);
        assertThat(lab.output("vx-3", "hares -state oradb_app -sys vx-3; hares -value oradb_app Flags vx-3"))
                .isEqualTo("ONLINE|UNABLE_TO_OFFLINE\nUNABLE TO OFFLINE\n");

        lab.faults("vx-3", "{\"group-will-not-stop\": {\"group\": \"oradb\"}}");
        lab.on("vx-3", "hagrp -flush oradb -sys vx-3; hagrp -offline oradb -sys vx-3");
        lab.letPass(600);
        assertThat(lab.output("vx-3", "hagrp -state oradb -sys vx-3; hastatus -sum"))
                .startsWith("ONLINE|STOPPING\n")
                .contains("W_OFFLINE");
        lab.faults("vx-3", "{}");
        lab.letPass(3);
        assertThat(lab.output("vx-3", "hagrp -state oradb -sys vx-3")).isEqualTo("OFFLINE\n");
    }

    @Test
    void aBusyMasterCannotBeMovedForAWhile() {
        lab.faults("vx-1", "{\"setmaster-busy\": {\"seconds\": 60}}");
        assertThat(lab.on("vx-1", "vxclustadm setmaster vx-2").err()).contains("V-5-1-0 Master switching");

        lab.letPass(61);
        assertThat(lab.exitCode("vx-1", "vxclustadm setmaster vx-2")).isZero();
    }

    @Test
    void aJoinIsRefusedForItsReasonOrWhileANodeIsFencedOut() {
        lab.closeAll("vx-4");
        lab.leave("vx-4");
        lab.faults("vx-4", "{\"join-refused\": {\"reason\": \"protocol version out of range\"}}");
        assertThat(lab.output("vx-4", "vxclustadm -m vcs -t gab startnode; vxclustadm nodestate"))
                .isEqualTo("state: out of cluster\nreason: protocol version out of range\n");

        lab.faults("vx-4", "{}");
        lab.faults("vx-2", "{\"fencing-in-progress\": {}}");
        assertThat(lab.on("vx-4", "vxclustadm -m vcs -t gab startnode").err())
                .contains("V-11-1-25", "currently fencing a node out of the cluster");
        assertThat(lab.output("vx-1", "vxfenadm -d")).doesNotContain("(running)");
        lab.faults("vx-2", "{}");
        assertThat(lab.output("vx-1", "vxfenadm -d")).contains("node   0 in state  8 (running)");
        lab.begin("vx-4", "vxclustadm -m vcs -t gab startnode");
        await().until(() -> lab.output("vx-4", "vxclustadm nodestate").startsWith("state: joining\n"));
    }

    @Test
    void aDiskGroupIsDeportedWhenNobodyUsesItAnyMore() {
        lab.faults("vx-1", "{\"deport-on-offline\": {\"resource\": \"web_voldg\"}}");
        assertThat(lab.output("vx-1", "hares -value web_voldg CVMDeportOnOffline"))
                .isEqualTo("1\n");
        lab.on("vx-1", "hagrp -offline web -sys vx-2");
        lab.letPass(3);
        for (String node : new String[] {"vx-1", "vx-2", "vx-3", "vx-4"}) {
            assertThat(lab.output("vx-1", "vxdg list")).contains("webdg");
            lab.on("vx-1", "hagrp -offline web_mnt -sys " + node);
            lab.letPass(5);
        }

        assertThat(lab.effects("vx-1")).contains("disk group deported webdg");
        assertThat(lab.output("vx-3", "vxdg list")).doesNotContain("webdg");
    }

    @Test
    void serviceguardIsThereOrNot() {
        assertThat(lab.exitCode("vx-4", "cmviewcl")).isEqualTo(127);

        lab.faults("vx-4", "{\"serviceguard\": {}}");
        lab.settle();
        assertThat(lab.output("vx-4", "command -v cmviewcl >/dev/null && cmviewcl"))
                .contains("CLUSTER");
        lab.faults("vx-4", "{}");
        lab.settle();
        assertThat(lab.exitCode("vx-4", "cmviewcl")).isEqualTo(127);
    }

    @Test
    void everyFaultSaysForWhichStackItIs() throws IOException {
        JsonNode faults = new ObjectMapper().readTree(Files.readString(SimulatedCluster.resource("/lab/faults.json")));

        assertThat(faults)
                .filteredOn(fault -> fault.path("kind").asText().equals("program") && fault.has("stack"))
                .hasSizeGreaterThan(40)
                .allSatisfy(fault ->
                        assertThat(fault.get("stack").asText()).isIn("open-vstorage", "vxvm", "ceph", "hosts"));
        assertThat(faults)
                .filteredOn(fault -> !fault.path("kind").asText().equals("program"))
                .allSatisfy(fault -> assertThat(fault.has("stack")).isFalse());
        assertThat(faults.findValuesAsText("name")).doesNotHaveDuplicates();
    }

    @Test
    void aNodeThatIsShutDownAsAMemberCrashesForTheOthers() {
        lab.on("vx-4", "shutdown -h now");
        double now = System.currentTimeMillis() / 1000.0;
        lab.power("vx-4", "{\"power\": \"off\", \"stopsAt\": %1$s, \"offAt\": %1$s}".formatted(now));

        lab.letPass(4);
        assertThat(lab.effects("vx-4")).contains("left cluster uncleanly vx-4");
    }

    @Test
    void theMirrorsOnAnExportedDiskGoWithItsNodeAndReturnAfterTheJoin() {
        lab.faults("vx-4", "{\"exports-disk\": {\"group\": \"webdg\", \"reattachSeconds\": 600}}");
        assertThat(layout("vx-4").localDisks()).containsOnly("webdg/webdg01", "webdg/webdg02");
        assertThat(layout("vx-1").localDisks()).containsOnly("webdg/webdg02");

        lab.on("vx-4", "hagrp -offline -propagate cvm -sys vx-4");
        lab.letPass(60);
        assertThat(layout("vx-1").currentMirrors()).containsExactly("webdg/logvol-02");

        lab.on("vx-4", "hagrp -online cvm -sys vx-4");
        lab.letPass(400);
        assertThat(layout("vx-1").stalePlexes()).extracting(Plex::state).containsExactly("STALE");
        lab.letPass(300);
        assertThat(layout("vx-1").stalePlexes()).isEmpty();

        lab.faults("vx-4", "{\"disk-failed\": {\"group\": \"webdg\"}}");
        assertThat(layout("vx-1").currentMirrors()).containsExactly("webdg/logvol-01");
    }

    private Layout layout(String node) {
        return PlexRecords.read(
                "webdg", lab.output(node, "vxprint -g webdg -ht").lines().toList());
    }
}

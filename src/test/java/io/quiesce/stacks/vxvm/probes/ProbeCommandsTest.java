package io.quiesce.stacks.vxvm.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the probe scripts in a real shell. */
class ProbeCommandsTest {

    private static final Target N1 = new Target("cvm", "n1");

    @TempDir
    Path directory;

    private SimulatedNode member() {
        return new SimulatedNode(directory)
                .prints("uname", "serverA.example.com\n")
                .file("/answers/nodestate", Samples.NODESTATE)
                .file("/answers/nidmap", Samples.NIDMAP)
                .script("vxclustadm", "case $1 in -v) cat /answers/nodestate;; *) cat /answers/nidmap;; esac")
                .file("/answers/mode", Samples.MODE)
                .script("vxdctl", "case $1 in -c) cat /answers/mode;; *) echo Cluster running at protocol 60;; esac")
                .prints(
                        "vxdg",
                        "mysharedg enabled,shared,cds 1231954112.163.serverA\n"
                                + "localdg enabled,cds 1231954113.164.serverA\n")
                .file("/answers/records", Samples.RECORDS)
                .file("/answers/volumes", Samples.VOLUMES)
                .script("vxprint", "case $3 in -ht) cat /answers/records;; -lv) cat /answers/volumes;; esac");
    }

    private SimulatedNode underVcs() {
        return member().prints("vxtask", Samples.TASKS)
                .prints("gabconfig", Samples.PORTS)
                .prints("vxfenadm", Samples.FENCING)
                .prints("hastatus", Samples.SUMMARY)
                .file("/answers/states", Samples.STATES)
                .file("/answers/groups", Samples.GROUP_ATTRIBUTES)
                .file("/answers/dependencies", Samples.DEPENDENCIES)
                .script(
                        "hagrp",
                        "case $1 in -state) cat /answers/states;; -display) cat /answers/groups;;"
                                + " -dep) cat /answers/dependencies;; esac")
                .file("/answers/resources", Samples.RESOURCES)
                .file("/answers/links", Samples.LINKS)
                .script("hares", "case $1 in -display) cat /answers/resources;; -dep) cat /answers/links;; esac")
                .prints("hatype", Samples.TYPES)
                .prints("haclus", "PromptClusStop\n")
                .prints("vxstat", Samples.STATISTICS_SHORT);
    }

    private SimulatedNode withFiles() {
        return member().prints("losetup", Samples.LOOPS)
                .prints("fsclustadm", "serverB\n")
                .ends("ls", 2, "ls: cannot access '/dev/odm': No such file or directory\n")
                .ends("lsof", 1, Samples.FILES)
                .file("/var/lib/nfs/etab", Samples.EXPORTS)
                .file("/proc/swaps", Samples.SWAPS)
                .file("/proc/self/mountinfo", Samples.MOUNTS);
    }

    @Test
    void theLookAtAMemberAsksEachProgramOnceByName() {
        SimulatedNode node = underVcs();

        Reading<Member> look = new MemberProbe(node).read(N1);

        assertThat(look.orElseThrow().actor()).isEqualTo(Actor.VCS);
        assertThat(look.orElseThrow().recoveryBlocks()).containsKey("mysharedg/oravol");
        assertThat(node.asked())
                .containsExactly(
                        "uname <-n>",
                        "vxclustadm <-v> <nodestate>",
                        "vxclustadm <nidmap>",
                        "vxdctl <-c> <mode>",
                        "vxdctl <protocolversion>",
                        "vxtask <list>",
                        "gabconfig <-a>",
                        "vxfenadm <-d>",
                        "hastatus <-sum>",
                        "hagrp <-state> <-localclus>",
                        "hagrp <-display> <-attribute> <Parallel> <Frozen> <TFrozen> <SystemList> <Enabled>"
                                + " <AutoDisabled> <Prerequisites> <-localclus>",
                        "hares <-display> <-attribute> <Group> <Type> <State> <IState> <Flags> <Enabled> <AutoStart>"
                                + " <MountPoint> <BlockDevice> <DiskGroup> <Volume> <CVMDeportOnOffline> <-localclus>",
                        "hagrp <-dep>",
                        "hares <-dep>",
                        "hatype <-display> <-attribute> <Operations>",
                        "haclus <-value> <EngineShutdown>",
                        "vxdg <list>",
                        "vxprint <-g> <mysharedg> <-ht>",
                        "vxprint <-g> <mysharedg> <-lv>",
                        "vxstat <-g> <mysharedg> <-f> <b>",
                        "vxprint <-g> <mysharedg> <-v> <-F> <%name %fastresync>");
    }

    @Test
    void theLookAtRecoveredBlocksAsksForEachSharedGroup() {
        SimulatedNode node = underVcs();

        Reading<Map<String, Long>> look = new RecoveredBlocks(node).read(N1);

        assertThat(look.asOptional()).contains(Map.of("mysharedg", 131072L));
        assertThat(node.asked()).containsExactly("vxdg <list>", "vxstat <-g> <mysharedg> <-f> <b>");
    }

    @Test
    void skipsHagrpWhenVcsDoesNotAnswer() {
        SimulatedNode node = underVcs().ends("hastatus", 1, "VCS ERROR V-16-1-10600 Cannot connect to VCS engine\n");

        Reading<Member> look = new MemberProbe(node).read(N1);

        assertThat(look.orElseThrow().vcs()).isEmpty();
        assertThat(node.asked()).noneMatch(line -> line.startsWith("hagrp"));
        assertThat(node.asked()).contains("vxdg <list>");
    }

    @Test
    void theLookAtOpenVolumesAsksAboutOpenDevicesAndMountPoints() {
        SimulatedNode node = withFiles();

        Reading<VolumeUsage> look = new OpenVolumes(node).read(N1, group -> false);

        assertThat(look).isEqualTo(new OpenVolumes(OpenVolumesTest.member().runner()).read(N1, group -> false));
        assertThat(node.asked())
                .containsExactly(
                        "vxclustadm <-v> <nodestate>",
                        "vxdctl <-c> <mode>",
                        "losetup <-a>",
                        "vxdg <list>",
                        "vxprint <-g> <mysharedg> <-ht>",
                        "vxprint <-g> <mysharedg> <-lv>",
                        "fsclustadm <-v> <showprimary> </data>",
                        "fsclustadm <-v> <showprimary> </data/monday 100%>",
                        "ls </dev/odm>",
                        "lsof <-w> <-S> <2> <-F> <pcLn> <--> </dev/vx/dsk/mysharedg/oravol> </dev/vx/rdsk/mysharedg/oravol>"
                                + " </data> </data/monday 100%>");
    }

    @Test
    void theLookAtOpenVolumesAsksWhoUsesOracleDiskManager() {
        SimulatedNode node =
                withFiles().prints("ls", "ctl\nfid\n").prints("lsof", "p4711\ncoracle\nLoracle\nn/dev/odm/fid\n");

        VolumeUsage volumeUsage = new OpenVolumes(node).read(N1, group -> false).orElseThrow();

        assertThat(volumeUsage.holders().get("mysharedg/oravol"))
                .contains(new Holder(HolderKind.PROCESS, "pid 4711 (oracle, user oracle) by Oracle Disk Manager"));
        assertThat(node.asked()).anyMatch(line -> line.endsWith(" </data/monday 100%> </dev/odm/ctl> </dev/odm/fid>"));
    }

    @Test
    void nothingThatAHostPrintsBecomesACommand() {
        String nasty = "/data/$(touch$IFS/pwned)`id`;'\"*%s%n\\134\\040\\012x";
        SimulatedNode node = withFiles()
                .file(
                        "/proc/self/mountinfo",
                        "20 1 8:1 / / rw - ext4 /dev/sda1 rw\n30 20 199:1 / " + nasty
                                + " rw - vxfs /dev/vx/dsk/mysharedg/oravol rw\n");

        VolumeUsage volumeUsage = new OpenVolumes(node).read(N1, group -> false).orElseThrow();

        String point = "/data/$(touch$IFS/pwned)`id`;'\"*%s%n\\ \nx";
        assertThat(volumeUsage.mounts())
                .containsExactly(new ClusterMount("mysharedg/oravol", point, "", false, "", "serverB", "rw"));
        assertThat(String.join("\n", node.asked()))
                .contains("fsclustadm <-v> <showprimary> </data/$(touch$IFS/pwned)`id`;'\"*%s%n\\ \nx>");
        assertThat(directory.resolve("pwned")).doesNotExist();
    }

    @Test
    void aProgramThatHangsEndsTheLook() {
        SimulatedNode node = member().script("timeout", "[ \"$4\" != vxdctl ] || exit 137; shift 3; \"$@\"");

        NotRead<Member> look = (NotRead<Member>) new MemberProbe(node).read(N1);

        assertThat(look.why())
                .isEqualTo("'vxdctl -c mode' did not answer within 30 s (to wait longer, raise quiesce.probe.timeout)");
        assertThat(node.asked()).noneMatch(line -> line.startsWith("vxdg"));
    }

    /** Replaces timeout(1) with one that kills this program at once if its limit is shorter than the time it needs. */
    private static SimulatedNode needing(int seconds, String program, SimulatedNode node) {
        return node.script(
                "timeout",
                "case \"$*\" in *' %s'*) [ \"$3\" -ge %d ] || exit 137;; esac; shift 3; \"$@\""
                        .formatted(program, seconds));
    }

    @Test
    void lsofMayTakeMinutes() {
        Reading<VolumeUsage> openness = new OpenVolumes(needing(240, "lsof", withFiles())).read(N1, group -> false);

        assertThat(openness.orElseThrow().holdersText("mysharedg/oravol")).contains("pid 4242");
    }

    @Test
    void aTimeoutOfLsofNamesTheSettingThatFixesIt() {
        SimulatedNode node = needing(900, "lsof", withFiles());
        CommandRunner patient = node.sendingThrough((target, command) -> {
                    assertThat(command.deadline()).isGreaterThan(Duration.ofMinutes(20));
                    return node.run(target, command);
                })
                .withProbeTimeouts(new ProbeTimeouts(Duration.ofSeconds(30), Duration.ofMinutes(20)));

        assertThat(((NotRead<VolumeUsage>) new OpenVolumes(node).read(N1, group -> false)).why())
                .contains("300 s", "quiesce.probe.lsof-timeout");
        assertThat(new OpenVolumes(patient).read(N1, group -> false).asOptional())
                .isPresent();
    }

    @Test
    void aHungQueryForThePrimaryIsNotRepeatedAndTheRestIsRead() {
        SimulatedNode node = needing(999, "fsclustadm", withFiles());

        VolumeUsage volumeUsage = new OpenVolumes(node).read(N1, group -> false).orElseThrow();

        assertThat(volumeUsage.mounts()).extracting(ClusterMount::primary).containsExactly("", "");
        assertThat(volumeUsage.holdersText("mysharedg/oravol")).contains("pid 4242");
        assertThat(node.asked()).filteredOn(line -> line.contains("fsclustadm")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"haclus", "vxdctl protocolversion", "vxstat"})
    void aHungSideProbeOfAMemberIsOnlyUnreadable(String program) {
        Member member =
                new MemberProbe(needing(999, program, underVcs())).read(N1).orElseThrow();

        assertThat(member.unread()).singleElement().asString().contains(program, "quiesce.probe.timeout");
        assertThat(member.volumes()).hasSize(2);
    }

    @Test
    void aHungSideProbeStillBlocksTheDecisionThatNeedsIt() {
        MemberProbe withoutFencing = new MemberProbe(needing(999, "vxfenadm", underVcs()));

        assertThat(withoutFencing.read(N1)).isInstanceOf(NotRead.class);
        assertThat(withoutFencing.readStorage(N1).asOptional()).isPresent();
        assertThat(new OpenVolumes(needing(999, "losetup", withFiles())).read(N1, group -> false))
                .isInstanceOf(NotRead.class);
    }
}

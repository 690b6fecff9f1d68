package io.quiesce.stacks.vxvm.probes;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.CvmRole;
import io.quiesce.stacks.vxvm.cluster.MappedNode;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.plan.StorageResults;
import io.quiesce.stacks.vxvm.vcs.Resource;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.Resources;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SharedStorage;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class MemberProbeTest {

    private static final Target N1 = new Target("cvm", "n1");
    private static final Set<Integer> BOTH = Set.of(0, 1);

    private final Framed node = member();

    /** A member under VCS. */
    public static Framed member() {
        return new Framed()
                .part("hostname", "serverA.example.com")
                .part("nodestate", Samples.NODESTATE)
                .part("nidmap", Samples.NIDMAP)
                .part("mode", Samples.MODE)
                .part("protocol", "Cluster running at protocol 60")
                .part("tasks", Samples.TASKS)
                .part("ports", Samples.PORTS)
                .part("fencing", Samples.FENCING)
                .part("serviceguard", 127, "")
                .part("summary", Samples.SUMMARY)
                .part("states", Samples.STATES)
                .part("attributes", Samples.GROUP_ATTRIBUTES)
                .part("resources", Samples.RESOURCES)
                .part("dependencies", Samples.DEPENDENCIES)
                .part("links", Samples.LINKS)
                .part("types", Samples.TYPES)
                .part("engine", "PromptClusStop")
                .part("dgs", "mysharedg enabled,shared,cds 1231954112.163.serverA\n")
                .part("group", "mysharedg")
                .part("records", Samples.RECORDS)
                .part("volumes", Samples.VOLUMES)
                .part("recovery", Samples.STATISTICS_SHORT);
    }

    private Framed noGroup() {
        return node.part("dgs", "").without("group", "records", "volumes", "recovery");
    }

    private Framed outOfCluster() {
        return noGroup()
                .part("nodestate", Samples.NODESTATE_OUT)
                .part("nidmap", 1, Samples.NIDMAP_OUT)
                .part("mode", Samples.MODE_OUT);
    }

    private Reading<Member> look() {
        return new MemberProbe(node.runner()).read(N1);
    }

    private Member read() {
        Reading<Member> look = look();
        assertThat(look).isInstanceOf(Reading.Read.class);
        return look.orElseThrow();
    }

    private String whyNot() {
        Reading<Member> look = look();
        assertThat(look).isInstanceOf(NotRead.class);
        return ((NotRead<Member>) look).why();
    }

    @Test
    void readsWhatTheNodeSaysOfItselfAndTheCluster() {
        Member member = read();

        assertThat(member.node()).isEqualTo("n1");
        assertThat(member.host()).isEqualTo("serverA");
        assertThat(member.membership().isMember()).isTrue();
        assertThat(member.membership().members()).containsExactlyInAnyOrder(0, 1, 2, 3);
        assertThat(member.ids().findByHost("serverA")).map(MappedNode::state).contains("Joined: Master");
        assertThat(member.mode())
                .isEqualTo(new ClusterMode(true, CvmRole.SLAVE, Optional.of("mozart"), Optional.empty()));
        assertThat(member.protocol()).hasValue(60);
        assertThat(member.fencing()).isFalse();
        assertThat(member.ports().members())
                .isEqualTo(Map.of("a", BOTH, "h", BOTH, "f", BOTH, "v", BOTH, "w", Set.of(1)));
        assertThat(member.actor()).isEqualTo(Actor.VCS);
    }

    @Test
    void readsSharedVolumesAndTheirRecovery() {
        Member member = read();

        assertThat(member.groups()).containsExactly(new DiskGroup("mysharedg", true, true));
        assertThat(member.volumes())
                .extracting(SharedVolume::key)
                .containsExactly("mysharedg/drlvol", "mysharedg/oravol");
        assertThat(member.tasks())
                .containsExactly(
                        new RecoveryTask("198", "RDWRBACK", false, 58.48, "VOLSTART mkting"),
                        new RecoveryTask("201", "ATCOPY", true, 3.5, "PLXATT oravol oravol-02"));
        assertThat(member.recoveryBlocks())
                .containsExactlyInAnyOrderEntriesOf(Map.of("mysharedg/drlvol", 0L, "mysharedg/oravol", 131_072L));
    }

    @Test
    void readsTheSystemsOfVcsAndItsGroupOfCvm() {
        Vcs vcs = read().vcs().orElseThrow();

        assertThat(vcs.systems()).containsOnly(Map.entry("serverA", "RUNNING"), Map.entry("serverB", "LEAVING"));
        assertThat(vcs.cvm().orElseThrow())
                .isEqualTo(new ServiceGroup(
                        "cvm",
                        true,
                        false,
                        List.of("serverA", "serverB"),
                        Map.of("serverA", Set.of("ONLINE"), "serverB", Set.of("ONLINE")),
                        new Resources(List.of(new Resource(
                                "cvm_clus",
                                "CVMCluster",
                                true,
                                true,
                                Set.of(),
                                Set.of(),
                                Map.of("serverA", Resource.State.ONLINE, "serverB", Resource.State.ONLINE),
                                Set.of(),
                                Set.of(),
                                SharedStorage.NONE))),
                        List.of(),
                        Set.of(),
                        Set.of()));
    }

    @Test
    void readsAFailoverGroup() {
        ServiceGroup ora = read().vcs().orElseThrow().group("ora_sg").orElseThrow();

        assertThat(ora.frozen()).isTrue();
        assertThat(ora.parallel()).isFalse();
        assertThat(ora.systems()).containsExactly("serverB", "serverA");
        assertThat(ora.states().get("serverA")).containsExactlyInAnyOrder("ONLINE", "STOPPING");
        assertThat(ora.mountPoints()).containsExactly("/data");
        assertThat(ora.requires()).containsExactly("cvm");
    }

    @Test
    void readsWhatInVcsMayDisturbALeave() {
        Vcs vcs = read().vcs().orElseThrow();

        assertThat(vcs.troubles())
                .containsExactlyInAnyOrder(
                        new ResourceTrouble("cvm_clus", "serverA", "UNABLE_TO_OFFLINE"),
                        new ResourceTrouble("ora_db", "serverA", "ADMIN_WAIT"));
        assertThat(vcs.engineShutdown()).isEqualTo("PromptClusStop");
        assertThat(vcs.deporting()).containsExactly("ora_vol");
    }

    @Test
    void boundsEachReadAndAppendsDirectoriesOnly() {
        ScriptedCommandRunner runner = node.runner();

        new MemberProbe(runner).read(N1);

        Command command = runner.asked().get(0).command();
        assertThat(runner.lines()).hasSize(1);
        assertThat(command.kind()).isEqualTo(Command.Kind.READ);
        assertThat(command.deadline()).isEqualTo(Duration.ofSeconds(300));
        assertThat(Sections.probes(command.line()))
                .isNotEqualTo(command.line())
                .startsWith("PATH=\"$PATH:/etc/vx/bin:/opt/VRTS/bin:/opt/VRTSvcs/bin:/usr/lib/vxvm/bin")
                .contains("section \"$part\" timeout -s KILL \"$limit\" \"$@\"", "limit=30\n");
    }

    @Test
    void withoutVcsNobodyElseActs() {
        node.part("summary", 127, "timeout: failed to run command 'hastatus': No such file or directory")
                .without("states", "attributes", "resources", "dependencies", "links", "types", "engine");

        assertThat(read().actor()).isEqualTo(Actor.NONE);
        assertThat(read().vcs()).isEmpty();
    }

    @Test
    void serviceguardIsTheActorIfItIsInstalled() {
        node.part("serviceguard", "/usr/local/cmcluster/bin/cmviewcl");

        assertThat(read().actor()).isEqualTo(Actor.SERVICEGUARD);
    }

    @Test
    void aVcsThatDoesNotAnswerIsUnclear() {
        node.part("summary", 1, "VCS ERROR V-16-1-10600 Cannot connect to VCS engine")
                .without("states", "attributes", "resources", "dependencies", "links", "types", "engine");

        assertThat(read().actor()).isEqualTo(Actor.UNCLEAR);
        assertThat(read().vcs()).isEmpty();
    }

    @Test
    void aVcsThatDoesNotHoldCvmIsUnclear() {
        node.part("resources", Samples.RESOURCES.replace("CVMCluster", "Phantom"));

        assertThat(read().actor()).isEqualTo(Actor.UNCLEAR);
        assertThat(read().vcs()).isPresent();
    }

    @Test
    void groupsMayDependOnNothing() {
        node.part("dependencies", 1, "VCS WARNING V-16-1-50035 No Group dependencies are configured");

        assertThat(read().vcs().orElseThrow().groups())
                .allMatch(group -> group.requires().isEmpty());
    }

    @Test
    void resourcesMayDependOnNothing() {
        node.part("links", 1, "VCS WARNING V-16-1-50034 No Resource dependencies are configured");

        assertThat(read().vcs()
                        .orElseThrow()
                        .group("ora_sg")
                        .orElseThrow()
                        .resources()
                        .all())
                .hasSize(3)
                .allMatch(resource -> resource.children().isEmpty());
    }

    @Test
    void readsANodeThatIsOut() {
        outOfCluster()
                .part("protocol", "Cluster is not running")
                .part("fencing", 1, "VXFEN vxfenadm ERROR V-11-2-1101 Open failed for device: /dev/vxfen")
                .part("ports", "GAB Port Memberships\n===\nPort a gen 967901 membership 01\n")
                .part("tasks", "TASKID  PTID TYPE/STATE    PCT   PROGRESS");

        Member member = read();

        assertThat(member.membership().state()).isEqualTo(MembershipState.OUT);
        assertThat(member.membership().reason()).isEqualTo(Membership.USER_INITIATED_STOP);
        assertThat(member.ids().entries()).isEmpty();
        assertThat(member.mode().role()).isEqualTo(CvmRole.OUT);
        assertThat(member.groups()).isEmpty();
        assertThat(member.ports().members()).containsOnlyKeys("a");
        assertThat(member.fencing()).isFalse();
        assertThat(member.protocol()).isEmpty();
    }

    @Test
    void withoutVxconfigdNothingOfVolumesIsRead() {
        noGroup()
                .part("mode", "")
                .part("dgs", 7, "VxVM vxdg ERROR V-5-1-684 IPC failure")
                .part("tasks", 1, "no");

        Member member = read();

        assertThat(member.mode()).isEqualTo(new ClusterMode(false, CvmRole.OUT, Optional.empty(), Optional.empty()));
        assertThat(member.membership().isMember()).isTrue();
        assertThat(member.groups()).isEmpty();
        assertThat(member.isMaster()).isFalse();
    }

    @Test
    void aFailedProbeFailsTheLookAndIsNamed() {
        node.part("tasks", 1, "VxVM vxtask ERROR V-5-1-1 no");
        assertThat(whyNot()).isEqualTo("'vxtask list' ended with 1: VxVM vxtask ERROR V-5-1-1 no");
        node.part("tasks", Samples.TASKS).part("ports", 1, "GAB gabconfig ERROR");
        assertThat(whyNot()).startsWith("'gabconfig -a' ended with 1");
        node.part("ports", 127, "").part("engine", 1, "VCS ERROR");
        assertThat(read().unread())
                .singleElement()
                .asString()
                .startsWith("'haclus -value EngineShutdown' ended with 1");
        node.part("engine", "Enable").part("recovery", 1, "VxVM vxstat ERROR");
        assertThat(read().unread()).singleElement().asString().startsWith("'vxstat -g mysharedg -f b' ended with 1");
        node.part("nodestate", 127, "timeout: failed to run command 'vxclustadm'");
        assertThat(whyNot()).startsWith("'vxclustadm -v nodestate' cannot be run");
        node.part("dgs", 137, "");
        assertThat(whyNot()).startsWith("'vxclustadm -v nodestate' cannot be run");
        node.part("nodestate", Samples.NODESTATE);
        assertThat(whyNot())
                .isEqualTo("'vxdg list' did not answer within 30 s (to wait longer, raise quiesce.probe.timeout)");
    }

    @Test
    void withoutGabNoPortIsOpen() {
        node.part("ports", 127, "timeout: failed to run command 'gabconfig'");

        assertThat(read().ports().members()).isEmpty();
    }

    @Test
    void fencingThatDoesNotAnswerOnAMemberIsNotRead() {
        node.part("nodestate", Samples.NODESTATE.replace("vxfen=off", "vxfen=on"))
                .part("fencing", 1, "no");

        assertThat(whyNot()).startsWith("'vxfenadm -d' ended with 1");
    }

    @Test
    void aNodeThatIsBeingFencedOutIsSaid() {
        node.part("fencing", Samples.FENCING.replace("node   1 in state  8 (running)", "node 1 in state 4 (out)"));

        assertThat(read().fencing()).isTrue();
    }

    @Test
    void everyMemberHasAName() {
        node.part("nidmap", Samples.NIDMAP.substring(0, Samples.NIDMAP.indexOf("serverD")));

        assertUnreadable(this::look).hasMessageContaining("the members [0, 1, 2, 3]");
    }

    @Test
    void aGroupWithoutVolumesHasNoStatistics() {
        node.part("volumes", "")
                .part("records", Samples.RECORDS.replaceAll("(?m)^(v|pl|dc) .*\n", ""))
                .without("recovery");

        assertThat(read().volumes()).isEmpty();
        assertThat(read().recoveryBlocks()).isEmpty();
    }

    @Test
    void asksForTheMembershipAlone() {
        ScriptedCommandRunner runner =
                new Framed().part("nodestate", Samples.NODESTATE).runner();

        Reading<Membership> membership = new MemberProbe(runner).membership(N1);

        assertThat(membership.orElseThrow().state()).isEqualTo(MembershipState.MEMBER);
        assertThat(Sections.probes(runner.lines().get(0)))
                .endsWith("limit=30\nask nodestate vxclustadm -v nodestate\n");
        assertThat(runner.asked().get(0).command().deadline()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void aMembershipThatIsCutIsUnreadable() {
        var cut = new Framed()
                .part("nodestate", Samples.NODESTATE.substring(0, Samples.NODESTATE.indexOf("leavers[1]")))
                .runner();

        assertUnreadable(() -> new MemberProbe(cut).membership(N1));
    }

    @Test
    void aMembershipThatHangsIsNotRead() {
        var hanging = new Framed().part("nodestate", 137, "").runner();

        NotRead<Membership> membership = (NotRead<Membership>) new MemberProbe(hanging).membership(N1);

        assertThat(membership.why())
                .isEqualTo(
                        "'vxclustadm -v nodestate' did not answer within 30 s (to wait longer, raise quiesce.probe.timeout)");
    }

    @Test
    void volumesCanBeWatchedWhileVcsIsUnreadable() {
        node.part("resources", "unheard of");

        Member member = new MemberProbe(node.runner()).readStorage(N1).orElseThrow();

        assertThat(member.volumes()).hasSize(2);
        assertThat(member.actor()).isEqualTo(Actor.UNCLEAR);
        assertThat(new StorageResults("cvm", Map.of("n1", new Reading.Read<>(member)), "assess")
                        .all()
                        .toString())
                .contains("unheard of");
        assertUnreadable(this::look);
    }

    @Test
    void aNodeThatIsOutNeedsNeitherNodeMapNorTasks() {
        outOfCluster().part("nidmap", "unheard of").part("tasks", "unheard of");

        assertThat(read().unread()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"0, oravol on, FAST_RESYNC, 0", "0, oravol off, DCO, 0", "0, oravol ?, DCO, 1", "1, oravol on, DCO, 1"})
    void aDcoMeansFastResyncOnlyWhereThatIsOn(int exitCode, String row, VolumeLog log, int unread) {
        node.part("fastresync", exitCode, "drlvol on\n" + row);

        Member member = new MemberProbe(node.runner()).read(N1).orElseThrow();

        assertThat(member.volumes()).extracting(SharedVolume::log).containsExactly(VolumeLog.DRL, log);
        assertThat(member.unread()).hasSize(unread);
    }
}

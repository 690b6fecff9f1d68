package io.quiesce.stacks.vxvm.steps.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.HeldVolume;
import io.quiesce.run.plan.ShownFinding;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.steps.Leaving;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaveWordingTest {

    private static final Cluster CLUSTER = new Cluster("vx", Stack.called("any"), List.of(), List.of());

    private static final Reading<VolumeUsage> NOTHING_OPEN =
            new Reading.Read<>(new VolumeUsage(3, List.of(), List.of(), Map.of(), Map.of(), Map.of()));

    private static final LeavePlan MASTER = new LeavePlan(
            "vx-lab",
            "vx-1",
            "vx-1.lab",
            Actor.VCS,
            "cvm",
            List.of(
                    new GroupMove("oradb", "vx-2.lab", false),
                    new GroupMove("web", "", false),
                    new GroupMove("ora_mnt", "", true, "", List.of(), List.of("/oradata"))),
            List.of("collector"),
            List.of(new ClusterMount("rawdg/rawvol", "/raw", "", false, "", "", "")),
            List.of(new PrimaryMove("/oradata", "vx-2")),
            "vx-2",
            List.of("vx-2", "vx-3"),
            "",
            List.of(),
            List.of());

    private static final LeavePlan BARE = new LeavePlan(
            "vx-lab-bare",
            "vb-2",
            "vb-2.lab",
            Actor.NONE,
            "",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            "",
            List.of("vb-1"),
            "",
            List.of(),
            List.of());

    private static ClusterLock lease(String runbook) {
        return new ClusterLock(
                "vx-lab",
                "run-2",
                runbook,
                "operator",
                "a new memory module",
                Map.of("drainLimit", "PT30M", "node", "vx-1"),
                Instant.EPOCH);
    }

    private static PlanView leave(LeavePlan plan, Reading<VolumeUsage> openness, Finding... findings) {
        return LeaveWording.view(
                lease("vxvm-clean-leave"),
                CLUSTER,
                new LeavePreflightResult(plan, List.of(findings), false, LeaveRecord.EMPTY, false),
                openness);
    }

    private static PlanView rejoin(RejoinPlan plan) {
        return LeaveWording.view(lease("vxvm-rejoin"), CLUSTER, new RejoinPreflightResult(plan, List.of(), null));
    }

    private static RejoinPlan back(Actor actor, String run, List<String> back) {
        return new RejoinPlan(
                "vx-lab",
                "vx-1",
                "vx-1.lab",
                actor,
                "cvm",
                List.of("vx-2"),
                "user initiated stop",
                run,
                run.isEmpty() ? "" : "2026-03-14 03:20:00 UTC",
                back);
    }

    @Test
    void ofAMasterUnderVcsSaysWhatHappensWhereInItsOrder() {
        assertThat(leave(MASTER, NOTHING_OPEN).steps())
                .extracting(PlanRow::order, PlanRow::node, PlanRow::what)
                .containsExactly(
                        tuple(1, "vx-1", "switch the service group oradb to vx-2.lab"),
                        tuple(2, "vx-1", "take the service group web offline"),
                        tuple(3, "vx-1", "stop collector"),
                        tuple(4, "vx-1", "wait until no shared volume is in use"),
                        tuple(5, "vx-2", "become CFS primary of /oradata"),
                        tuple(6, "vx-1", "take the service group ora_mnt offline, which unmounts its file systems"),
                        tuple(7, "vx-1", "unmount /raw"),
                        tuple(8, "vx-1", "check that every volume of every shared disk group is closed"),
                        tuple(9, "vx-2", "take over the master role"),
                        tuple(10, "vx-1", "leave the cluster: VCS takes the group cvm offline"),
                        tuple(11, "vx-2, vx-3", "confirm that vx-1 has left the cluster"));
    }

    @Test
    void ofANodeWithNothingToTakeIsTheDrainTheProofAndTheLeave() {
        assertThat(leave(BARE, NOTHING_OPEN).steps())
                .extracting(PlanRow::what)
                .containsExactly(
                        "wait until no shared volume is in use",
                        "check that every volume of every shared disk group is closed",
                        "leave the cluster",
                        "confirm that vb-2 has left the cluster");
    }

    @Test
    void tellsWaitsAndChecksFromChanges() {
        assertThat(leave(BARE, NOTHING_OPEN).steps())
                .extracting(PlanRow::kind)
                .containsExactly(StepKind.wait, StepKind.check, StepKind.change, StepKind.check);
    }

    @Test
    void showsTitleReasonStarterDrainLimitAndFindings() {
        PlanView view = leave(MASTER, NOTHING_OPEN, Finding.blocks("vx-1", LeaveCode.LAST_MEMBER));

        assertThat(view.title()).isEqualTo("take vx-1 out of vx-lab");
        assertThat(view.reason()).isEqualTo("a new memory module");
        assertThat(view.startedBy()).isEqualTo("operator");
        assertThat(view.drainLimit()).isEqualTo("30 min");
        assertThat(view.others()).contains("no node can use the shared disks");
        assertThat(view.findings())
                .containsExactly(new ShownFinding(
                        "blocks",
                        "Must be fixed first",
                        "vx-1",
                        LeaveCode.LAST_MEMBER.text(),
                        LeaveCode.LAST_MEMBER.id(),
                        false));
    }

    @Test
    void namesWhoHoldsWhichVolumeInTheOrderOfTheirNames() {
        List<Holder> ofLogs = List.of(new Holder(HolderKind.NFS_EXPORT, "/weblogs"));
        List<Holder> ofDatabase = List.of(
                new Holder(HolderKind.MOUNT, "/oradata"), new Holder(HolderKind.PROCESS, "pid 7 (vi, user root)"));
        VolumeUsage volumeUsage = new VolumeUsage(
                2,
                List.of(),
                List.of(),
                Map.of("webdg/logvol", ofLogs, "oradg/oravol", ofDatabase),
                Map.of(),
                Map.of());

        assertThat(leave(MASTER, new Reading.Read<>(volumeUsage)).volumes())
                .containsExactly(
                        new HeldVolume("oradg/oravol", "/oradata", "mount"),
                        new HeldVolume("oradg/oravol", "pid 7 (vi, user root)", "process"),
                        new HeldVolume("webdg/logvol", "/weblogs", "NFS export"));
    }

    @Test
    void ofANodeThatCouldNotBeReadNamesNoVolume() {
        assertThat(leave(MASTER, Leaving.silent()).volumes()).isEmpty();
    }

    @Test
    void namesEveryHolder() {
        List<Holder> many = IntStream.range(0, 300)
                .mapToObj(pid -> new Holder(HolderKind.PROCESS, "pid " + pid))
                .toList();
        VolumeUsage volumeUsage =
                new VolumeUsage(1, List.of(), List.of(), Map.of("oradg/oravol", many), Map.of(), Map.of());

        assertThat(leave(MASTER, new Reading.Read<>(volumeUsage)).volumes()).hasSize(300);
    }

    @Test
    void ofARejoinSaysWhatComesBackAndByWhichRecord() {
        PlanView view = rejoin(back(Actor.VCS, "run-1", List.of("switch the service group oradb back from vx-2")));

        assertThat(view.title()).isEqualTo("bring vx-1 back into vx-lab");
        assertThat(view.others()).isEqualTo("Restores what the run of 2026-03-14 03:20:00 UTC stopped or moved.");
        assertThat(view.steps())
                .extracting(PlanRow::what)
                .containsExactly(
                        "wait until no recovery is in progress",
                        "join the cluster: VCS brings the group cvm online",
                        "switch the service group oradb back from vx-2",
                        "wait until no volume is resynchronising");
    }

    @Test
    void ofARejoinWithoutARecordPutsNothingBackAndSaysSo() {
        PlanView view = rejoin(back(Actor.NONE, "", List.of()));

        assertThat(view.others())
                .isEqualTo("No earlier leave is on record for this node, so there is nothing to restore.");
        assertThat(view.steps())
                .extracting(PlanRow::what)
                .containsExactly(
                        "wait until no recovery is in progress",
                        "join the cluster",
                        "wait until no volume is resynchronising");
    }
}

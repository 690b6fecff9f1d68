package io.quiesce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fixed sample of the search. {@link SimulationIT} is the whole of it. */
@Tag(Part.STORIES)
class SimulationSampleIT extends Simulation {

    private static final List<String> CASES = List.of(
            "hosts/reboot/Task_PatchHosts-1/engine-dies/db-1",
            "hosts/reboot/Task_PatchHosts-1/command-stalls/db-1/skip/insist",
            "ovs/shutdown/Task_PowerOffNodes-3/application-starts/ovs-m1/skip",
            "hosts/reboot/Task_HaltApplications-1/command-stalls/db-1/skip/skip/insist",
            "ceph/stop/Task_SwitchOnHosts-1/hangs/ce-1/skip/insist",
            "hosts/seed/2",
            "ovs/battery-node-away",
            "ovs/stop-server/Task_StartVirtualMachines-1/peer-dies/ovs-m2",
            "hosts+3+peer-health/reboot",
            "hosts/reboot/Task_PatchHosts-1/peer-unhealthy/db-2",
            "ceph/reboot/Task_Prepare-1/monitor-crashes-under-slow-operations/ce-1",
            "hosts+hooks/series/Task_HaltApplications-1/command-fails/db-1/abandon/skip/insist",
            "hosts+single-copy/reboot/Task_PatchHosts-1/application-moves/db-1",
            "scripts+4+hooks+slow-drain/reboot",
            "hosts/reboot/Task_ApprovePlan-1/dies/db-1/skip/skip/insist",
            "hosts/reboot/Task_HaltApplications-1/hangs-in-shutdown/db-1/skip/skip/insist",
            "hosts/battery-with-late-run",
            "hosts/reboot/Task_PatchHosts-1/power-runs-out-in-patch/db-1",
            "scripts/battery/Task_ActByCommand-2/dies/pg-2",
            "hosts/later/Task_RenewOldPlan-1-waits/power-fails/db-1",
            "vcs+hooks/reboot/Task_ActByCommand-1/dies/vb-2/abandon/insist",
            "vxvm+hooks/reboot/Task_ActByCommand-1/engine-dies/vb-2",
            "scripts/reboot/Task_PatchHosts-1/power-fails/pg-1",
            "ceph/reboot/Task_StopAgain-1/command-stalls/ce-1/skip/insist",
            "ceph/reboot/Task_StopOsds-1/power-fails/ce-1",
            "vxvm/reboot/Task_LeaveCluster-1/application-starts/vb-2",
            "ceph/stop/Task_ActByCommand-1/peer-dies/ce-2/skip/insist",
            "vcs/seed/14",
            "vcs/stop/Task_ShutDownHosts-1/power-fails/vb-2",
            "vcs/shutdown/Task_LeaveCluster-1/fencing/vb-2",
            "vcs+slow-start+linked-groups/switch",
            "vcs+database-group+clusterware/switch",
            "vcs+database-group/reboot/Task_RebootHosts-1/backup-hangs-elsewhere/vb-2",
            "ceph/series/Task_PatchHosts-1/scrub-is-overdue/ce-2",
            "ceph/series/Task_SurveyHosts-2/pgs-merge/ce-1",
            "ceph/reboot/Task_PatchHosts-1/peer-dies/ce-2",
            "hosts+3+batches/patch-if-needed/Task_RebootHosts-1/peer-dies/db-2",
            "vxvm/series/Task_SurveyMemberForReboot-2/application-crashes-after-its-turn/vb-2",
            "ceph/seed/4",
            "scripts/seed/10",
            "ovs/reboot/Task_StartVirtualMachines-1/command-stalls/ovs-m1/skip/insist",
            "vxvm/reboot/Task_HaltOtherApplications-1/command-stalls/vb-2/skip/offline-anyway/insist",
            "ovs/reboot/Task_AskVirtualMachinesToStop-1/command-stalls/ovs-m1/skip/skip/insist",
            "ovs/reboot/Task_RebootHosts-1-waits/engine-is-away/ovs-m1",
            "hosts/reboot/Task_DownloadPatches-1/command-stalls/db-1/skip",
            "hosts/battery/Task_ShutDownHosts-1/launch-is-lost/db-1",
            "vcs+clusterware/leave/Task_LeaveCluster-1/launch-is-lost/vb-2",
            "site/seed/50",
            "site/seed/66",
            "site/battery/Task_HaltServiceGroups-1/power-runs-out-and-fails-again/vb-2",
            "vcs/reboot/Task_RebootHosts-1/joins/vb-2",
            "ovs/stop-server/Task_SurveyServer-1/autostart-guest-gets-a-copy/ovs-m1",
            "ovs/shutdown/Task_PowerOffNodes-1/client-connects/ovs-e1",
            "ovs/shutdown/Task_BeginFlush-1/unreachable/ovs-e2/skip/insist",
            "ovs/sequence/openstack-owns:web01/shutdown/restart",
            "vxvm+3/sequence/leave:vb-1/leave:vb-3/rejoin:vb-3/rejoin:vb-1",
            "vxvm+3/sequence/leave:vb-1/leave:vb-3/rejoin:vb-1/rejoin:vb-3",
            "vcs+3/sequence/leave:vb-2/leave:vb-1/rejoin:vb-2/rejoin:vb-1",
            "ovs/sequence/stop:ovs-e1/stop:ovs-e2/restart-without:ovs-e2/restart",
            "ovs/sequence/shutdown/restart/stop:ovs-e1/restart/owner-stops:web01/restart",
            "vcs+3/sequence/leave:vb-2/leave:vb-1/rejoin:vb-1/rejoin:vb-2");

    @Test
    void findsNoViolation(@TempDir Path folder) {
        Search search = new Search(stage, any -> true, folder);

        CASES.stream().map(Case::parse).forEach(search::play);

        search.assertClean();
    }

    @Test
    void replaysACaseToTheMillisecond() {
        Case played = Case.parse("ovs/reboot/Task_PatchHosts-1/peer-dies/ovs-m2");

        String story = stage.play(played).story();
        Instant end = stage.clock.instant();

        assertThat(stage.play(played).story()).isEqualTo(story).contains("DISTURBANCE");
        assertThat(Duration.between(end, stage.clock.instant())).isEqualTo(Duration.ofHours(1));
    }
}

package io.quiesce.simulation;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A fixed sample of the search. {@link SimulationIT} is the whole of it. */
class SimulationSampleIT extends Simulation {

    private static final List<String> CASES = List.of(
            "hosts/reboot/Task_PatchHosts-1/engine-dies/db-1",
            "hosts/reboot/Task_PatchHosts-1/command-stalls/db-1/skip/insist",
            "ovs/shutdown/Task_PowerOffNodes-3/application-starts/ovs-m1/skip",
            "hosts/reboot/Task_HaltApplications-1/command-stalls/db-1/skip/skip/insist",
            "ceph/stop/Task_SwitchOnHosts-1/hangs/ce-1/skip/insist",
            "hosts/seed/2",
            "hosts/battery-with-late-run",
            "hosts/reboot/Task_PatchHosts-1/power-runs-out-in-patch/db-1",
            "scripts/battery/Task_ActByCommand-2/dies/pg-2",
            "hosts/later/Task_RenewOldPlan-1-waits/power-fails/db-1",
            "vcs/hooks/Task_ActByCommand-1/dies/vb-2/abandon/insist",
            "vxvm/hooks/Task_ActByCommand-1/engine-dies/vb-2",
            "scripts/reboot/Task_PatchHosts-1/power-fails/pg-1",
            "ceph/reboot/Task_StopAgain-1/command-stalls/ce-1/skip/insist",
            "ceph/reboot/Task_StopOsds-1/power-fails/ce-1",
            "vxvm/reboot/Task_LeaveCluster-1/application-starts/vb-2",
            "vcs/reboot/Task_RebootHosts-1/joins/vb-2");

    @Test
    void findsNoViolation() {
        Search search = new Search(stage, any -> true);

        CASES.stream().map(Case::parse).forEach(search::play);

        search.assertClean();
    }
}

package io.quiesce.stacks.vxvm.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.SampleVcs;
import io.quiesce.stacks.vxvm.volumes.Holders;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import io.quiesce.stacks.vxvm.volumes.OpenFiles;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Oracle databases x and y run on the leaving node, each on a mount of its own. */
class GroupOverlapsTest {

    @ParameterizedTest
    @CsvSource({"/x/system.dbf, false", "/y/shared.dbf, true", "/dev/odm/ctl, true"})
    void databasesOverlapOnlyIfAProcessMayHoldTheMountsOfBoth(String secondFileOfX, boolean overlap) {
        SampleVcs vcs = new SampleVcs();
        vcs.mounts("x", "/x").resource("x_db", "Oracle", "x_mnt").on("a");
        vcs.mounts("y", "/y").resource("y_db", "Oracle", "y_mnt").on("a");
        Holders holders = new Holders(
                MountTable.read(List.of(
                        "20 1 8:1 / / rw - ext4 /dev/sda1 rw",
                        "30 20 199:1 / /x rw - vxfs /dev/vx/dsk/dg/x rw,cluster",
                        "31 20 199:2 / /y rw - vxfs /dev/vx/dsk/dg/y rw,cluster")),
                Map.of("dg/x", Set.of("dg/x"), "dg/y", Set.of("dg/y")));
        String lsof = "p1 cora_dbw0_x Loracle f3u n/x/redo f4u n%s p2 cora_dbw0_y Loracle f3u n/y/redo"
                .formatted(secondFileOfX);
        holders.addProcesses(OpenFiles.read(List.of(lsof.split(" "))), Set.of());
        VolumeUsage usage =
                new VolumeUsage(1, List.of(), List.of(), holders.byVolume(Set.of()), Map.of(), holders.byMountPoint());
        ResourceClaims claims = new ResourceClaims(Map.of("x_db", Set.of("ora_"), "y_db", Set.of("ora_")), Map.of());

        assertThat(new GroupOverlaps(vcs.build(), "a", usage, claims).groupsUsingOthers())
                .isEqualTo(overlap ? Set.of("x", "y") : Set.of());
    }
}

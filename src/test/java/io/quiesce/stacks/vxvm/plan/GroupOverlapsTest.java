package io.quiesce.stacks.vxvm.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.SampleGroup;
import io.quiesce.stacks.vxvm.vcs.SampleVcs;
import io.quiesce.stacks.vxvm.volumes.Holders;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import io.quiesce.stacks.vxvm.volumes.OpenFiles;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Oracle database x runs on the leaving node, on a mount of its own. Another group mounts /y. */
class GroupOverlapsTest {
    private static final String OF_X = "p1 cora_dbw0_x Loracle f3u n/x/redo";
    private static final String OF_Y = "p2 cora_dbw0_y Loracle f3u n/y/redo";

    private final SampleVcs vcs = new SampleVcs();

    GroupOverlapsTest() {
        database("x").on("a");
    }

    private SampleGroup database(String name) {
        return vcs.mounts(name, "/" + name).resource(name + "_db", "Oracle", name + "_mnt");
    }

    /** Takes the fields that lsof prints, separated by spaces. */
    private Set<String> overlaps(String... processes) {
        Holders holders = new Holders(
                MountTable.read(List.of(
                        "20 1 8:1 / / rw - ext4 /dev/sda1 rw",
                        "30 20 199:1 / /x rw - vxfs /dev/vx/dsk/dg/x rw,cluster",
                        "31 20 199:2 / /y rw - vxfs /dev/vx/dsk/dg/y rw,cluster")),
                Map.of("dg/x", Set.of("dg/x"), "dg/y", Set.of("dg/y")));
        holders.addProcesses(OpenFiles.read(List.of(String.join(" ", processes).split(" "))), Set.of());
        VolumeUsage usage =
                new VolumeUsage(1, List.of(), List.of(), holders.byVolume(Set.of()), Map.of(), holders.byMountPoint());
        ResourceClaims claims = new ResourceClaims(Map.of("x_db", Set.of("ora_"), "y_db", Set.of("ora_")), Map.of());
        return new GroupOverlaps(vcs.build(), "a", usage, claims).groupsUsingOthers();
    }

    @ParameterizedTest
    @CsvSource({
        "p3 cora_arc0_x Loracle f3u n/x/log, false",
        "p3 cora_arc0_x Loracle f3u n/x/log f4u n/y/shared.dbf, true",
        "p3 cora_arc0_x Loracle f3u n/dev/odm/ctl, true",
        "p3 csqlplus Loracle f3u n/y/export, false",
        "p3 cbpbkar Lroot f3u n/x/redo f4u n/y/redo, false"
    })
    void databasesOverlapOnlyIfAProcessOfTheirsMayHoldTheMountsOfBoth(String process, boolean overlap) {
        database("y").on("a");

        assertThat(overlaps(OF_X, OF_Y, process)).isEqualTo(overlap ? Set.of("x", "y") : Set.of());
    }

    @ParameterizedTest
    @CsvSource({"cora_arc0_x Loracle, true", "csqlplus Loracle, true", "cbpbkar Lroot, false"})
    void aDatabaseUsesAGroupThatOnlyMountsByItsOwnProcessesAndThoseOfItsUser(String process, boolean uses) {
        vcs.mounts("y", "/y").on("a");

        assertThat(overlaps(OF_X, "p3 " + process + " f3u n/y/log")).isEqualTo(uses ? Set.of("x") : Set.of());
    }

    @Test
    void aParallelGroupCountsOnlyIfItRunsPrograms() {
        vcs.mounts("y", "/y").parallel().on("a");
        assertThat(overlapsIfXHoldsY()).isEmpty();

        vcs.application("y").on("a");
        assertThat(overlapsIfXHoldsY()).contains("x");
    }

    @Test
    void aProcessWithTheNameOfADatabaseIsNotTakenForAnUnknownProgram() {
        vcs.mounts("y", "/y");
        vcs.application("y").on("a");

        assertThat(overlaps(OF_X, "p3 cora_arc0_x Loracle f3u n/y/log")).contains("x");
    }

    @Test
    void aChildGoesAfterItsParentAnyway() {
        vcs.mounts("y", "/y").on("a");
        vcs.group("x").firm(Location.LOCAL, "y");

        assertThat(overlapsIfXHoldsY()).isEmpty();
    }

    @Test
    void theCvmGroupGoesLastAnyway() {
        vcs.cvm().mount("vote", "/y").resource("cssd", "CSSD", "vote").on("a");

        assertThat(overlapsIfXHoldsY()).isEmpty();
    }

    @Test
    void aGroupThatRunsElsewhereUnmountsNothingHere() {
        vcs.mounts("y", "/y").on("b");

        assertThat(overlapsIfXHoldsY()).isEmpty();
    }

    @Test
    void aGroupWithoutSharedMountsGoesBeforeTheDrainAnyway() {
        vcs.group("y").localMount("y_mnt", "/y").on("a");

        assertThat(overlapsIfXHoldsY()).isEmpty();
    }

    private Set<String> overlapsIfXHoldsY() {
        return overlaps(OF_X + " f4u n/y/log");
    }
}

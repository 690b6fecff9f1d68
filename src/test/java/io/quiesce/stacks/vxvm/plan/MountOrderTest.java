package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.vcs.SampleVcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of the mounts that the run handles itself, around groups with programs. */
class MountOrderTest {

    private final SampleVcs vcs = new SampleVcs();

    private static List<String> describe(List<MountStep> steps) {
        return steps.stream()
                .map(step -> step instanceof MountStep.ByVcs byVcs
                        ? byVcs.request().planned().line()
                        : ((MountStep.Direct) step).mount().point())
                .toList();
    }

    private List<String> returning(ClusterMount... mounts) {
        return describe(MountOrder.returning(vcs.moves(), List.of(mounts), "a"));
    }

    @Test
    void nothingIsUnmountedBeforeTheProgramsHaveStopped() {
        Cvm cvm = Cvm.ofFour();
        cvm.groups.get("mnt_sg").chain("Oracle", "CFSMount");
        cvm.mounts.add(mounted("dg1/vol2", "/hand"));
        cvm.mounts.add(new ClusterMount("dg1/vol1", "/check", "monday", false, "", "", ""));

        assertThat(describe(MountOrder.leaving(cvm.plan())))
                .containsExactly(
                        "hares -offline mnt_sg_Oracle -sys vx2.lab",
                        "/check",
                        "hagrp -offline mnt_sg -sys vx2.lab",
                        "/hand");
    }

    @Test
    void aFileSystemIsMountedBeforeProgramsThatMayNeedIt() {
        vcs.database("db").parallel().on("a");

        assertThat(returning(mounted("dg/hand", "/hand"))).containsExactly("/hand", "hagrp -online db -sys a");
    }

    @Test
    void aFileSystemIsMountedAfterAGroupThatOnlyMounts() {
        vcs.mounts("files", "/files").parallel().on("a");

        assertThat(returning(mounted("dg/hand", "/hand"))).containsExactly("hagrp -online files -sys a", "/hand");
    }

    @Test
    void aMountThatRestsOnAGroupWaitsForItEvenIndirectly() {
        vcs.database("db").parallel().on("a");
        vcs.mounts("logs", "/db/logs").parallel().on("a");
        ClusterMount bind = new ClusterMount("dg/logs", "/inbox", "", false, "", "", "", "/db/logs/inbox");

        assertThat(returning(mounted("dg/new", "/inbox/new"), bind))
                .containsExactly("hagrp -online db -sys a", "hagrp -online logs -sys a", "/inbox", "/inbox/new");
    }

    @Test
    void aMountOnOneOfSeveralFileSystemsOfAGroupWaitsForIt() {
        vcs.database("db").mount("db_logs", "/logs").parallel().on("a");

        assertThat(returning(mounted("dg/old", "/logs/old"))).containsExactly("hagrp -online db -sys a", "/logs/old");
    }

    @Test
    void aMountOnAGroupThatIsBackPrecedesTheNextPrograms() {
        vcs.database("db").parallel().on("a");
        vcs.mounts("files", "/files").parallel().on("a");

        assertThat(returning(mounted("dg/old", "/files/old")))
                .containsExactly("hagrp -online files -sys a", "/files/old", "hagrp -online db -sys a");
    }

    @Test
    void theJoinHasBroughtBackTheMountsOfTheCvmGroup() {
        vcs.clusterware();

        assertThat(returning(mounted("dg/old", "/crs/old"))).containsExactly("/crs/old", "hares -online cssd -sys a");
    }

    @ParameterizedTest
    @CsvSource({"/db, true", "/db/old, true", "/dbx, false", "/other, false"})
    void aMountRestsOnItsParentDirectoriesOnly(String point, boolean rests) {
        assertThat(MountOrder.restsOn(mounted("dg/any", point), "/db")).isEqualTo(rests);
    }
}

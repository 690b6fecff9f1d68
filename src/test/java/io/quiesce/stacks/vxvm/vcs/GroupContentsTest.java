package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.GroupContents.PeerApplication;
import io.quiesce.stacks.vxvm.vcs.GroupContents.ProgramOrder;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupContentsTest {

    private static final PeerApplication COLLECTOR = new PeerApplication("collector", "node-b");

    private final SampleVcs vcs = new SampleVcs();

    private static GroupContents contentsOf(SampleGroup group, String... earlier) {
        return GroupContents.of(group.build(), "a", ProgramOrder.FIRST, List.of(earlier));
    }

    @Test
    void aGroupWithProgramsAndMountsHasItsProgramsStopped() {
        assertThat(contentsOf(vcs.database("db").on("a")))
                .isEqualTo(new GroupContents(
                        List.of("db_lsnr", "db_ora", "db_mnt"),
                        List.of("db_lsnr", "db_ora"),
                        ProgramOrder.FIRST,
                        List.of()));
    }

    @Test
    void aGroupWithoutMountsStopsAsAWhole() {
        GroupContents contents = contentsOf(vcs.application("web").on("a"));

        assertThat(contents.online()).containsExactly("web_app");
        assertThat(contents.programs()).isEmpty();
    }

    @Test
    void aGroupWhoseProgramsAreOfflineOnlyMounts() {
        assertThat(contentsOf(vcs.database("db").on("a").without("a", "db_lsnr", "db_ora")))
                .isEqualTo(new GroupContents(List.of("db_mnt"), List.of(), ProgramOrder.NONE, List.of()));
    }

    @Test
    void expectsWhatAnEarlierRunHasStoppedUnlessItWasDeleted() {
        GroupContents contents =
                contentsOf(vcs.database("db").on("a").without("a", "db_lsnr", "db_ora"), "db_ora", "deleted");

        assertThat(contents.online()).containsExactly("db_ora", "db_mnt");
        assertThat(contents.programs()).containsExactly("db_ora");
    }

    @Test
    void aLaterRunThatFindsTheGroupHalfStoppedForgetsNothing() {
        GroupContents whole = contentsOf(vcs.database("db").on("a")).withApplications(List.of(COLLECTOR));

        assertThat(whole.followedBy(contentsOf(vcs.group("db").without("a", "db_lsnr"))))
                .isEqualTo(whole);
        assertThat(whole.followedBy(contentsOf(vcs.group("db").without("a", "db_ora"))))
                .isEqualTo(whole);
    }

    @Test
    void aLaterRunThatFindsMoreProgramsDecidesTheirOrder() {
        GroupContents whole = contentsOf(vcs.database("db").on("a"));
        GroupContents half = contentsOf(vcs.group("db").without("a", "db_lsnr"));

        assertThat(half.followedBy(whole).programs()).containsExactly("db_lsnr", "db_ora");
    }

    @Test
    void listsAnApplicationOnce() {
        assertThat(GroupContents.UNKNOWN
                        .withApplications(List.of(COLLECTOR))
                        .withApplications(List.of(COLLECTOR))
                        .applications())
                .containsExactly(COLLECTOR);
    }
}

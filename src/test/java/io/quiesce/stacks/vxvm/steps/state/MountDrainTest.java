package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.stacks.vxvm.steps.state.MountDrain.Scope;
import io.quiesce.stacks.vxvm.vcs.GroupContents.PeerApplication;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.SampleGroup;
import io.quiesce.stacks.vxvm.vcs.SampleVcs;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The group db mounts /db from dg/db. The file system /other is none of its business. */
class MountDrainTest {

    private static final Holder DATABASE = process("oracle", "oracle");
    private static final Holder LISTENER = process("tnslsnr", "oracle");
    private static final Holder BACKUP = process("bpbkar", "root");
    private static final Holder EDITOR = process("vim", "anna");
    private static final Holder CHECKPOINT = new Holder(HolderKind.CHECKPOINT, "monday at /check");
    private static final ResourceClaims CLAIMS =
            new ResourceClaims(Map.of("db_ora", Set.of("oracle"), "db_lsnr", Set.of("tnslsnr")), Map.of());

    private final SampleVcs vcs = new SampleVcs();
    private final SampleGroup db = vcs.database("db").on("a");
    private final GroupMove move = vcs.move("db");

    private static Holder process(String program, String user) {
        return new Holder(HolderKind.PROCESS, "pid 7 (%s, user %s)".formatted(program, user));
    }

    private static VolumeUsage heldBy(Holder... holders) {
        return new VolumeUsage(
                1,
                List.of(),
                List.of(mounted("dg/db", "/db"), mounted("dg/other", "/other")),
                Map.of(
                        "dg/db",
                        Stream.concat(Stream.of(new Holder(HolderKind.MOUNT, "/db")), Stream.of(holders))
                                .toList(),
                        "dg/other",
                        List.of(new Holder(HolderKind.MOUNT, "/other"), EDITOR)),
                Map.of(),
                Map.of());
    }

    private static GroupWork leaving(GroupMove move, List<String> applications, List<String> halted) {
        return new GroupWork(new GroupSequence(List.of(move), "a"), false, List.of(), applications, halted);
    }

    private static GroupWork leaving(GroupMove move) {
        return leaving(move, List.of(), List.of());
    }

    private GroupWork returning(PeerApplication... applications) {
        db.on("b");
        return GroupWork.returning(
                LeaveRecord.EMPTY.withGroup(move.withContents(move.contents().withApplications(List.of(applications)))),
                "a");
    }

    private List<String> awaited(Scope scope, String system, GroupWork work, Holder... holders) {
        return new MountDrain(
                        scope, "node-" + system, system, scope == Scope.NODE ? "" : "db", work.isReturn(), Map.of())
                .holders(work, vcs.build(), heldBy(holders), () -> CLAIMS).stream()
                        .map(DrainRow::what)
                        .toList();
    }

    private Optional<String> disturbed(boolean wasFaulted) {
        return new MountDrain(Scope.GROUP, "node-a", "a", "db", false, Map.of("db", wasFaulted))
                .disturbedGroup(vcs.build())
                .map(ServiceGroup::name);
    }

    @Test
    void whileTheGroupRunsTheNodeWaitsForForeignHoldersOfEveryVolume() {
        assertThat(awaited(Scope.NODE, "a", leaving(move), DATABASE, LISTENER, BACKUP, CHECKPOINT))
                .containsExactly(BACKUP.name(), EDITOR.name());
    }

    @Test
    void whileAProgramIsNotRecognisedTheNodeWaitsForNoProcess() {
        assertThat(awaited(Scope.NODE, "a", leaving(move), DATABASE, BACKUP)).isEmpty();
    }

    @Test
    void onceTheProgramsHaveStoppedTheNodeWaitsForEveryProcess() {
        db.without("a", "db_lsnr", "db_ora");

        assertThat(awaited(Scope.NODE, "a", leaving(move), DATABASE)).containsExactly(DATABASE.name(), EDITOR.name());
    }

    @Test
    void theNodeWaitsForAnApplicationOnlyOnceItWasHalted() {
        Holder collector = process("collector", "app");
        List<String> names = List.of("collector");

        assertThat(awaited(Scope.NODE, "a", leaving(move, names, List.of()), DATABASE, LISTENER, collector))
                .containsExactly(EDITOR.name());
        assertThat(awaited(Scope.NODE, "a", leaving(move, names, names), DATABASE, LISTENER, collector))
                .containsExactly(collector.name(), EDITOR.name());
    }

    @Test
    void theUnmountWaitsForEveryUserOfTheGroupsOwnMounts() {
        assertThat(awaited(Scope.GROUP, "a", leaving(move), DATABASE, BACKUP, CHECKPOINT))
                .containsExactly(DATABASE.name(), BACKUP.name());
    }

    @Test
    void theMoveOfAnEarlierReleaseWaitsForAllButTheGroupsOwnPrograms() {
        Holder child = process("rman", "oracle");

        assertThat(awaited(Scope.GROUP, "a", leaving(new GroupMove("db", "b", false)), DATABASE, child, BACKUP))
                .containsExactly(child.name(), BACKUP.name());
    }

    @Test
    void whileTheGroupRunsOnAPeerOnlyForeignUsersOfItsMountsCount() {
        assertThat(awaited(Scope.FOREIGN_OF_GROUP, "b", returning(), DATABASE, LISTENER, BACKUP, CHECKPOINT))
                .containsExactly(BACKUP.name() + " on node-b");
    }

    @Test
    void anApplicationThatTheRunStopsOnThePeerIsNotForeignThere() {
        Holder collector = process("collector", "app");

        assertThat(awaited(
                        Scope.FOREIGN_OF_GROUP,
                        "b",
                        returning(new PeerApplication("collector", "node-b")),
                        DATABASE,
                        LISTENER,
                        collector))
                .isEmpty();
        assertThat(awaited(
                        Scope.FOREIGN_OF_GROUP,
                        "b",
                        returning(new PeerApplication("collector", "node-c")),
                        DATABASE,
                        LISTENER,
                        collector))
                .hasSize(1);
    }

    /** The run unmounts nothing by itself on a node that stays. */
    @Test
    void theUnmountOnAPeerAlsoWaitsForACheckpoint() {
        assertThat(awaited(Scope.GROUP, "b", returning(), DATABASE, CHECKPOINT))
                .containsExactly(DATABASE.name() + " on node-b", CHECKPOINT.name() + " on node-b");
    }

    @Test
    void aHalfStoppedGroupIsNotDisturbed() {
        db.without("a", "db_lsnr");
        vcs.application("unwatched");

        assertThat(disturbed(false)).isEmpty();
    }

    @Test
    void aGroupThatHasFailedOverIsDisturbed() {
        db.on("b");

        assertThat(disturbed(false)).contains("db");
    }

    @Test
    void onlyANewFaultDisturbs() {
        db.flags("a", "PARTIAL", "FAULTED");

        assertThat(disturbed(false)).contains("db");
        assertThat(disturbed(true)).isEmpty();
    }

    @Test
    void survivesBeingHandedOnInAVariable() {
        MountDrain drain = new MountDrain(Scope.GROUP, "node-b", "b", "db", true, Map.of("db", false));

        assertThat(MountDrain.parse(Json.write(drain))).contains(drain);
        assertThat(MountDrain.parse("")).isEmpty();
    }
}

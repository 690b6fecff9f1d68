package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.SampleGroup;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

class HeldVolumesTest {

    private static final Holder MOUNT = new Holder(HolderKind.MOUNT, "/oradata");
    private static final Holder ORACLE = new Holder(HolderKind.PROCESS, "pid 4242 (oracle, user oracle)");

    private static VolumeUsage held(Map<String, List<Holder>> holders) {
        return new VolumeUsage(1, List.of(), List.of(), holders, Map.of(), Map.of());
    }

    @Test
    void aRowSaysWhoHoldsWhichVolumeOnWhichNodeAndWhatItIs() {
        assertThat(HeldVolumes.users("vx-3", held(Map.of("oradg/oravol", List.of(ORACLE)))))
                .containsExactly(DrainRow.ofUser(
                        "pid 4242 (oracle, user oracle)", "vx-3", "oradg/oravol", "process", "program"));
    }

    @ParameterizedTest
    @EnumSource(
            value = HolderKind.class,
            mode = Mode.EXCLUDE,
            names = {"MOUNT", "CHECKPOINT"})
    void aHolderThatTheRunCannotRemoveCountsAsAUser(HolderKind kind) {
        assertThat(HeldVolumes.users("vx-3", held(Map.of("oradg/oravol", List.of(new Holder(kind, "x"))))))
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(
            value = HolderKind.class,
            names = {"MOUNT", "CHECKPOINT"})
    void aMountOrCheckpointIsAHolderButNotAUser(HolderKind kind) {
        VolumeUsage volumeUsage = held(Map.of("oradg/oravol", List.of(new Holder(kind, "/oradata"))));

        assertThat(HeldVolumes.users("vx-3", volumeUsage)).isEmpty();
        assertThat(HeldVolumes.all("vx-3", volumeUsage)).hasSize(1);
    }

    @Test
    void listsAHolderOncePerVolumeSortedByVolume() {
        VolumeUsage volumeUsage =
                held(Map.of("webdg/logvol", List.of(ORACLE), "oradg/archvol", List.of(MOUNT, ORACLE)));

        assertThat(HeldVolumes.users("vx-3", volumeUsage))
                .extracting(DrainRow::state)
                .containsExactly("oradg/archvol", "webdg/logvol");
        assertThat(HeldVolumes.all("vx-3", volumeUsage))
                .extracting(DrainRow::what)
                .containsExactly(MOUNT.name(), ORACLE.name(), ORACLE.name());
    }

    @Test
    void aSentenceNamesFiveAtMostAndCountsTheOthers() {
        assertThat(HeldVolumes.summary(rows(2))).isEqualTo("dg/vol0: pid 0 (process); dg/vol1: pid 1 (process)");
        assertThat(HeldVolumes.summary(rows(5))).endsWith("dg/vol4: pid 4 (process)");
        assertThat(HeldVolumes.summary(rows(7))).endsWith("dg/vol4: pid 4 (process); and 2 more");
    }

    private static List<DrainRow> rows(int count) {
        return IntStream.range(0, count)
                .mapToObj(no -> new DrainRow("pid " + no, "vx-3", "dg/vol" + no, "process"))
                .toList();
    }

    @Test
    void onlyTheNamedNestedMountsStopBeingHolders() {
        Holder ofVcs = new Holder(HolderKind.SUBMOUNT, "/oradata/nfs");
        Holder byHand = new Holder(HolderKind.SUBMOUNT, "/oradata/tmp");
        VolumeUsage open = held(Map.of("oradg/oravol", List.of(MOUNT, ofVcs, byHand)));

        VolumeUsage rest = open.withoutSubmounts(List.of("/oradata", "/oradata/nfs"));
        VolumeUsage none = rest.withoutSubmounts(List.of("/oradata/tmp"));

        assertThat(rest.holders().get("oradg/oravol")).containsExactly(MOUNT, byHand);
        assertThat(rest.hasSubmounts()).isTrue();
        assertThat(none.hasSubmounts()).isFalse();
    }

    @Test
    void aRowOfANodeThatStaysNamesThatNodeAndMayBeAMount() {
        assertThat(HeldVolumes.onPeer("vx-1", held(Map.of("oradg/oravol", List.of(MOUNT, ORACLE)))))
                .extracting(DrainRow::what)
                .containsExactly("/oradata on vx-1", ORACLE.name() + " on vx-1");
    }

    @Test
    void consentToCutOffAProcessDoesNotCoverItsTwinOnAnotherNode() {
        VolumeUsage usage = held(Map.of("oradg/oravol", List.of(ORACLE)));

        assertThat(Stream.of(
                                HeldVolumes.users("vx-3", usage),
                                HeldVolumes.onPeer("vx-1", usage),
                                HeldVolumes.onPeer("vx-2", usage))
                        .map(rows -> rows.get(0).key()))
                .doesNotHaveDuplicates();
    }

    @Test
    void onlyTheUsersOfAMountAndTheMountsOnItAreInItsWay() {
        Holder nested = new Holder(HolderKind.MOUNT, "/oradata/old");
        Holder editor = new Holder(HolderKind.PROCESS, "pid 7 (vim, user anna)");
        VolumeUsage usage = new VolumeUsage(
                1,
                List.of(),
                List.of(
                        mounted("oradg/oravol", "/oradata"),
                        mounted("oradg/old", "/oradata/old"),
                        mounted("webdg/web", "/web")),
                Map.of(
                        "oradg/oravol",
                        List.of(MOUNT, ORACLE),
                        "oradg/old",
                        List.of(nested, editor),
                        "webdg/web",
                        List.of(new Holder(HolderKind.MOUNT, "/web"), editor)),
                Map.of(),
                Map.of());

        assertThat(HeldVolumes.ofMounts(usage, Set.of("/oradata")).allHolders())
                .containsExactlyInAnyOrder(ORACLE, nested);
        assertThat(HeldVolumes.ofMounts(usage, Set.of("/oradata", "/oradata/old"))
                        .allHolders())
                .containsExactlyInAnyOrder(ORACLE, editor);
        assertThat(HeldVolumes.ofMounts(usage, Set.of("/unmounted")).allHolders())
                .isEmpty();
    }

    @Test
    void aHolderThatIsNoProcessIsNotCalledAProgram() {
        assertThat(HeldVolumes.users(
                        "vx-3", held(Map.of("oradg/oravol", List.of(new Holder(HolderKind.SWAP, "/swap"))))))
                .containsExactly(DrainRow.ofUser("/swap", "vx-3", "oradg/oravol", "swap", "swap"));
    }

    @Test
    void onlyTheUsersOfABindMountAreInItsWay() {
        Holder inside = new Holder(HolderKind.PROCESS, "pid 1 (tar, user backup)");
        Holder beside = new Holder(HolderKind.PROCESS, "pid 2 (rsync, user backup)");
        ClusterMount whole = new ClusterMount("dg/pool", "/pool", "", false, "", "", "");
        ClusterMount bind = new ClusterMount("dg/pool", "/orders", "", false, "", "", "", "/pool/orders");
        VolumeUsage usage = new VolumeUsage(
                1,
                List.of(),
                List.of(whole, bind),
                Map.of(
                        "dg/pool",
                        List.of(Holder.of(whole), Holder.of(bind), inside, beside),
                        "dg/tape",
                        List.of(inside)),
                Map.of(),
                Map.of("/orders", Set.of(inside), "/pool", Set.of(beside)));

        assertThat(HeldVolumes.ofMounts(usage, Set.of("/orders")).holders())
                .isEqualTo(Map.of("dg/pool", List.of(inside), "dg/tape", List.of()));
        assertThat(HeldVolumes.ofMounts(usage, Set.of("/pool")).allHolders())
                .containsExactly(Holder.of(bind), inside, beside);
    }

    @Test
    void theHoldersOfAVolumeThatAGroupStopsAreInItsWay() {
        Holder writer = new Holder(HolderKind.PROCESS, "pid 1 (dd, user root)");
        Holder other = new Holder(HolderKind.PROCESS, "pid 2 (dd, user root)");
        VolumeUsage usage = new VolumeUsage(
                1,
                List.of(),
                List.of(),
                Map.of("dg/raw", List.of(writer), "dg/raw2", List.of(other)),
                Map.of(),
                Map.of());

        assertThat(HeldVolumes.ofGroup(
                                usage,
                                new SampleGroup("db").volume("raw", "dg/raw").build())
                        .allHolders())
                .containsExactly(writer);
        assertThat(HeldVolumes.ofGroup(
                                usage,
                                new SampleGroup("db").volume("all", "dg/").build())
                        .allHolders())
                .containsExactlyInAnyOrder(writer, other);
    }

    @Test
    void aQuestionAboutSeveralNodesNamesTheNodeOfEachHolderOnce() {
        VolumeUsage volumeUsage = held(Map.of("oradg/oravol", List.of(ORACLE)));
        List<DrainRow> rows = HeldVolumes.users("vx-3", volumeUsage);
        List<DrainRow> named = HeldVolumes.onPeer("vx-3", volumeUsage);

        assertThat(HeldVolumes.shown(false, rows)).isEqualTo(rows);
        assertThat(HeldVolumes.shown(true, rows)).isEqualTo(named);
        assertThat(HeldVolumes.shown(true, named)).isEqualTo(named);
    }
}

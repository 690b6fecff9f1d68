package io.quiesce.stacks.vxvm.volumes;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeUsageTest {

    private static final Holder CRS = new Holder(HolderKind.MOUNT, "/crs");
    private static final Holder DATA = new Holder(HolderKind.MOUNT, "/data");
    private static final Holder BACKUP = new Holder(HolderKind.PROCESS, "pid 7 (bpbkar, user root)");

    private static VolumeUsage usage(Map<String, List<Holder>> holders, ClusterMount... mounts) {
        return new VolumeUsage(
                1,
                holders.keySet().stream().sorted().map(key -> volume(key, true)).toList(),
                List.of(mounts),
                holders,
                Map.of(),
                Map.of());
    }

    @Test
    void aVolumeThatOnlyItsMountHoldsClosesWithIt() {
        VolumeUsage usage = usage(Map.of("dg/crs", List.of(CRS)), mounted("dg/crs", "/crs"));

        assertThat(usage.allClosed()).isFalse();
        assertThat(usage.withoutMounts(List.of("/crs")).allClosed()).isTrue();
    }

    @Test
    void aVolumeWithAnotherHolderStaysOpen() {
        VolumeUsage rest = usage(Map.of("dg/crs", List.of(CRS, BACKUP)), mounted("dg/crs", "/crs"))
                .withoutMounts(List.of("/crs"));

        assertThat(rest.allHolders()).containsExactly(BACKUP);
        assertThat(rest.allClosed()).isFalse();
    }

    @Test
    void otherMountsStay() {
        VolumeUsage rest = usage(
                        Map.of("dg/crs", List.of(CRS), "dg/data", List.of(DATA)),
                        mounted("dg/crs", "/crs"),
                        mounted("dg/data", "/data"))
                .withoutMounts(List.of("/crs"));

        assertThat(rest.open()).extracting(SharedVolume::key).containsExactly("dg/data");
        assertThat(rest.mounts()).extracting(ClusterMount::point).containsExactly("/data");
    }

    @Test
    void anOpenVolumeWithoutAKnownHolderStaysOpen() {
        assertThat(usage(Map.of("dg/raw", List.of()))
                        .withoutMounts(List.of("/crs"))
                        .allClosed())
                .isFalse();
    }

    @Test
    void anExportOfTheMountPointIsNotItsMount() {
        VolumeUsage usage = usage(Map.of("dg/crs", List.of(new Holder(HolderKind.NFS_EXPORT, "/crs"))));

        assertThat(usage.volumesAt(List.of("/crs"))).isEmpty();
        assertThat(usage.withoutMounts(List.of("/crs"))).isEqualTo(usage);
    }

    @Test
    void allVolumesOfAVolumeSetAreBehindItsMount() {
        VolumeUsage usage = usage(Map.of("dg/one", List.of(DATA), "dg/two", List.of(DATA), "dg/crs", List.of(CRS)));

        assertThat(usage.volumesAt(List.of("/data"))).containsExactlyInAnyOrder("dg/one", "dg/two");
    }

    @Test
    void onlyANestedMountCountsAsOne() {
        assertThat(usage(Map.of("dg/data", List.of(DATA, BACKUP))).hasSubmounts())
                .isFalse();
    }
}

package io.quiesce.stacks.vxvm.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.vcs.SharedStorage;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node has /hand mounted from a shared volume and /scratch from a private one. VCS mounts /pool elsewhere. */
class ResourceStorageTest {

    private static final MountTable MOUNTS = MountTable.read(List.of(
            "20 1 8:1 / / rw - ext4 /dev/sda1 rw",
            "30 20 199:1 / /hand rw - vxfs /dev/vx/dsk/shareddg/hand rw,cluster",
            "31 20 199:2 / /scratch rw - vxfs /dev/vx/dsk/localdg/scratch rw"));

    private Optional<List<DiskGroup>> diskGroups =
            Optional.of(List.of(new DiskGroup("shareddg", true, true), new DiskGroup("localdg", true, false)));

    private SharedStorage read(String type, String... rows) {
        List<String> table = new ArrayList<>(List.of(
                "#Resource Attribute System Value",
                "pool Type global CFSMount",
                "pool MountPoint global /pool",
                "one Type global " + type));
        Stream.of(rows).forEach(row -> table.add("one " + row));
        return new ResourceStorage(
                        AttributeTable.read(VcsAnswers.RESOURCES, table), () -> diskGroups, () -> Optional.of(MOUNTS))
                .sharedStorage("one");
    }

    @ParameterizedTest
    @CsvSource({
        "Mount, /app, /dev/vx/dsk/shareddg/app, true",
        "SiteMount, /app, /dev/vx/dsk/shareddg/app, true",
        "Mount, /app, /pool/app, true",
        "Mount, /app, /hand, true",
        "Mount, /hand, /dev/disk/by-label/hand, true",
        "Mount, /app, /dev/vx/dsk/localdg/app, false",
        "Mount, /app, /dev/vx/dsk/importedelsewhere/app, false",
        "Mount, /app, /dev/sdb1, false",
        "Mount, /app, /scratch/app, false",
        "Mount, /app, /poolside, false",
        "Mount, /app, /app/itself, false",
        "Mount, /pool/nfs, filer:/export, false"
    })
    void aMountCountsByWhereItLies(String type, String point, String device, boolean isShared) {
        assertThat(read(type, "MountPoint global " + point, "BlockDevice global " + device)
                        .mounts())
                .isEqualTo(isShared);
    }

    @Test
    void aVolumeCountsAsSharedIfTheDiskGroupsCannotBeRead() {
        diskGroups = Optional.empty();

        assertThat(read("Mount", "MountPoint global /app", "BlockDevice global /dev/vx/dsk/localdg/app")
                        .mounts())
                .isTrue();
    }

    @Test
    void anAgentThatStopsVolumesCountsIfTheyAreShared() {
        assertThat(read("Volume", "DiskGroup global shareddg", "Volume global raw")
                        .volumes())
                .containsExactly("shareddg/raw");
        assertThat(read("DiskGroup", "DiskGroup global shareddg").volumes()).containsExactly("shareddg/");
        assertThat(read("Volume", "DiskGroup global localdg", "Volume global raw"))
                .isEqualTo(SharedStorage.NONE);
        assertThat(read("RVGLogowner", "DiskGroup global shareddg")).isEqualTo(SharedStorage.NONE);
    }
}

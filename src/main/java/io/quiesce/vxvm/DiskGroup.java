package io.quiesce.vxvm;

import java.util.List;

/**
 * One line of {@code vxdg list}: a disk group, whether it is shared, and whether the node can use it.
 *
 * @param shared also true for every disabled group. A shared group shows only as "disabled" on a node whose vxconfigd
 *     has lost the master.
 */
public record DiskGroup(String name, boolean enabled, boolean shared) {

    static List<String> sharedNames(List<DiskGroup> groups) {
        return groups.stream().filter(DiskGroup::shared).map(DiskGroup::name).toList();
    }
}

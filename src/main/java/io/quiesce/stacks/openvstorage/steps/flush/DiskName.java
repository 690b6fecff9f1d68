package io.quiesce.stacks.openvstorage.steps.flush;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of the name under which a plan stores a volume, such as {@code db01.raw of db01}.
 *
 * @param file the volume's key if the plan has no name for it
 * @param guest empty if no guest is known to use the volume
 */
record DiskName(String file, String guest) {

    /** Both parts may contain " of ", but the file of a volume has an extension. */
    private static final Pattern WITH_GUEST = Pattern.compile("(?s)(.*?\\.(?:raw|vmdk|qcow2|img)) of (.+)");

    static DiskName of(String volume, Map<String, String> disks) {
        String name = disks.getOrDefault(volume, volume);
        Matcher parts = WITH_GUEST.matcher(name);
        return parts.matches() ? new DiskName(parts.group(1), parts.group(2)) : new DiskName(name, "");
    }
}

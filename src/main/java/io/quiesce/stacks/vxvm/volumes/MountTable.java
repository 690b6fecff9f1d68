package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code /proc/mounts}. Devices of VxVM volumes are {@code /dev/vx/dsk/GROUP/VOLUME}, with {@code :CHECKPOINT}
 * behind for a storage checkpoint.
 *
 * @param rows all mounts of the host, in their order: a later one may cover an earlier one
 */
public record MountTable(List<MountRow> rows) {

    private static final Pattern ROW = Pattern.compile("(\\S*) (\\S+) (\\S+) (\\S+) \\d+ \\d+");
    private static final Pattern DEVICE = Pattern.compile("/dev/vx/dsk/([^/:]+/[^/:]+)(?::(.+))?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final Pattern LOCK = Pattern.compile("(?:^|,)mntlock(?:=(?:\"([^\"]*)\"|([^,\"]*)))?(?=,|$)");

    private static final Pattern LOCK_OR_SECLABEL =
            Pattern.compile("(?:^|,)(?:seclabel|mntlock(?:=(?:\"[^\"]*\"|[^,\"]*))?)(?=,|$)");

    /**
     * One mount.
     *
     * @param volume {@code group/name}, if the device is a volume of VxVM
     * @param checkpoint empty for the file system itself
     */
    public record MountRow(Optional<String> volume, String point, String checkpoint, String options) {

        public boolean isIn(DiskGroup group) {
            return volume.isPresent() && volume.get().startsWith(group.name() + "/");
        }

        /** Whether a cluster file system is mounted here, by the option {@code cluster}. */
        public boolean isCluster() {
            return List.of(options.split(",")).contains("cluster");
        }

        /** Returns options fit for {@code mount}: without the lock, and without SELinux's marker {@code seclabel}. */
        private String withoutLock() {
            return LOCK_OR_SECLABEL.matcher(options).replaceAll("").replaceFirst("^,", "");
        }

        private static String lockKey(Matcher lock) {
            String quoted = lock.group(1);
            return quoted != null ? quoted : Objects.requireNonNullElse(lock.group(2), "");
        }

        public ClusterMount mount(String primary) {
            Matcher lock = LOCK.matcher(options);
            boolean locked = lock.find();
            String key = locked ? lockKey(lock) : "";
            return new ClusterMount(volume.orElseThrow(), point, checkpoint, locked, key, primary, withoutLock());
        }
    }

    public static MountTable read(List<String> lines) {
        VeritasOutput printed = new VeritasOutput("/proc/mounts", lines);
        List<MountRow> rows = new ArrayList<>();
        for (String line : printed.filledLines()) {
            Matcher row = printed.match(ROW, line, "a device, a mount point, a type, options and two numbers");
            rows.add(row(printed, line, unescaped(row.group(1)), unescaped(row.group(2)), unescaped(row.group(4))));
        }
        if (rows.isEmpty()) {
            throw printed.lacks("at least the root file system");
        }
        return new MountTable(List.copyOf(rows));
    }

    private static MountRow row(VeritasOutput printed, String line, String device, String point, String options) {
        Matcher volume = DEVICE.matcher(device);
        if (volume.matches()) {
            String checkpoint = volume.group(2) == null ? "" : volume.group(2);
            return new MountRow(Optional.of(volume.group(1)), point, checkpoint, options);
        }
        MountRow other = new MountRow(Optional.empty(), point, "", options);
        boolean vxvm = device.startsWith("/dev/vx/") && !device.startsWith("/dev/vx/dmp/");
        if (vxvm || (line.contains(" vxfs ") && other.isCluster())) {
            throw printed.refuse(line, "/dev/vx/dsk/GROUP/VOLUME as the device");
        }
        return other;
    }

    /** The kernel writes blanks, tabs, line ends and backslashes as a backslash and three octal digits. */
    public static String unescaped(String field) {
        return ESCAPE.matcher(field).replaceAll(escape -> {
            int code = Integer.parseInt(escape.group(1), 8);
            return Matcher.quoteReplacement(Character.toString(code));
        });
    }

    /** Returns the mount that contains the path. The longest mount point wins; on a tie, the last mount does. */
    Optional<MountRow> mountOf(String path) {
        return rows.stream()
                .filter(row -> isBelow(path, row.point()))
                .reduce((best, row) -> row.point().length() >= best.point().length() ? row : best);
    }

    /** Whether a path is that directory or lies below it. */
    static boolean isBelow(String path, String directory) {
        return path.equals(directory) || path.startsWith(directory.endsWith("/") ? directory : directory + "/");
    }
}

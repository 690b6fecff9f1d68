package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code /proc/self/mountinfo}. Devices of VxVM volumes are {@code /dev/vx/dsk/GROUP/VOLUME}, with {@code :CHECKPOINT}
 * behind for a storage checkpoint.
 *
 * @param rows all mounts of the host, in their order: a later one may cover an earlier one
 */
public record MountTable(List<MountRow> rows) {

    public static final String FILE = "/proc/self/mountinfo";

    /** The source may be empty, and some file systems do not escape the blanks in their options. */
    private static final Pattern ROW = Pattern.compile(
            "(?<id>\\d+) (?<parent>\\d+) (?<device>\\d+:\\d+) (?<root>\\S+) (?<point>\\S+) (?<flags>r[ow]\\S*)"
                    + "(?: [a-z]\\S*)* - (?<type>\\S+) (?<source>\\S*) (?<options>r[ow](?:,.*)?)");

    private static final Pattern DEVICE = Pattern.compile("/dev/vx/dsk/([^/:]+/[^/:]+)(?::(.+))?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** The kernel appends this to the root of a bind mount whose source has been removed. */
    private static final String DELETED = "//deleted";

    public static MountTable read(List<String> lines) {
        VeritasOutput printed = new VeritasOutput(FILE, lines);
        List<MountRow> rows =
                printed.filledLines().stream().map(line -> row(printed, line)).toList();
        if (rows.isEmpty()) {
            throw printed.lacks("at least the root file system");
        }
        return new MountTable(rows);
    }

    private static MountRow row(VeritasOutput printed, String line) {
        Matcher fields = printed.match(ROW, line, "a mount such as '25 1 8:1 / /data rw - ext4 /dev/sda1 rw'");
        String source = unescaped(fields.group("source"));
        Matcher volume = DEVICE.matcher(source);
        boolean isVolume = volume.matches();
        MountRow row = new MountRow(
                fields.group("id"),
                fields.group("parent"),
                fields.group("device"),
                unescaped(fields.group("root")),
                unescaped(fields.group("point")),
                List.of(fields.group("flags").split(",")),
                isVolume ? Optional.of(volume.group(1)) : Optional.empty(),
                isVolume ? Objects.requireNonNullElse(volume.group(2), "") : "",
                unescaped(fields.group("options")));
        boolean vxvm = source.startsWith("/dev/vx/") && !source.startsWith("/dev/vx/dmp/");
        if (!isVolume && (vxvm || (fields.group("type").equals("vxfs") && row.isCluster()))) {
            throw printed.refuse(line, "/dev/vx/dsk/GROUP/VOLUME as the device");
        }
        return row;
    }

    /**
     * Describes the mount of a volume. A bind mount whose source is unreachable names its own mount point as the
     * source, and has an {@link #obstacle}.
     */
    public ClusterMount mount(MountRow row, String primary) {
        return isBind(row)
                ? row.asBindMount(
                        bindSource(row).orElse(row.point()),
                        origin(row).orElse(row).flags())
                : row.asOrdinaryMount(primary);
    }

    private boolean isBind(MountRow row) {
        return !origin(row).equals(Optional.of(row));
    }

    /** The kernel does not mark bind mounts. The first mount of the whole file system counts as their origin. */
    private Optional<MountRow> origin(MountRow row) {
        return rows.stream()
                .filter(other -> other.hasSameFileSystem(row) && other.root().equals("/"))
                .findFirst();
    }

    private Optional<String> bindSource(MountRow bind) {
        Optional<MountRow> origin = origin(bind);
        MountTable others =
                new MountTable(rows.stream().filter(row -> !row.equals(bind)).toList());
        return origin.filter(any -> !bind.root().endsWith(DELETED))
                .map(whole -> join(whole.point(), bind.root()))
                .filter(source -> others.mountOf(source).equals(origin));
    }

    /** Returns why this mount cannot be unmounted and restored as it is; empty if it can. */
    public Optional<MountObstacle> obstacle(MountRow row) {
        if (rows.stream().anyMatch(other -> covers(other, row))) {
            return Optional.of(MountObstacle.COVERED);
        }
        if (rows.subList(0, rows.indexOf(row)).stream().anyMatch(earlier -> isCopy(row, earlier))) {
            return Optional.of(MountObstacle.PROPAGATED);
        }
        return isBind(row) && bindSource(row).isEmpty()
                ? Optional.of(MountObstacle.SOURCE_UNREACHABLE)
                : Optional.empty();
    }

    /** Whether {@code upper} was mounted on top of {@code lower}, or on a directory that leads to it. */
    private boolean covers(MountRow upper, MountRow lower) {
        return upper.point().equals(lower.point())
                ? upper.parentId().equals(lower.id())
                : upper.parentId().equals(lower.parentId())
                        && isBelow(lower.point(), upper.point())
                        && rows.indexOf(upper) > rows.indexOf(lower);
    }

    /** Whether both are mounted on the same directory, which they reach through different mounts. */
    private boolean isCopy(MountRow row, MountRow original) {
        return row.hasSameFileSystem(original)
                && directoryUnder(row).isPresent()
                && directoryUnder(row).equals(directoryUnder(original));
    }

    /** Identifies the directory that a mount hides, by its device and its path within that file system. */
    private Optional<String> directoryUnder(MountRow row) {
        return parent(row)
                .filter(parent -> isBelow(row.point(), parent.point()))
                .map(parent -> parent.device()
                        + join(
                                parent.root(),
                                row.point().substring(parent.point().length())));
    }

    Optional<MountRow> parent(MountRow row) {
        return rows.stream().filter(other -> other.id().equals(row.parentId())).findFirst();
    }

    private static String join(String directory, String path) {
        return (directory + "/" + path).replaceAll("/+", "/").replaceFirst("(?<=.)/\\z", "");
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
    public static boolean isBelow(String path, String directory) {
        return path.equals(directory) || path.startsWith(directory.endsWith("/") ? directory : directory + "/");
    }
}

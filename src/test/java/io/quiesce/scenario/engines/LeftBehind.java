package io.quiesce.scenario.engines;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The database and lab state that an earlier release left behind. Files that a lab recreates are left out: programs,
 * keys, ports, {@code /proc/net}, and the large, empty volumes.
 */
public final class LeftBehind {

    /** The archive of commit 156406e. */
    public static final String FORMAT_1 = "/previous-release/left-behind.zip";

    /** The archive of commit 5995c45a. */
    public static final String FORMAT_2 = "/previous-release/left-behind-2.zip";

    /** The archive of commit 78f94f8c. */
    public static final String FORMAT_3 = "/previous-release/left-behind-3.zip";

    /** The archive of commit 50d40eef. */
    public static final String FORMAT_4 = "/previous-release/left-behind-4.zip";

    /** Another archive of commit 50d40eef, with open changes and with runs that wait for their time. */
    public static final String FORMAT_4_OPEN = "/previous-release/left-behind-4-open.zip";

    /** The archive of release 1.2.0, commit 7c1019db. */
    public static final String FORMAT_5 = "/previous-release/left-behind-5.zip";

    /** Another archive of release 1.2.0, with open changes and with runs that wait for their time. */
    public static final String FORMAT_5_OPEN = "/previous-release/left-behind-5-open.zip";

    /** The archive of release 1.3.0, commit 2db3f382. */
    public static final String FORMAT_6 = "/previous-release/left-behind-6.zip";

    /** Another archive of release 1.3.0, with open changes and with runs that wait for their time. */
    public static final String FORMAT_6_OPEN = "/previous-release/left-behind-6-open.zip";

    /** A third archive of release 1.3.0, whose Veritas clusters have a group with both a program and a mount. */
    public static final String FORMAT_6_MIXED = "/previous-release/left-behind-6-mixed.zip";

    /** The archive of release 1.4.0, commit bbfcd0522. */
    public static final String FORMAT_7 = "/previous-release/left-behind-7.zip";

    /** Another archive of release 1.4.0, with open changes, runs that wait for their time, and two faulty edits. */
    public static final String FORMAT_7_OPEN = "/previous-release/left-behind-7-open.zip";

    public static final String DATABASE = "db.mv.db";

    private static final Set<String> MADE_ANEW = Set.of("bin", "node.json", ".lock", "vpools", "net");

    private LeftBehind() {}

    /** Archives the directory of a lab and an engine. Both must have stopped. */
    static void keep(Path directory, Path zip) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.setLevel(9);
            add(out, directory, directory.resolve(DATABASE));
            for (Path cluster : clusters(directory)) {
                add(out, directory, cluster);
            }
        }
    }

    /**
     * Restores the archive into a directory in which the current lab was started once and stopped. The state of its
     * hosts is removed first, including files that the archive does not have.
     */
    public static void putInto(Path directory, String archive) throws IOException {
        for (Path cluster : clusters(directory)) {
            remove(cluster);
        }
        try (InputStream resource = LeftBehind.class.getResourceAsStream(archive);
                ZipInputStream in = new ZipInputStream(resource)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    try (OutputStream out = Files.newOutputStream(file)) {
                        in.transferTo(out);
                    }
                }
            }
        }
    }

    private static List<Path> clusters(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory.resolve("lab"))) {
            return all.filter(each -> Files.exists(each.resolve("cluster.json")))
                    .sorted()
                    .toList();
        }
    }

    private static List<Path> children(Path path) {
        try (Stream<Path> all = Files.list(path)) {
            return all.filter(each -> !MADE_ANEW.contains(each.getFileName().toString()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void add(ZipOutputStream out, Path root, Path path) throws IOException {
        String name = root.relativize(path).toString();
        if (Files.isDirectory(path)) {
            out.putNextEntry(new ZipEntry(name + "/"));
            for (Path child : children(path)) {
                add(out, root, child);
            }
        } else if (Files.isRegularFile(path)) {
            out.putNextEntry(new ZipEntry(name));
            Files.copy(path, out);
        }
    }

    private static void remove(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            for (Path child : children(path)) {
                remove(child);
            }
            try (Stream<Path> left = Files.list(path)) {
                if (left.findAny().isPresent()) {
                    return;
                }
            }
        }
        Files.delete(path);
    }
}

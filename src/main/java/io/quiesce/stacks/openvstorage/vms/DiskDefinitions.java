package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.stacks.openvstorage.vms.GuestDisk.Access;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a guest's disks from {@code virsh dumpxml}, which prints one element on each line. Unlike {@code domblklist}, it
 * tells which disks are read-only or shareable. It opens no disk, so a dead vPool cannot hang it.
 */
final class DiskDefinitions {

    /** Keeps only the lines that are read, so that the rest of a definition stays out of the record. */
    static final String FILTER =
            """
            disks() {
              v dumpxml "$1" 2>&1 </dev/null | awk '
                { sub(/^ */, "") }
                /^<disk type=/ { disk = 1 }
                /^<.disk>/ { disk = 0 }
                /^(<.domain>|error: )/ || (disk && /^<(disk|source|backingStore|mirror|readonly|shareable)[^a-zA-Z]/)'
            }
            """;

    private static final Pattern SOURCE = Pattern.compile("<source\\b[^>]*? (?:file|dev|dir|name|volume)='([^']+)'");

    private DiskDefinitions() {}

    /** Returns empty unless the definition was printed to its end. */
    static Optional<List<GuestDisk>> parse(List<String> lines) {
        if (!lines.contains("</domain>")) {
            return Optional.empty();
        }
        return Optional.of(Stream.of(String.join("\n", lines).split("<disk "))
                .skip(1)
                .flatMap(element -> parseDisk(element).stream())
                .toList());
    }

    /** Returns empty for an empty drive. */
    private static Optional<GuestDisk> parseDisk(String element) {
        // backing files and the target of a block copy have sources of their own
        Matcher source = SOURCE.matcher(element.split("<(backingStore|mirror)", 2)[0]);
        return source.find()
                ? Optional.of(new GuestDisk(unescape(source.group(1)), access(element)))
                : Optional.empty();
    }

    private static Access access(String element) {
        if (element.contains("<readonly/>") || element.contains("device='cdrom'")) {
            return Access.READ_ONLY;
        }
        return element.contains("<shareable/>") ? Access.SHAREABLE : Access.EXCLUSIVE;
    }

    private static String unescape(String text) {
        return text.replace("&apos;", "'")
                .replace("&quot;", "\"")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }
}

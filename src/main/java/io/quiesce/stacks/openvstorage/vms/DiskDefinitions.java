package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.stacks.openvstorage.vms.GuestDisk.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a guest's disks from {@code virsh dumpxml}, which prints one element on each line. Unlike {@code domblklist}, it
 * tells which disks are read-only or shareable. It opens no disk, so a dead vPool cannot hang it.
 */
final class DiskDefinitions {
    /**
     * Keeps only the elements and attributes that are read, since a source may carry a password. A drive on QEMU's own
     * command line is printed like a disk. For its forms, see block/openvstorage.c of openvstorage/qemu.
     */
    static final String FILTER = """
            disks() {
              v dumpxml "$1" 2>&1 </dev/null | awk -F "'" -v q="'" '
                function option(name) {
                  return match("," $2, ",(file.)?" name "=[^,]*") ? substr("," $2, RSTART, RLENGTH) : ""
                }
                function attribute(name, value) { sub(/^,[a-z.]*=/, "", value); return " " name "=" q value q }
                { sub(/^ */, "") }
                /^<disk type=/ { disk = 1 }
                /^<.disk>/ { disk = 0 }
                /^(<.domain>|error: )/
                /openstack.org.xmlns.libvirt.nova/ { print "<nova:instance>" }
                disk && /^<(disk|source|host|backingStore|mirror|readonly|shareable)[^a-zA-Z]/ {
                  match($0, /^<[a-zA-Z]*/); kept = substr($0, 1, RLENGTH)
                  for (i = 1; i < NF; i += 2)
                    if (match($i, / (device|protocol|file|dev|dir|name|port|pool|volume)=$/))
                      kept = kept substr($i, RSTART) q $(i + 1) q
                  print kept ">"
                }
                /^<qemu:arg / && (option("file") ~ /^,file=(\\/|openvstorage[:+])/ || option("driver") ~ /=openvstorage$/) {
                  file = option("file"); volume = option("volume"); host = option("host"); port = option("port")
                  if (sub(/^,file=openvstorage[+a-z]*:\\/*/, "", file)) {
                    if (match(file, /^[^:\\/]*(:[0-9]*)?\\//) && $2 !~ /file=openvstorage:/) {
                      split(substr(file, 1, RLENGTH - 1), server, ":"); host = server[1]; port = server[2]
                      file = substr(file, RLENGTH + 1)
                    }
                    sub(/:.*/, "", file); volume = file
                  }
                  print "<disk" attribute("device", option("media")) ">"
                  print "<source" (volume == "" ? attribute("file", file) : attribute("name", volume)) ">"
                  if (host != "") print "<host" attribute("name", host) attribute("port", port) ">"
                  if (option("readonly") ~ /=on$/) print "<readonly>"
                }'
            }
            """;

    private static final Pattern ATTRIBUTE = Pattern.compile(" ([a-z]+)='([^']*)'");

    private DiskDefinitions() {}

    static boolean isOfOpenStack(List<String> lines) {
        return lines.contains("<nova:instance>");
    }

    /** Returns empty unless the definition was printed to its end. */
    static Optional<List<GuestDisk>> parse(List<String> lines, DiskLocations locations) {
        if (!lines.contains("</domain>")) {
            return Optional.empty();
        }
        return Optional.of(Stream.of(String.join("\n", lines).split("<disk "))
                .skip(1)
                .flatMap(element -> parseDisk(element, locations).stream())
                .toList());
    }

    /** Returns the disk and its backing files; nothing for an empty drive. */
    private static List<GuestDisk> parseDisk(String element, DiskLocations locations) {
        Access access = access(element);
        List<GuestDisk> chain = new ArrayList<>();
        // the target of a block copy has sources of its own
        for (String layer : element.split("<mirror", 2)[0].split("<backingStore")) {
            boolean isBase = !chain.isEmpty() && access != Access.READ_ONLY;
            locations
                    .locate(attributes(layer, "source"), attributes(layer, "host"), isBase ? Access.BACKING : access)
                    .ifPresent(chain::add);
        }
        return chain;
    }

    private static Access access(String element) {
        if (element.contains("<readonly") || element.contains("device='cdrom'")) {
            return Access.READ_ONLY;
        }
        return element.contains("<shareable") ? Access.SHAREABLE : Access.EXCLUSIVE;
    }

    /** Returns the attributes of the first element of this name. */
    private static Map<String, String> attributes(String lines, String element) {
        return lines.lines()
                .filter(line -> line.startsWith("<" + element + " "))
                .findFirst()
                .map(DiskDefinitions::attributes)
                .orElse(Map.of());
    }

    static Map<String, String> attributes(String line) {
        return ATTRIBUTE
                .matcher(line)
                .results()
                .collect(Collectors.toMap(
                        found -> found.group(1), found -> unescape(found.group(2)), (first, any) -> first));
    }

    private static String unescape(String text) {
        return text.replace("&apos;", "'")
                .replace("&quot;", "\"")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }
}

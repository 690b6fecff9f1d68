package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.Sections;
import io.quiesce.stacks.openvstorage.vms.GuestDisk.Access;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells where the sources of one node's guests really lie. A source that cannot be resolved stands for itself.
 *
 * @param pools the folder of each storage pool that has one
 * @param links the real path behind each path that has a symbolic link
 * @param exports the address and export of each NFS mount point
 * @param portals the mount point of the vPool that listens at each {@code address:port}
 */
record DiskLocations(
        Map<String, String> pools,
        Map<String, String> links,
        Map<String, Export> exports,
        Map<String, String> portals) {
    /**
     * Needs the sections of the guests in {@code guests}. A process that waits for a hung FUSE mount cannot be killed. So
     * no path on such a mount is resolved, and {@code links} does not wait for the process that resolves the others.
     */
    static final String PROBES = """
            pools() {
              printf '%s\\n' "$guests" | awk -F "'" '/^.<source pool=/ && !seen[$2]++ { print $2 }' |
                while IFS= read -r pool; do
                  v pool-dumpxml "$pool" 2>/dev/null </dev/null | awk -F '[<>]' -v q="'" '
                    /^<pool type=.(dir|fs|netfs|logical)/ { files = 1 }
                    $2 == "name" && name == "" { name = $3 }
                    files && $2 == "path" { print "<pool name=" q name q " path=" q $3 q ">" }'
                done
            }
            paths() {
              printf '%s\\n' "$known" "$guests" | awk -F "'" -v q="'" '
                /^fuse/ { split($0, word, " "); fuse[word[2] "/"] }
                /^<pool / { folder[$2] = $4 }
                { path = /^.<source file=/ ? $2 : /^.<source pool=/ && $2 in folder ? folder[$2] "/" $4 : "" }
                { for (mount in fuse) if (index(path, mount) == 1) path = "" }
                path != "" && !seen[path]++ {
                  gsub(/&apos;/, q, path); gsub(/&quot;/, "\\"", path); gsub(/&lt;/, "<", path); gsub(/&gt;/, ">", path)
                  gsub(/&amp;/, "\\\\&", path); print path
                }'
            }
            links() {
              ( paths | while IFS= read -r path; do
                  real=$(readlink -m -- "$path") && [ "$real" != "$path" ] && printf '%s\\t%s\\n' "$path" "$real"
                done & ) 2>/dev/null </dev/null | timeout -s KILL 10 cat
            }
            portals() {
              ss -ltnp | awk '/"volumedriver_fs/ && match($0, /pid=[0-9]*/) { print $4, substr($0, RSTART + 4, RLENGTH - 4) }' |
                while read -r address pid; do
                  ps -o args= -p "$pid" |
                    awk -v at="$address" '{ for (i = 1; i < NF; i++) if ($i == "--mountpoint") print at "\\t" $(i + 1) }'
                done
            }
            section mounts awk '$3 ~ /^(nfs4?|fuse.*)$/ {
              print $3, $2, $1, match($4, /,addr=[^,]*/) ? substr($4, RSTART + 6, RLENGTH - 6) : "" }' /proc/mounts
            known=$out
            case $guests in *'<source pool='*) section pools pools; known=$(printf '%s\\n' "$known" "$out") ;; esac
            section links links
            case $guests in *'<host name='*) section portals portals ;; esac
            """;

    private static final String EDGE = "openvstorage";
    private static final Pattern NFS_MOUNT = Pattern.compile("nfs4? (\\S+) (\\S+?):(/\\S*) ?(\\S*)");

    record Export(String server, String path) {}

    static DiskLocations parse(Sections sections) {
        Map<String, String> pools = new HashMap<>();
        lines(sections, "pools")
                .map(DiskDefinitions::attributes)
                .forEach(pool -> pools.put(pool.get("name"), pool.get("path")));
        Map<String, Export> exports = new HashMap<>();
        lines(sections, "mounts")
                .map(NFS_MOUNT::matcher)
                .filter(Matcher::matches)
                .forEach(mount -> exports.put(
                        folder(mount.group(1)),
                        new Export(mount.group(mount.group(4).isEmpty() ? 2 : 4), folder(mount.group(3)))));
        return new DiskLocations(pools, pairs(sections, "links"), exports, pairs(sections, "portals"));
    }

    /** The kernel writes a space in a mount's path in octal. */
    private static String folder(String path) {
        return path.replace("\\040", " ").replaceFirst("/?$", "/");
    }

    private static Stream<String> lines(Sections sections, String name) {
        return sections.find(name).stream().flatMap(section -> section.lines().stream());
    }

    private static Map<String, String> pairs(Sections sections, String name) {
        return lines(sections, name)
                .map(line -> line.split("\t", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, any) -> first));
    }

    /** Takes the attributes of libvirt's elements of these names. Returns empty if there is no source. */
    Optional<GuestDisk> locate(Map<String, String> source, Map<String, String> host, Access access) {
        String pool = source.get("pool");
        if (pool != null) {
            String volume = "/" + source.getOrDefault("volume", "");
            String folder = pools.get(pool);
            return Optional.of(
                    folder == null
                            ? new GuestDisk(pool + volume, access, GuestDisk.POOL)
                            : file(folder + volume, access));
        }
        String name = source.get("name");
        if (name == null) {
            return Stream.of("file", "dev", "dir")
                    .filter(source::containsKey)
                    .findFirst()
                    .map(source::get)
                    .map(path -> file(path, access));
        }
        String protocol = source.getOrDefault("protocol", EDGE);
        if (!protocol.equals(EDGE)) {
            return Optional.of(new GuestDisk(name, access, protocol));
        }
        String mount = portals.get(host.get("name") + ":" + host.get("port"));
        return Optional.of(new GuestDisk(mount == null ? name : GuestDisk.edgePath(mount, name), access, ""));
    }

    private GuestDisk file(String path, Access access) {
        String real = links.getOrDefault(path, path);
        return exports.entrySet().stream()
                .filter(mount -> real.startsWith(mount.getKey()))
                .max(Comparator.comparing(mount -> mount.getKey().length()))
                .map(mount -> new GuestDisk(
                        mount.getValue().path() + real.substring(mount.getKey().length()),
                        access,
                        mount.getValue().server()))
                .orElseGet(() -> new GuestDisk(real, access, ""));
    }
}

package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads the {@link Layout} of a disk group from {@code vxprint -g DG -ht}. That listing has each subdisk below its plex.
 * {@link io.quiesce.stacks.vxvm.RecordTable} checks the form of the other records.
 */
public final class PlexRecords {

    private static final Set<String> KERNEL_STATES = Set.of("ENABLED", "DETACHED", "DISABLED");

    /** The states of plexes that hold a log or a future snapshot, and do not serve as mirrors. */
    private static final Pattern NO_MIRROR = Pattern.compile("LOG|BADLOG|DCOSNP|SNAP[A-Z]+");

    /**
     * The states of a disk that the node reaches by itself. Any other word, such as REMOTE, LFAILED or NODEVICE, means
     * that the disk is gone or may go with another node.
     */
    private static final Set<String> LOCAL = Set.of("-", "NOHOTUSE", "SPARE", "RESERVED", "FAILING", "VOLATILE");

    private final String group;
    private final VeritasOutput printed;
    private final List<List<String>> rows = new ArrayList<>();
    private final Map<String, List<Plex>> plexes = new TreeMap<>();

    private PlexRecords(String group, List<String> lines) {
        this.group = group;
        this.printed = new VeritasOutput("vxprint -g " + group + " -ht", lines);
        printed.filledLines().forEach(line -> rows.add(List.of(line.strip().split("\\s+"))));
    }

    /** @throws io.quiesce.core.command.UnreadableOutputException if the record of a disk, volume, plex or subdisk has an unknown form */
    public static Layout read(String group, List<String> lines) {
        return new PlexRecords(group, lines).layout();
    }

    private Layout layout() {
        for (List<String> volume : records("v", 6, "'v NAME RVG KSTATE STATE LENGTH …'")) {
            if (volume.get(3).equals("ENABLED")) {
                plexes.put(key(volume.get(1)), new ArrayList<>());
            }
        }
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).get(0).equals("pl") && isMirror(rows.get(i))) {
                List<String> row = rows.get(i);
                List<Plex> ofVolume = plexes.get(key(row.get(2)));
                if (ofVolume != null) {
                    ofVolume.add(new Plex(key(row.get(1)), row.get(3), row.get(4), row.get(8), disksBelow(i)));
                }
            }
        }
        return new Layout(plexes, disks(true));
    }

    private boolean isMirror(List<String> plex) {
        if (plex.size() < 9 || !KERNEL_STATES.contains(plex.get(3))) {
            throw printed.refuse(String.join(" ", plex), "'pl NAME VOLUME KSTATE STATE LENGTH LAYOUT NCOL/WID MODE'");
        }
        return !plex.get(5).equals("LOGONLY") && !NO_MIRROR.matcher(plex.get(4)).matches();
    }

    /**
     * Returns the disks of the plex in this row. A subvolume or a cache adds none, because it is judged as a volume of
     * its own. If the listing does not tell where a part lies, it may lie on any disk.
     */
    private Set<String> disksBelow(int plexRow) {
        List<List<String>> parts = rows.subList(plexRow + 1, rows.size()).stream()
                .takeWhile(row -> Set.of("sd", "sv", "sc").contains(row.get(0)))
                .toList();
        Set<String> disks = new HashSet<>(parts.isEmpty() ? disks(false) : Set.of());
        for (List<String> part : parts) {
            if (part.size() < 9) {
                throw printed.refuse(String.join(" ", part), "'sd NAME PLEX DISK DISKOFFS LENGTH OFF DEVICE MODE'");
            }
            if (part.get(0).equals("sd")) {
                disks.add(key(part.get(3)));
            } else if (part.get(0).equals("sv") && !plexes.containsKey(key(part.get(3)))) {
                disks.addAll(disks(false));
            }
        }
        return disks;
    }

    private Set<String> disks(boolean onlyLocal) {
        Set<String> disks = new HashSet<>();
        for (List<String> disk : records("dm", 7, "'dm NAME DEVICE TYPE PRIVLEN PUBLEN STATE'")) {
            String[] states = String.join(",", disk.subList(6, disk.size())).split(",+");
            if (!onlyLocal || (!disk.get(2).equals("-") && LOCAL.containsAll(List.of(states)))) {
                disks.add(key(disk.get(1)));
            }
        }
        return disks;
    }

    private List<List<String>> records(String type, int columns, String expected) {
        List<List<String>> found =
                rows.stream().filter(row -> row.get(0).equals(type)).toList();
        for (List<String> row : found) {
            if (row.size() < columns) {
                throw printed.refuse(String.join(" ", row), expected);
            }
        }
        return found;
    }

    private String key(String name) {
        return group + "/" + name;
    }
}

package io.quiesce.stacks.vxvm;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of {@code vxprint -g DG -ht}: one line for each record, with a header for each kind. The Veritas Volume
 * Manager 4.1 Administrator's Guide has samples.
 *
 * @param named whether the disk group's own record is present; only then does an empty list mean "no volumes"
 * @param volumes the names in the {@code v} records
 * @param logged the volumes that have a {@code dc} record
 * @param sets the volumes of each volume set ({@code vt} record); a file system on a set is mounted by the set's name
 */
public record RecordTable(boolean named, Set<String> volumes, Set<String> logged, Map<String, Set<String>> sets) {

    private static final Pattern OWN_LINE =
            Pattern.compile("Disk group:|\\sNAME\\b|ABLED|DETACHED|^\\s*[a-z][a-z0-9]?\\s");
    private static final Pattern HEADER = Pattern.compile("[A-Z][A-Z0-9]?\\s+NAME\\b.*");
    private static final Pattern RECORD = Pattern.compile("([a-z][a-z0-9]?)\\s+(\\S+)(?:\\s+(\\S.*))?");
    private static final Set<String> KERNEL_STATES = Set.of("ENABLED", "DETACHED", "DISABLED");

    public static RecordTable read(String group, List<String> lines) {
        Reader reader = new Reader(group, VeritasOutput.afterBanner("vxprint -g " + group + " -ht", lines, OWN_LINE));
        reader.printed.filledLines().forEach(line -> reader.take(line.strip()));
        return reader.table();
    }

    public boolean saysNoVolumes() {
        return named && volumes.isEmpty();
    }

    private static final class Reader {

        private final String group;
        private final VeritasOutput printed;
        private final Set<String> logged = new TreeSet<>();

        /** Maps each volume to its owner, if any: a volume set, a replicated group or a cache. */
        private final Map<String, String> owners = new TreeMap<>();

        private final Map<String, Integer> sizesOfSets = new TreeMap<>();
        private boolean named;

        Reader(String group, VeritasOutput printed) {
            this.group = group;
            this.printed = printed;
        }

        void take(String line) {
            Matcher record = RECORD.matcher(line);
            if (!record.matches()) {
                if (!HEADER.matcher(line).matches() && !line.equals("Disk group: " + group)) {
                    throw printed.refuse(line, "a header such as 'V NAME …' or a record such as 'v vol01 …'");
                }
                return;
            }
            String name = record.group(2);
            List<String> rest = List.of((record.group(3) == null ? "" : record.group(3)).split("\\s+"));
            switch (record.group(1)) {
                case "dg" -> named |= name.equals(group);
                case "v" -> takeVolume(line, name, rest);
                case "vt" -> takeSet(line, name, rest);
                case "dc" -> takeLog(line, rest);
                default -> {
                    // PlexRecords reads the plexes and disks
                }
            }
        }

        private void takeVolume(String line, String name, List<String> rest) {
            if (rest.size() < 4 || !KERNEL_STATES.contains(rest.get(1)) || owners.put(name, rest.get(0)) != null) {
                throw printed.refuse(line, "'v NAME RVG KSTATE STATE LENGTH …', each volume once");
            }
        }

        private void takeSet(String line, String name, List<String> rest) {
            if (rest.size() < 4
                    || !rest.get(3).matches("\\d{1,6}")
                    || sizesOfSets.put(name, Integer.valueOf(rest.get(3))) != null) {
                throw printed.refuse(line, "'vt NAME RVG KSTATE STATE NVOLUME', each volume set once");
            }
        }

        private void takeLog(String line, List<String> rest) {
            if (rest.size() < 2) {
                throw printed.refuse(line, "'dc NAME PARENTVOL LOGVOL'");
            }
            logged.add(rest.get(0));
        }

        RecordTable table() {
            Map<String, Set<String>> sets = new TreeMap<>();
            sizesOfSets.forEach((set, size) -> {
                Set<String> volumes = new TreeSet<>(owners.keySet());
                volumes.removeIf(volume -> !set.equals(owners.get(volume)));
                if (volumes.size() != size) {
                    throw printed.lacks("the %d volumes of the volume set %s".formatted(size, set));
                }
                sets.put(set, volumes);
            });
            return new RecordTable(named, Set.copyOf(owners.keySet()), Set.copyOf(logged), Map.copyOf(sets));
        }
    }
}

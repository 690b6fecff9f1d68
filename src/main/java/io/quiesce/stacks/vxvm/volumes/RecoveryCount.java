package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code vxstat -g DG -f b}: the blocks read and written back for recovery, per volume since the counters were
 * reset. vxstat(1M) names three fields: operations, blocks and average time. The usual layout has each field twice, for
 * reads and writes. The parser accepts both layouts, and the short one also without the time. Neither layout is
 * confirmed for {@code -f b}.
 */
public final class RecoveryCount {

    private static final Pattern OWN_LINE = Pattern.compile("TYP|^\\s*vol\\s");
    private static final Pattern HEADER = Pattern.compile("\\s*TYP\\s+NAME(?:\\s+[A-Z()a-z]+)+\\s*");

    private static final Pattern SHORT =
            Pattern.compile("\\s*vol\\s+([A-Za-z0-9_.-]+)\\s+\\d+\\s+(\\d{1,18})(?:\\s+\\d+\\.\\d+)?\\s*");
    private static final Pattern LONG = Pattern.compile("\\s*vol\\s+([A-Za-z0-9_.-]+)\\s+\\d+\\s+\\d+\\s+(\\d{1,18})"
            + "\\s+(\\d{1,18})\\s+\\d+\\.\\d+\\s+\\d+\\.\\d+\\s*");

    private RecoveryCount() {}

    /** Blocks by {@code group/volume}. */
    public static Map<String, Long> read(String group, List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner("vxstat -g " + group + " -f b", lines, OWN_LINE);
        Map<String, Long> blocks = new TreeMap<>();
        for (String line : printed.linesBelow(HEADER, "'TYP NAME …' and a row for each volume")) {
            Matcher row = LONG.matcher(line);
            long written = 0;
            if (row.matches()) {
                written = Long.parseLong(row.group(3));
            } else {
                row = printed.match(
                        SHORT, line, "'vol NAME operations blocks', with or without a time, or each of them twice");
            }
            if (blocks.put(group + "/" + row.group(1), Long.parseLong(row.group(2)) + written) != null) {
                throw printed.refuse(line, "each volume once");
            }
        }
        return blocks;
    }
}

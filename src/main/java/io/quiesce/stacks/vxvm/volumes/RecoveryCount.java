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

    private static final Pattern HEADER = Pattern.compile("\\s*TYP\\s+NAME(?:\\s+[A-Z()a-z]+)+\\s*");
    private static final Pattern TITLE = Pattern.compile("[A-Za-z ()/-]+");
    private static final Pattern SHORT =
            Pattern.compile("\\s*vol\\s+([A-Za-z0-9_.-]+)\\s+\\d+\\s+(\\d{1,18})(?:\\s+\\d+\\.\\d+)?\\s*");
    private static final Pattern LONG = Pattern.compile("\\s*vol\\s+([A-Za-z0-9_.-]+)\\s+\\d+\\s+\\d+\\s+(\\d{1,18})"
            + "\\s+(\\d{1,18})\\s+\\d+\\.\\d+\\s+\\d+\\.\\d+\\s*");

    private RecoveryCount() {}

    /** Blocks by {@code group/volume}. */
    public static Map<String, Long> read(String group, List<String> lines) {
        VeritasOutput printed = VeritasOutput.ascii("vxstat -g " + group + " -f b", lines);
        Map<String, Long> blocks = new TreeMap<>();
        for (String line : linesBelowHeader(printed)) {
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

    /** Only titles may stand above the header. */
    private static List<String> linesBelowHeader(VeritasOutput printed) {
        List<String> filled = printed.filledLines();
        for (int i = 0; i < filled.size(); i++) {
            if (HEADER.matcher(filled.get(i)).matches()) {
                return filled.subList(i + 1, filled.size());
            }
            printed.match(TITLE, filled.get(i), "'TYP NAME …'");
        }
        throw printed.lacks("'TYP NAME …' and a row for each volume");
    }
}

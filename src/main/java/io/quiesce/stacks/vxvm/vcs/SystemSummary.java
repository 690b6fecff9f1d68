package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the state of each system from {@code hastatus -sum}, and accepts any state as printed. Each row begins with a
 * letter that names its table, {@code A} for systems. The later tables are ignored. A cluster without service groups
 * prints no group table.
 */
public final class SystemSummary {

    private static final Pattern SYSTEM = Pattern.compile("A\\s+([A-Za-z0-9][A-Za-z0-9._-]*)\\s+([A-Z_]+)\\s+[01]\\s*");
    private static final Pattern GROUP = Pattern.compile("B\\s+\\S+\\s+\\S+\\s+[YN]\\s+[YN]\\s+\\S.*");
    private static final Pattern OTHER = Pattern.compile("[C-Z]\\s+\\S.*");
    private static final String GROUPS = "-- GROUP STATE";

    private SystemSummary() {}

    /** The state by the system's name. */
    public static Map<String, String> read(List<String> lines) {
        VeritasOutput printed = VeritasOutput.ascii("hastatus -sum", lines);
        Map<String, String> systems = new TreeMap<>();
        boolean titled = false;
        for (String line : printed.filledLines()) {
            Matcher system = SYSTEM.matcher(line);
            titled |= line.strip().equals("-- SYSTEM STATE");
            if (system.matches()) {
                if (systems.put(system.group(1), system.group(2)) != null) {
                    throw printed.refuse(line, "each system once");
                }
            } else if (!line.startsWith("--")
                    && !GROUP.matcher(line).matches()
                    && !OTHER.matcher(line).matches()) {
                throw printed.refuse(line, "'-- …', or a row such as 'A serverA RUNNING 0'");
            }
        }
        if (!titled || systems.isEmpty()) {
            throw printed.lacks("the table SYSTEM STATE");
        }
        return systems;
    }

    /** Whether the cluster has service groups. */
    public static boolean hasGroups(List<String> lines) {
        return lines.stream().anyMatch(line -> line.strip().equals(GROUPS));
    }
}

package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table of systems in {@code hastatus -sum}. The later tables are ignored, because other probes have their facts.
 *
 * @param states the state of each system, as printed
 * @param frozen the systems on which VCS brings no group online
 * @param hasGroups whether a table of service groups follows; a cluster without any prints none
 */
public record SystemSummary(Map<String, String> states, Set<String> frozen, boolean hasGroups) {

    private static final Pattern OWN_LINE = Pattern.compile("SYSTEM STATE|^A\\s+\\S+\\s+[A-Z_]+\\s");
    private static final Pattern TITLE = Pattern.compile("-- [A-Z ]+");
    private static final Pattern SYSTEM =
            Pattern.compile("A\\s+([A-Za-z0-9][A-Za-z0-9._-]*)\\s+([A-Z_]+)\\s+([01])(?:\\s.*)?");

    public static SystemSummary read(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner("hastatus -sum", lines, OWN_LINE);
        Map<String, String> states = new TreeMap<>();
        Set<String> frozen = new TreeSet<>();
        boolean isInTable = true;
        for (String line : printed.linesBelow("-- SYSTEM STATE")) {
            isInTable &= !TITLE.matcher(line).matches();
            if (line.startsWith("A ") || (isInTable && !line.startsWith("--"))) {
                Matcher system = printed.match(SYSTEM, line, "a row such as 'A serverA RUNNING 0'");
                if (states.put(system.group(1), system.group(2)) != null) {
                    throw printed.refuse(line, "each system once");
                }
                if (system.group(3).equals("1")) {
                    frozen.add(system.group(1));
                }
            }
        }
        if (states.isEmpty()) {
            throw printed.lacks("a row for each system");
        }
        return new SystemSummary(
                states, frozen, lines.stream().anyMatch(line -> line.strip().equals("-- GROUP STATE")));
    }
}

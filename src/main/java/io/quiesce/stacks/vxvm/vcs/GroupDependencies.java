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
 * Reads {@code hagrp -dep}: which group needs which. The layout and the "no dependencies" message are taken from other
 * programs that parse this output in production.
 */
public final class GroupDependencies {

    private static final Pattern OWN_LINE = Pattern.compile("Parent|V-16-1-50035|\\s(?:online|offline)\\s");
    private static final String NONE = "V-16-1-50035 No Group dependencies are configured";
    private static final Pattern HEADER = Pattern.compile("#?Parent\\s+Child\\s+Relationship(?:\\s.*)?");
    private static final Pattern ROW =
            Pattern.compile("(\\S+)\\s+(\\S+)\\s+(online|offline)\\s+(?:local|global|remote|site)(?:\\s.*)?");

    private GroupDependencies() {}

    /** Maps each group to its children, the groups that must be online first. */
    public static Map<String, Set<String>> read(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner("hagrp -dep", lines, OWN_LINE);
        List<String> filled = printed.filledLines();
        if (filled.size() == 1 && filled.get(0).strip().endsWith(NONE)) {
            return Map.of();
        }
        Map<String, Set<String>> children = new TreeMap<>();
        for (String line : printed.linesBelow(HEADER, "'#Parent Child Relationship', or '" + NONE + "'")) {
            Matcher row = printed.match(ROW, line, "a parent, a child and a relationship such as 'online local firm'");
            if (row.group(3).equals("online")) {
                children.computeIfAbsent(row.group(1), parent -> new TreeSet<>())
                        .add(row.group(2));
            }
        }
        return children;
    }
}

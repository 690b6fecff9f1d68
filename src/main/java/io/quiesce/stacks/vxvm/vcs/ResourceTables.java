package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the two tables of three columns that say how resources depend on each other, and which of them VCS stops. */
public final class ResourceTables {

    public static final String LINKS = "hares -dep";
    public static final String TYPES = "hatype -display -attribute Operations";

    private static final String NO_LINKS = "V-16-1-50034 No Resource dependencies are configured";
    private static final Pattern OF_LINKS = Pattern.compile("Parent|V-16-1-50034");
    private static final Pattern LINKS_HEADER = Pattern.compile("#?Group\\s+Parent\\s+Child(?:\\s.*)?");
    /** The children of an "at least" dependency may share a row, followed by their minimum. */
    private static final Pattern LINK =
            Pattern.compile("\\S+\\s+(\\S+)\\s+([\\w.-]+(?:,\\s*[\\w.-]+)*)(?:\\s*|\\s+min\\b.*)");

    private static final Pattern OF_TYPES = Pattern.compile("\\s(?:Attribute|Operations)\\s");
    private static final Pattern TYPES_HEADER = Pattern.compile("#?Type\\s+Attribute\\s+Value\\s*");
    private static final Pattern TYPE = Pattern.compile("(\\S+)\\s+Operations\\s+(OnOff|OnOnly|None)\\s*");

    private ResourceTables() {}

    /** Maps each parent resource to its children. */
    public static Map<String, Set<String>> children(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner(LINKS, lines, OF_LINKS);
        List<String> filled = printed.filledLines();
        if (filled.size() == 1 && filled.get(0).strip().endsWith(NO_LINKS)) {
            return Map.of();
        }
        Map<String, Set<String>> children = new TreeMap<>();
        for (String line : printed.linesBelow(LINKS_HEADER, "'#Group Parent Child', or '" + NO_LINKS + "'")) {
            Matcher row = printed.match(LINK, line, "a group, a parent and a child");
            children.computeIfAbsent(row.group(1), parent -> new TreeSet<>())
                    .addAll(List.of(row.group(2).split(",\\s*")));
        }
        return children;
    }

    /** Says of each type whether VCS stops its resources. */
    public static Map<String, Boolean> stoppableTypes(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner(TYPES, lines, OF_TYPES);
        Map<String, Boolean> stoppable = new TreeMap<>();
        for (String line : printed.linesBelow(TYPES_HEADER, "'#Type Attribute Value'")) {
            Matcher row = printed.match(TYPE, line, "a type, 'Operations', and OnOff, OnOnly or None");
            stoppable.put(row.group(1), row.group(2).equals("OnOff"));
        }
        return stoppable;
    }
}

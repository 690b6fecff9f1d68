package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of {@code vxdg list}. State words vary between versions, and unknown ones are ignored for a shared group.
 * An enabled group that is not marked as shared must have no unknown word: that could be a truncated "shared".
 *
 * @param shared whether the group is marked as shared. A disabled group may have lost that mark, so only the other
 *     nodes can tell: see {@link #isInDoubt}
 */
public record DiskGroup(String name, boolean enabled, boolean shared) {

    private static final Pattern OWN_LINE = Pattern.compile("NAME|abled|shared|\\d{6}\\.\\d+\\.");
    private static final Pattern HEADER = Pattern.compile("\\s*NAME\\s+STATE\\s+ID(?:\\s.*)?");
    private static final Pattern ROW = Pattern.compile(
            "\\s*([A-Za-z0-9_.-]+)\\s+(enabled|disabled)((?:,[a-z][a-z_-]*)*)\\s+(\\d+\\.\\d+\\.\\S+)(?:\\s.*)?");

    public static List<DiskGroup> readAll(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner("vxdg list", lines, OWN_LINE);
        List<DiskGroup> groups = new ArrayList<>();
        Set<String> names = new HashSet<>();
        List<String> filled = printed.filledLines();
        for (String line : filled) {
            if (HEADER.matcher(line).matches() && line.equals(filled.get(0))) {
                continue;
            }
            Matcher row = printed.match(ROW, line, "a name, a state such as 'enabled,shared,cds' and an id");
            if (!names.add(row.group(1))) {
                throw printed.refuse(line, "each disk group once");
            }
            boolean enabled = row.group(2).equals("enabled");
            boolean shared = List.of(row.group(3).split(",")).contains("shared");
            if (enabled && !shared && !row.group(3).matches("(?:,cds)?")) {
                throw printed.refuse(line, "a state that tells whether the group is shared");
            }
            groups.add(new DiskGroup(row.group(1), enabled, shared));
        }
        return groups;
    }

    /** Returns the enabled shared groups in list order. The shell loop in {@code Probes} visits the same groups. */
    public static List<String> readableNames(List<DiskGroup> groups) {
        return sharedNames(groups.stream().filter(DiskGroup::enabled).toList());
    }

    public static List<String> sharedNames(List<DiskGroup> groups) {
        return groups.stream().filter(DiskGroup::shared).map(DiskGroup::name).toList();
    }

    public static List<String> disabledSharedNames(List<DiskGroup> groups) {
        return sharedNames(groups.stream().filter(group -> !group.enabled()).toList());
    }

    /** Whether this line alone does not tell if the group is shared. */
    public boolean isInDoubt() {
        return !enabled && !shared;
    }

    /** Takes each group in doubt for a shared one, unless it is known to be private. */
    public static List<DiskGroup> resolved(List<DiskGroup> groups, Predicate<String> isPrivate) {
        return groups.stream()
                .map(group -> group.isInDoubt() && !isPrivate.test(group.name)
                        ? new DiskGroup(group.name, false, true)
                        : group)
                .toList();
    }
}

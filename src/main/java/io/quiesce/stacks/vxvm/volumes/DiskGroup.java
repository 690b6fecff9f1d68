package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of {@code vxdg list}. State words vary between versions, and unknown ones are ignored for a shared group.
 * An enabled group that is not marked as shared must have no unknown word: that could be a truncated "shared".
 *
 * @param shared also true for every disabled group. A shared group shows only as "disabled" on a node whose vxconfigd
 *     has lost the master.
 */
public record DiskGroup(String name, boolean enabled, boolean shared) {

    private static final Pattern HEADER = Pattern.compile("\\s*NAME\\s+STATE\\s+ID\\s*");
    private static final Pattern ROW = Pattern.compile(
            "\\s*([A-Za-z0-9_.-]+)\\s+(enabled|disabled)((?:,[a-z][a-z_-]*)*)\\s+(\\d+\\.\\d+\\.\\S+)\\s*");

    public static List<DiskGroup> readAll(List<String> lines) {
        VeritasOutput printed = VeritasOutput.ascii("vxdg list", lines);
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
            groups.add(new DiskGroup(row.group(1), enabled, shared || !enabled));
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
}

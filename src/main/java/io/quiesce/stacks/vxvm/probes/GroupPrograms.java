package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.AttributeTable.AttributeRow;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads which programs VCS stops with each service group. The agents Application and Process name theirs in
 * {@code MonitorProcesses} and {@code PathName} (Bundled Agents Reference Guide). A database of Oracle opens its files
 * as {@code oracle} and {@code ora_…}.
 */
@Sends(value = "hares -display", source = "Veritas InfoScale 7, hares(1M)")
public final class GroupPrograms {

    private static final String PROGRAM = "hares -display -attribute Group Type MonitorProcesses PathName -localclus";
    private static final String WHAT = "the programs of the service groups";

    private GroupPrograms() {}

    /** Returns the program names by group. Without an answer there are none, so every holder needs consent. */
    public static Map<String, Set<String>> read(CommandRunner runner, Target target) {
        Probes probes = new Probes(runner).add("programs", PROGRAM);
        return Reading.readable(() -> Reading.of(probes.send(target, "group-programs"), exited -> {
                    Section section = Probes.only(Sections.read(WHAT, exited), WHAT, "programs");
                    return new Reading.Read<>(section.ok() ? parse(section.lines()) : Map.<String, Set<String>>of());
                }))
                .asOptional()
                .orElse(Map.of());
    }

    static Map<String, Set<String>> parse(List<String> lines) {
        AttributeTable table = AttributeTable.read(PROGRAM, lines);
        Map<String, Set<String>> byGroup = new TreeMap<>();
        for (AttributeRow row : table.rows()) {
            Set<String> programs = byGroup.computeIfAbsent(table.value(row.object(), "Group"), any -> new TreeSet<>());
            if (row.attribute().equals("Type") && row.value().equals("Oracle")) {
                programs.addAll(List.of("oracle", "ora_"));
            } else if (Set.of("MonitorProcesses", "PathName").contains(row.attribute())
                    && !row.value().isEmpty()
                    && ServiceGroup.isStoppedByVcs(table.value(row.object(), "Type"))) {
                // an entry is a command line, and the entries are separated by tabs or several blanks
                for (String line : row.value().split("\\t|\\s{2,}", -1)) {
                    programs.add(line.strip().replaceFirst("\\s.*", "").replaceFirst(".*/", ""));
                }
            }
        }
        return byGroup;
    }
}

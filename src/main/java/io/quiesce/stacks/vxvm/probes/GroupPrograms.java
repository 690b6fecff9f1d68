package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.AttributeTable.AttributeRow;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads which programs and exports belong to each resource. The agents Application and Process name their programs in
 * {@code MonitorProcesses} and {@code PathName}, and Share names its directory in {@code PathName} (Bundled Agents
 * Reference Guide).
 */
@Sends(value = "hares -display", source = "Veritas InfoScale 7, hares(1M)")
public final class GroupPrograms {

    private static final String PROGRAM = "hares -display -attribute Group Type MonitorProcesses PathName -localclus";
    private static final String WHAT = "the programs of the service groups";

    /** The processes of the agents for an Oracle database and its listener. */
    private static final Map<String, Set<String>> OF_TYPE =
            Map.of("Oracle", Set.of("oracle", "ora_"), "Netlsnr", Set.of("tnslsnr"));

    private GroupPrograms() {}

    /** Without an answer nothing is claimed, so every holder needs consent. */
    public static ResourceClaims read(CommandRunner runner, Target target) {
        Probes probes = new Probes(runner).add("programs", PROGRAM);
        return Reading.readable(() -> Reading.of(
                        probes.send(target, "group-programs", "List the programs of the service groups"), exited -> {
                            Section section = Probes.only(Sections.read(WHAT, exited), WHAT, "programs");
                            return new Reading.Read<>(section.ok() ? parse(section.lines()) : ResourceClaims.NONE);
                        }))
                .asOptional()
                .orElse(ResourceClaims.NONE);
    }

    static ResourceClaims parse(List<String> lines) {
        AttributeTable table = AttributeTable.read(PROGRAM, lines);
        Map<String, Set<String>> programs = new TreeMap<>();
        Map<String, Set<String>> exports = new TreeMap<>();
        for (String resource : table.objects()) {
            String type = table.value(resource, "Type");
            Stream<String> values = Stream.of("MonitorProcesses", "PathName")
                    .flatMap(attribute -> table.findRows(resource, attribute).stream())
                    .map(AttributeRow::value)
                    .filter(value -> !value.isEmpty());
            if (type.equals("Share")) {
                exports.put(
                        resource,
                        values.map(path -> path.replaceFirst("(?<=.)/+$", "")).collect(Collectors.toSet()));
            } else {
                programs.put(resource, OF_TYPE.getOrDefault(type, programNames(values)));
            }
        }
        return new ResourceClaims(programs, exports);
    }

    /** An entry is a command line, and the entries are separated by tabs or several blanks. */
    private static Set<String> programNames(Stream<String> values) {
        return values.flatMap(value -> Stream.of(value.split("\\t|\\s{2,}", -1)))
                .map(line -> line.strip().replaceFirst("\\s.*", "").replaceFirst(".*/", ""))
                .collect(Collectors.toSet());
    }
}

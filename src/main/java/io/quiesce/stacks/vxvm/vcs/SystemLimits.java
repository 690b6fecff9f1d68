package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much each system offers and each group needs, in units that the administrator names. VCS starts no group where
 * the groups together would need more. A unit that a system does not name counts as 0.
 *
 * @param limits the attribute {@code Limits}, by system
 * @param prerequisites the attribute {@code Prerequisites}, by group
 */
public record SystemLimits(Map<String, Map<String, Long>> limits, Map<String, Map<String, Long>> prerequisites) {

    public static final String QUERY = "hasys -display -attribute Limits";
    public static final SystemLimits NONE = new SystemLimits(Map.of(), Map.of());

    private static final Pattern OWN_LINE = Pattern.compile("\\s(?:Attribute|Limits)\\b");
    private static final Pattern HEADER = Pattern.compile("#?System\\s+Attribute\\s+Value\\s*");
    private static final Pattern ROW = Pattern.compile("(\\S+)\\s+Limits(|\\s.*)");

    public SystemLimits {
        limits = Map.copyOf(limits);
        prerequisites = Map.copyOf(prerequisites);
    }

    /** Reads the output of {@link #QUERY}, which must have a row for each of these systems. */
    public static Map<String, Map<String, Long>> readLimits(List<String> lines, Collection<String> systems) {
        VeritasOutput printed = VeritasOutput.afterBanner(QUERY, lines, OWN_LINE);
        Map<String, Map<String, Long>> limits = new TreeMap<>();
        for (String line : printed.linesBelow(HEADER, "'#System Attribute Value'")) {
            Matcher row = printed.match(ROW, line, "a system, 'Limits' and their values");
            limits.put(row.group(1), readNumbers(row.group(2), () -> printed.refuse(line, "names and numbers")));
        }
        if (!limits.keySet().containsAll(systems)) {
            throw printed.lacks("a row for each system");
        }
        return limits;
    }

    /** Reads an attribute such as {@code Slots 1 Memory 64}, in its order. It may be empty. */
    public static Map<String, Long> readNumbers(String value, Supplier<RuntimeException> ifUnreadable) {
        String[] words = value.isBlank() ? new String[0] : value.strip().split("\\s+");
        Map<String, Long> numbers = new LinkedHashMap<>();
        for (int i = 0; i < words.length; i += 2) {
            if (i + 1 == words.length
                    || !words[i + 1].matches("\\d{1,18}")
                    || numbers.put(words[i], Long.valueOf(words[i + 1])) != null) {
                throw ifUnreadable.get();
            }
        }
        return numbers;
    }

    /** Says in a clause what the system lacks for the group, once the other groups run there. */
    Optional<String> shortage(String group, String system, Collection<String> others) {
        return prerequisites.getOrDefault(group, Map.of()).entrySet().stream()
                .flatMap(need -> Optional.of(free(need.getKey(), system, others))
                        .filter(free -> free < need.getValue())
                        .map(free -> "%s needs %s %d, and the Limits of %s leave %d"
                                .formatted(group, need.getKey(), need.getValue(), system, free))
                        .stream())
                .findFirst();
    }

    private long free(String unit, String system, Collection<String> groups) {
        long used = groups.stream()
                .mapToLong(group -> prerequisites.getOrDefault(group, Map.of()).getOrDefault(unit, 0L))
                .sum();
        return Math.max(0, limits.getOrDefault(system, Map.of()).getOrDefault(unit, 0L) - used);
    }
}

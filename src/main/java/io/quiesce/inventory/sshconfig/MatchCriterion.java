package io.quiesce.inventory.sshconfig;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One criterion of a Match line.
 *
 * @param name in lower case
 * @param patterns with commas; empty if there are none
 */
record MatchCriterion(String name, boolean isNegated, String patterns) {

    private static final Set<String> WITHOUT_ARGUMENT = Set.of("all", "canonical", "final");

    /** An equals sign may stand between a criterion and its patterns, with or without blanks. */
    static List<MatchCriterion> of(ConfigLine line) {
        List<MatchCriterion> criteria = new ArrayList<>();
        for (Iterator<String> words = line.arguments().iterator(); words.hasNext(); ) {
            String[] parts = words.next().split("=", 2);
            String name = parts[0].toLowerCase(Locale.ROOT).replaceFirst("^!", "");
            String patterns = parts.length > 1 ? parts[1] : "";
            while (patterns.isEmpty() && !WITHOUT_ARGUMENT.contains(name) && words.hasNext()) {
                patterns = words.next().replaceFirst("^=", "");
            }
            criteria.add(new MatchCriterion(name, parts[0].startsWith("!"), patterns));
        }
        return criteria;
    }
}

package io.quiesce.inventory;

import java.util.Set;
import java.util.regex.Pattern;

/** The syntax of facts: named values that the inventory gives to a cluster's runbooks, such as pool names. */
public final class FactSyntax {

    /** Reserved names, for which each run supplies its own value. */
    public static final Set<String> TAKEN =
            Set.of("cluster", "node", "each", "reason", "person", "run", "drainLimit", "decision", "comment");

    public static final String EXPECTED_NAME =
            "a name of letters, digits and '_' that begins with a letter, and none of %s"
                    .formatted(String.join(", ", TAKEN.stream().sorted().toList()));
    public static final String EXPECTED_VALUE = "a string, or a non-empty list of strings";

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,63}");

    private FactSyntax() {}

    public static boolean isName(String text) {
        return NAME.matcher(text).matches() && !TAKEN.contains(text);
    }
}

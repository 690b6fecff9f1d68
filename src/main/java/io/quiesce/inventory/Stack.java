package io.quiesce.inventory;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The software that a cluster runs, and the inventory rules for such a cluster.
 *
 * @param id the stack's name in the inventory, and the prefix of its runbook ids
 * @param name the display name
 * @param roles the allowed roles; empty if any role is allowed
 * @param usualRole the default role of a node; empty if the inventory must name a role
 * @param neededRole a role that at least one node must have
 * @param hiddenRoles the start form does not offer a node that has only these roles
 * @param lists the keys of the stack-specific lists that a cluster may have, such as {@code vpools}
 */
public record Stack(
        String id,
        String name,
        List<Role> roles,
        Optional<Role> usualRole,
        Optional<Role> neededRole,
        Set<Role> hiddenRoles,
        Set<String> lists) {

    public static final String EXPECTED = "a word of lower-case letters, digits and hyphens";

    /** The end of the id of a status runbook. */
    public static final String STATUS = "-status";

    /** The id of the status runbook for a stack that has none of its own. It runs on any cluster. */
    public static final String GENERIC_STATUS = "generic" + STATUS;

    /** The start of the id of the runbook that runs one script of {@code scripts/checks/}. */
    public static final String CHECKS = "checks-";

    private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

    public Stack {
        if (!isWord(id)) {
            throw new IllegalArgumentException("the stack is '%s', expected %s".formatted(id, EXPECTED));
        }
        roles = List.copyOf(roles);
        hiddenRoles = Set.copyOf(hiddenRoles);
        lists = Set.copyOf(lists);
    }

    /** Returns a stack without built-in support, which allows any role. */
    public static Stack called(String word) {
        return new Stack(word, word, List.of(), Optional.of(new Role("member")), Optional.empty(), Set.of(), Set.of());
    }

    public static boolean isWord(String text) {
        return WORD.matcher(text).matches();
    }

    /** Whether the runbook belongs to this stack: its id begins with the stack's id and a hyphen. */
    public boolean ownsRunbook(String runbook) {
        return runbook.startsWith(id + "-");
    }

    /** The id of the read-only runbook that finds the state of a cluster. It need not be deployed. */
    public String statusRunbook() {
        return id + STATUS;
    }

    /** The id of the runbook that a power failure starts. It need not be deployed. */
    public String shutdownRunbook() {
        return id + "-shutdown";
    }

    public boolean isStatusRunbook(String runbook) {
        return runbook.equals(statusRunbook()) || runbook.equals(GENERIC_STATUS);
    }

    /** Whether the id is that of a status runbook or of a check, whatever the stack. */
    public static boolean onlyReports(String runbook) {
        return runbook.endsWith(STATUS) || runbook.startsWith(CHECKS);
    }

    public boolean isCheckRunbook(String runbook) {
        return runbook.startsWith(CHECKS) && !ownsRunbook(runbook) && !equals(Site.STACK);
    }

    /** Whether the runbook may be started on a cluster of this stack. */
    public boolean takesRunbook(String runbook) {
        return ownsRunbook(runbook) || isStatusRunbook(runbook) || isCheckRunbook(runbook);
    }

    /** Whether one runbook id could match both stacks. */
    public boolean overlaps(Stack other) {
        return ownsRunbook(other.id()) || other.ownsRunbook(id);
    }
}

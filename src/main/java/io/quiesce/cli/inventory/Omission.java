package io.quiesce.cli.inventory;

import java.util.List;

/**
 * Something of Ansible's inventory that was not carried over.
 *
 * @param what a reason, or the name of a variable; never a value
 */
record Omission(Kind kind, String what, List<String> hosts) {

    private static final int MAX_NAMED = 5;

    /** The gravest first. */
    enum Kind {
        /** The host belongs to a cluster, which is incomplete without it. */
        MISSING_HOST("Add by hand"),
        /** The host is imported, but no runbook of its stack selects it. */
        IGNORED_HOST("Give these hosts a role"),
        SETTING("Not carried over"),
        SECRET("Not copied, since it may be a secret"),
        OTHER_HOST("Left out"),
        VARIABLE("Not used");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    String sentence() {
        int named = kind == Kind.MISSING_HOST ? hosts.size() : Math.min(hosts.size(), MAX_NAMED);
        String more = named < hosts.size() ? " and %d more".formatted(hosts.size() - named) : "";
        return "%s: %s (%s%s)".formatted(kind.label, what, String.join(", ", hosts.subList(0, named)), more);
    }
}

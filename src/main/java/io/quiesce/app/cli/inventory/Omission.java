package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.Text;
import io.quiesce.core.facts.Naming;
import java.util.ArrayList;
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
        /** The role is written, for users' own runbooks. */
        UNUSED_ROLE("No shipped runbook uses the role"),
        SETTING("Not imported"),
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

    /** Returns a line for each omission, but only one for all unused variables, and one for all secrets. */
    static List<Text> lines(List<Omission> all) {
        List<Text> lines = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<Omission> ofKind =
                    all.stream().filter(omission -> omission.kind == kind).toList();
            if ((kind == Kind.VARIABLE || kind == Kind.SECRET) && ofKind.size() > 1) {
                String names =
                        Naming.firstFew(ofKind.stream().map(Omission::what).toList(), MAX_NAMED);
                lines.add(new Text("%s: the variables %s".formatted(kind.label, names), Text.Style.PLAIN));
            } else {
                ofKind.forEach(omission -> lines.add(
                        new Text(omission.sentence(), kind == Kind.MISSING_HOST ? Text.Style.BAD : Text.Style.PLAIN)));
            }
        }
        return lines;
    }
}

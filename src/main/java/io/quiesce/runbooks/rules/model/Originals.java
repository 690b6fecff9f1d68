package io.quiesce.runbooks.rules.model;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The runbooks that Quiesce knows, and of which users may deploy copies. The id of a copy is the id of its original, a
 * hyphen and a suffix, such as {@code open-vstorage-shutdown-rack-9}.
 */
public interface Originals {

    /** Returns the start variables of each original, by its id. */
    Map<String, RunbookStartVariables> starts();

    /** Whether the runbook is the given original, or a copy of it. */
    static boolean isOriginalOrCopy(String runbook, String original) {
        return runbook.equals(original) || runbook.startsWith(original + "-");
    }

    default Set<String> ids() {
        return starts().keySet();
    }

    /** Returns the id of a runbook's original, which may be the runbook itself; empty if it has no original. */
    default Optional<String> findOriginal(String runbook) {
        return ids().stream().filter(id -> isOriginalOrCopy(runbook, id)).max(Comparator.comparing(String::length));
    }

    /** Returns the start variables of a runbook; empty if it has no original. */
    default Optional<RunbookStartVariables> startOf(String runbook) {
        return findOriginal(runbook).map(starts()::get);
    }
}

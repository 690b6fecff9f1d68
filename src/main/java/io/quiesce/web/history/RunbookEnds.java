package io.quiesce.web.history;

import java.util.List;
import java.util.Optional;

/** The end events of all runbooks, from the latest version of each diagram. */
public record RunbookEnds(List<StartableRunbook> runbooks) {

    /** Returns the end event that a run reached; empty if it reached none, or the latest diagram no longer has it. */
    public Optional<RunbookEnd> findReachedBy(RunFacts run) {
        return runbooks.stream()
                .filter(runbook -> runbook.key().equals(run.runbook().key()))
                .flatMap(runbook -> runbook.ends().stream())
                .filter(end -> end.id().equals(run.outcome()))
                .findFirst();
    }
}

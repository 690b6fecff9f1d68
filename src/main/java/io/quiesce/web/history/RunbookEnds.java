package io.quiesce.web.history;

import java.util.List;
import java.util.Optional;

/** The ends of all runbooks, as the latest versions of their diagrams describe them. */
public record RunbookEnds(List<StartableRunbook> runbooks) {

    /** The end that a run has reached; empty if it has reached none, or its diagram has it no more. */
    public Optional<RunbookEnd> of(RunFacts run) {
        return runbooks.stream()
                .filter(runbook -> runbook.key().equals(run.runbook().key()))
                .flatMap(runbook -> runbook.ends().stream())
                .filter(end -> end.id().equals(run.outcome()))
                .findFirst();
    }
}

package io.quiesce.runs.web;

import io.quiesce.lease.Lease;
import io.quiesce.runs.control.NextRunStarter;
import io.quiesce.runs.history.NextRunbook;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.history.StartableRunbooks;
import io.quiesce.runs.search.LastRuns;
import io.quiesce.runs.search.RepeatedRun;
import io.quiesce.runs.visitor.Privilege;
import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.Visitor;
import java.util.Optional;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;

/**
 * Starts a follow-up run on the same cluster or node with one click. The runbook is the one that the end event names,
 * or the same one again if the plan was rejected.
 */
@Controller
final class NextRunPage {

    private final RunList runs;
    private final StartableRunbooks startable;
    private final LastRuns lastRuns;
    private final RepeatedRun again;
    private final NextRunStarter starter;

    NextRunPage(
            RunList runs, StartableRunbooks startable, LastRuns lastRuns, RepeatedRun again, NextRunStarter starter) {
        this.runs = runs;
        this.startable = startable;
        this.lastRuns = lastRuns;
        this.again = again;
        this.starter = starter;
    }

    /** Leads to the new run, or to the start form if that asks for more than this page knows. */
    @PostMapping("/runs/{runId}/next")
    String start(@PathVariable String runId, Visitor visitor) {
        visitor.require(Privilege.START);
        RunFacts run = runs.find(runId).orElseThrow(() -> RunRefused.unknown("run", runId));
        Optional<NextRunbook> same = again.of(run);
        NextRunbook next = same.or(() -> startable.ends().next(run))
                .orElseThrow(() -> RunRefused.notNow("No runbook follows the end of this run."));
        // a second click leads to the run that the first one started
        Optional<Lease> begun = starter.leaseIfBegun(next, run);
        if (begun.isPresent()) {
            return "redirect:/runs/" + begun.get().runId();
        }
        if (!(same.isPresent() ? again.isLast(run) : lastRuns.determinesState(run))) {
            throw RunRefused.notNow("Other runs have worked on %s since this one.".formatted(run.cluster()));
        }
        if (same.isPresent()) {
            return "redirect:/runs/" + starter.start(next.key(), again.values(runId));
        }
        return starter.needsForm(next)
                ? "redirect:/camunda/app/tasklist/default/#/?processStart=" + next.key()
                : "redirect:/runs/" + starter.start(next.key(), starter.startValues(next, run));
    }
}

package io.quiesce.runs;

import io.quiesce.inventory.NodeSelector;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.runbooks.ForWhoeverAsked;
import io.quiesce.runbooks.FurtherFields;
import io.quiesce.runbooks.rules.Originals;
import io.quiesce.runs.Answer.Next;
import io.quiesce.runs.LiveRun.Facts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;

/**
 * Starts a follow-up run on the same cluster or node with one click. The runbook is the one that the end event names,
 * or the same one again if the plan was rejected.
 */
@Controller
final class NextRunPage {

    /** Matches the prefixes that this page added to the previous run's reason. */
    private static final Pattern EARLIER = Pattern.compile("^(?:After '[^']*': )+");

    private final RunList runs;
    private final SearchChoices choices;
    private final LastRuns lastRuns;
    private final SameAgain again;
    private final Leases leases;
    private final Originals runbooks;
    private final FurtherFields further;
    private final RuntimeService runtime;
    private final IdentityService identity;

    NextRunPage(
            RunList runs,
            SearchChoices choices,
            LastRuns lastRuns,
            SameAgain again,
            Leases leases,
            Originals runbooks,
            FurtherFields further,
            RuntimeService runtime,
            IdentityService identity) {
        this.runs = runs;
        this.choices = choices;
        this.lastRuns = lastRuns;
        this.again = again;
        this.leases = leases;
        this.runbooks = runbooks;
        this.further = further;
        this.runtime = runtime;
        this.identity = identity;
    }

    /** Leads to the new run, or to the start form if that asks for more than this page knows. */
    @PostMapping("/runs/{rootId}/next")
    String start(@PathVariable("rootId") String rootId) {
        if (!Visitor.of(identity).mayStart()) {
            throw RunRefused.notAllowed("Only operators and administrators may start a run.");
        }
        Facts run =
                runs.facts(List.of(rootId)).stream().findFirst().orElseThrow(() -> RunRefused.unknown("run", rootId));
        Optional<Next> same = again.of(run);
        Next next = same.or(() -> choices.ends().next(run))
                .orElseThrow(() -> RunRefused.notNow("No runbook follows the end of this run."));
        // a second click leads to the run that the first one started
        Optional<Lease> begun = leases.of(run.cluster())
                .filter(lease -> lease.runbook().equals(next.key()))
                .filter(lease ->
                        !takesNode(next) || run.node().equals(lease.settings().get(NodeSelector.NODE)));
        if (begun.isPresent()) {
            return "redirect:/runs/" + begun.get().rootId();
        }
        if (!(same.isPresent() ? again.isLast(run) : lastRuns.tells(run))) {
            throw RunRefused.notNow("Other runs have worked on %s since this one.".formatted(run.cluster()));
        }
        if (same.isPresent()) {
            return "redirect:/runs/" + start(next.key(), again.values(rootId));
        }
        return further.areAskedBy(next.key())
                ? "redirect:/camunda/app/tasklist/default/#/?processStart=" + next.key()
                : "redirect:/runs/" + start(next.key(), following(next, run));
    }

    private boolean takesNode(Next next) {
        return runbooks.startOf(next.key())
                .filter(Originals.Start::isForOneNode)
                .isPresent();
    }

    private Map<String, Object> following(Next next, Facts run) {
        String reason = "After '%s': %s"
                .formatted(run.ending(), EARLIER.matcher(run.reason()).replaceFirst(""));
        Map<String, Object> variables = new HashMap<>(Map.of("cluster", run.cluster(), "reason", cut(reason)));
        if (takesNode(next) && !run.node().isEmpty()) {
            variables.put(NodeSelector.NODE, run.node());
        }
        return variables;
    }

    private String start(String runbook, Map<String, Object> variables) {
        try {
            return runtime.startProcessInstanceByKey(runbook, variables).getId();
        } catch (RuntimeException e) {
            throw ForWhoeverAsked.among(e)
                    .map(refusal -> (RuntimeException) RunRefused.notNow(String.valueOf(refusal.getMessage())))
                    .orElse(e);
        }
    }

    private static String cut(String reason) {
        return reason.length() <= RunAbort.LONGEST_REASON
                ? reason
                : reason.substring(0, RunAbort.LONGEST_REASON - 1) + "…";
    }
}

package io.quiesce.runs.control;

import io.quiesce.inventory.NodeSelector;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.runbooks.deploy.FurtherFields;
import io.quiesce.runbooks.refusals.Refusal;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.runbooks.rules.model.RunbookStartVariables;
import io.quiesce.runs.history.NextRunbook;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.visitor.RunRefused;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.stereotype.Component;

/** Starts a runbook on the cluster or node of an earlier run. */
@Component
public final class NextRunStarter {

    /** Matches the prefixes that this class added to the previous run's reason. */
    private static final Pattern EARLIER = Pattern.compile("^(?:After '[^']*': )+");

    private final Leases leases;
    private final Originals runbooks;
    private final FurtherFields further;
    private final RuntimeService runtime;

    NextRunStarter(Leases leases, Originals runbooks, FurtherFields further, RuntimeService runtime) {
        this.leases = leases;
        this.runbooks = runbooks;
        this.further = further;
        this.runtime = runtime;
    }

    /** Returns the lease if the next runbook already works where this run did. */
    public Optional<Lease> leaseIfBegun(NextRunbook next, RunFacts run) {
        return leases.of(run.cluster())
                .filter(lease -> lease.runbook().equals(next.key()))
                .filter(lease ->
                        !takesNode(next) || run.node().equals(lease.settings().get(NodeSelector.NODE)));
    }

    /** Whether the runbook asks for more than {@link #startValues} gives. */
    public boolean needsForm(NextRunbook next) {
        return further.areAskedBy(next.key());
    }

    public Map<String, Object> startValues(NextRunbook next, RunFacts run) {
        String reason = "After '%s': %s"
                .formatted(run.ending(), EARLIER.matcher(run.reason()).replaceFirst(""));
        Map<String, Object> variables = new HashMap<>(Map.of("cluster", run.cluster(), "reason", shortened(reason)));
        if (takesNode(next) && !run.node().isEmpty()) {
            variables.put(NodeSelector.NODE, run.node());
        }
        return variables;
    }

    public String start(String runbook, Map<String, Object> variables) {
        try {
            return runtime.startProcessInstanceByKey(runbook, variables).getId();
        } catch (RuntimeException e) {
            throw Refusal.among(e)
                    .map(refusal -> (RuntimeException) RunRefused.notNow(String.valueOf(refusal.getMessage())))
                    .orElse(e);
        }
    }

    private boolean takesNode(NextRunbook next) {
        return runbooks.startOf(next.key())
                .filter(RunbookStartVariables::isForOneNode)
                .isPresent();
    }

    private static String shortened(String reason) {
        return reason.length() <= RunAbort.MAX_REASON ? reason : reason.substring(0, RunAbort.MAX_REASON - 1) + "…";
    }
}

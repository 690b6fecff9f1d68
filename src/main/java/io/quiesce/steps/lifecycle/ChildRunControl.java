package io.quiesce.steps.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.Starter;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.runbooks.RunAborts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.camunda.spin.plugin.variable.SpinValues;
import org.springframework.stereotype.Component;

/**
 * Starts and aborts the child runs of a series. Each turn gets exactly one child, however often a step is repeated.
 * A refused start throws an exception with a {@code Refusal} among its causes, and leaves nothing behind.
 */
@Component
public final class ChildRunControl {

    private final ChildRuns children;
    private final ReadOnlyStarts starts;
    private final ReadOnlyRuns readOnlyRuns;
    private final ClusterLocks locks;
    private final Transcript transcript;
    private final RunAborts aborts;

    ChildRunControl(
            ChildRuns children,
            ReadOnlyStarts starts,
            ReadOnlyRuns readOnlyRuns,
            ClusterLocks locks,
            Transcript transcript,
            RunAborts aborts) {
        this.children = children;
        this.starts = starts;
        this.readOnlyRuns = readOnlyRuns;
        this.locks = locks;
        this.transcript = transcript;
        this.aborts = aborts;
    }

    /** @param variables the start variables, with cluster and reason; texts, lists of texts, and booleans */
    public ChildRun plan(Run run, String turn, String runbook, Map<String, ?> variables) {
        return once(run, turn, () -> {
            String stored = Json.write(variables);
            children.announce(run.id(), turn, stored, null);
            starts.planOnly(runbook, valuesOf(stored), run.lock().person());
        });
    }

    /** Starts the runbook of a plan-only child for real, with the same variables, under the parent's lock. */
    public ChildRun start(Run run, String turn, PlannedChild planned) {
        return once(run, turn, () -> {
            String runbook = children.find(planned.runId())
                    .filter(child -> child.parentId().equals(run.id()))
                    .flatMap(child -> readOnlyRuns.find(child.id()))
                    .orElseThrow(() -> new IllegalStateException(
                            "%s is no plan-only child of the run %s".formatted(planned.runId(), run.id())))
                    .lock()
                    .runbook();
            start(run, turn, runbook, children.variables(planned.runId()), planned);
        });
    }

    /**
     * Starts a runbook under the parent's lock, although the parent has no plan for it. The child needs an approval.
     */
    public ChildRun startUnplanned(Run run, String turn, String runbook, Map<String, ?> variables) {
        return once(run, turn, () -> start(run, turn, runbook, Json.write(variables), PlannedChild.NONE));
    }

    private void start(Run run, String turn, String runbook, String variables, PlannedChild planned) {
        children.announce(run.id(), turn, variables, planned);
        starts.start(runbook, valuesOf(variables), run.lock().person());
    }

    private ChildRun once(Run run, String turn, Runnable start) {
        if (children.findByTurn(run.id(), turn).isEmpty()) {
            transcript.write(() -> {
                start.run();
                // rolls the start back, inside the step's transaction, unless the child has claimed its turn
                started(run, turn);
            });
        }
        return started(run, turn);
    }

    private ChildRun started(Run run, String turn) {
        return children.findByTurn(run.id(), turn)
                .orElseThrow(() ->
                        new IllegalStateException("the runbook of %s does not begin with its lock".formatted(turn)));
    }

    private static Map<String, Object> valuesOf(String json) {
        Map<String, Object> values = new HashMap<>();
        for (Map.Entry<String, JsonNode> each :
                Json.readTree("start variables", json).properties()) {
            JsonNode value = each.getValue();
            values.put(each.getKey(), StartVariables.ALWAYS.contains(each.getKey()) ? value.asText() : typed(value));
        }
        return values;
    }

    private static Object typed(JsonNode value) {
        return value.isArray() ? SpinValues.jsonValue(value.toString()).create() : TakeLease.typed(value.asText());
    }

    /**
     * Prevents new child runs, and aborts the active ones. A child past its point of no return runs to its end.
     *
     * @return the children that are not over yet
     */
    List<ChildRun> abortAll(Run run) {
        locks.stopLending(run.id());
        List<ChildRun> active = children.findByParent(run.id()).stream()
                .filter(child -> !child.planOnly() && child.endedAt() == null)
                .toList();
        if (!active.isEmpty()) {
            String person = run.decisions()
                    .findLatest(decision -> decision.is("abort"))
                    .map(Decision::person)
                    .orElse(Starter.QUIESCE);
            active.forEach(child -> aborts.tryToAbort(child.id(), person, "Its series was stopped."));
        }
        return active;
    }
}

package io.quiesce.web.live;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.web.control.RepeatedRun;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.RunbookEnds;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the open changes that the page of a run lists, each with its repair. Thread-safe. */
@Component
public final class ShownChanges {

    private final OpenChanges changes;
    private final ChildRuns children;
    private final RunList runs;
    private final StartButtons buttons;
    private final RepeatedRun again;

    ShownChanges(OpenChanges changes, ChildRuns children, RunList runs, StartButtons buttons, RepeatedRun again) {
        this.again = again;
        this.changes = changes;
        this.children = children;
        this.runs = runs;
        this.buttons = buttons;
    }

    /** The last run of a cluster lists all its open changes. An earlier one lists its own and those of its children. */
    List<ShownChange> findForRun(RunFacts run, boolean isLast, RunbookEnds ends) {
        List<OpenChanges.Entry> open = changes.entries(run.cluster());
        if (open.isEmpty()) {
            return List.of();
        }
        Set<String> own = new HashSet<>(Set.of(run.id()));
        children.findByParent(run.id()).forEach(child -> own.add(child.id()));
        List<OpenChanges.Entry> listed = open.stream()
                .filter(entry -> isLast || own.contains(entry.runId()))
                .toList();
        return withRepairs(run.cluster(), listed, ends, entry -> run.id());
    }

    /** Returns a lookup of all open changes by cluster. Only a cluster that has some costs queries of its own. */
    public Function<String, List<ShownChange>> findAll(RunbookEnds ends) {
        Map<String, List<OpenChanges.Entry>> all = changes.findAll();
        return cluster -> all.containsKey(cluster)
                ? withRepairs(cluster, all.get(cluster), ends, OpenChanges.Entry::runId)
                : List.of();
    }

    /** @param reasonFrom gives the run whose reason the repair's form suggests */
    private List<ShownChange> withRepairs(
            String cluster,
            List<OpenChanges.Entry> open,
            RunbookEnds ends,
            Function<OpenChanges.Entry, String> reasonFrom) {
        Map<String, RunFacts> makers = runs.factsById(open.stream().map(OpenChanges.Entry::runId));
        return open.stream()
                // the first repair becomes the main button, and restoring service is more urgent than patching again
                .sorted(Comparator.comparing(entry -> entry.change().is(OpenChange.FAILED_PATCH)))
                .map(entry -> {
                    OpenChange change = entry.change();
                    RunFacts maker = makers.get(entry.runId());
                    Optional<StartButton> repair = change.is(OpenChange.FAILED_PATCH)
                            ? Optional.ofNullable(maker).flatMap(this::patchAgain)
                            : remedy(change, maker, ends)
                                    .flatMap(remedy -> buttons.findForRemedy(cluster, remedy, ends.runbooks()))
                                    .map(button -> button.withReasonFrom(reasonFrom.apply(entry)));
                    return new ShownChange(
                            change.node(),
                            change.kind(),
                            change.phrase(),
                            entry.runId(),
                            entry.since(),
                            repair.orElse(null));
                })
                .toList();
    }

    /** Keeps the options of the run that patched: without them, the half patched node would only be rebooted. */
    private Optional<StartButton> patchAgain(RunFacts patcher) {
        String label = "Patch %s again".formatted(patcher.node().isEmpty() ? patcher.cluster() : patcher.node());
        return again.button(patcher)
                .map(its -> new StartButton(label, its.purpose(), its.runbook(), its.node(), its.action()));
    }

    private static Optional<Remedy> remedy(OpenChange change, @Nullable RunFacts maker, RunbookEnds ends) {
        if (change.isRunningCommand() || change.mayTakeNodeDown()) {
            return Optional.empty();
        }
        return Optional.ofNullable(change.remedy())
                .or(() -> Optional.ofNullable(maker)
                        .flatMap(ends::findReachedBy)
                        .flatMap(RunbookEnd::next)
                        .map(next -> new Remedy(next, change.node().isEmpty() ? null : change.node())));
    }
}

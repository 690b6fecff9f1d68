package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.step.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Adapts a node's patch and reboot to a retry or an abort of the series that it belongs to. Thread-safe. */
@Component
record SeriesTurn(ChildRuns children, NodeReboots reboots, Decisions decisions) {

    private static final Duration WAIT_AFTER_ABORT = Duration.ofMinutes(1);

    /**
     * Takes over the patch and the reboot of the turn's earlier runs, so that a retry repeats neither. The reboot is
     * taken over as requested, so {@link RebootHosts} still checks the new boot. Safe to repeat.
     */
    void continueEarlierRuns(Run run, List<Target> targets) {
        List<String> earlierRuns = earlierRuns(run);
        if (earlierRuns.isEmpty()) {
            return;
        }
        Set<String> begun = begun(run.id()).map(NodeReboot::node).collect(Collectors.toSet());
        Map<String, NodeReboot> latest = new HashMap<>();
        earlierRuns.stream().flatMap(this::begun).forEach(earlier -> latest.put(earlier.node(), earlier));
        for (Target target : targets) {
            NodeReboot earlier = latest.get(target.node());
            if (earlier != null && !begun.contains(target.node())) {
                takeOver(run, earlier);
            }
        }
    }

    /** Whether an earlier run of the turn has patched the node. */
    boolean wasPatchedEarlier(Run run, String node) {
        return reboots.findByRuns(earlierRuns(run)).stream()
                .anyMatch(earlier -> earlier.node().equals(node) && earlier.patched());
    }

    private void takeOver(Run run, NodeReboot earlier) {
        NodeReboot own = reboots.current(run.id(), earlier.node(), run.workId());
        reboots.saveIfAbsent(own);
        reboots.copyBaselines(earlier.runId(), run.id(), earlier.node());
        if (earlier.patched()) {
            own = own.asPatched();
            run.note("%s was patched by the run %s.".formatted(earlier.node(), earlier.runId()));
        }
        Instant requestedAt = earlier.requestedAt();
        if (requestedAt != null && !own.bootBefore().equals(earlier.bootBefore())) {
            own = own.requested(earlier.kernelBefore(), earlier.bootBefore(), earlier.awaitsInit(), requestedAt);
        }
        reboots.save(own);
    }

    private Stream<NodeReboot> begun(String runId) {
        return reboots.findByRuns(List.of(runId)).stream()
                .filter(reboot -> reboot.patched() || reboot.state() != NodeReboot.State.PLANNED);
    }

    /** Returns the earliest first. */
    private List<String> earlierRuns(Run run) {
        return run.asChild().stream()
                .flatMap(own -> children.findByParent(own.parentId()).stream()
                        .filter(other -> !other.planOnly()
                                && !other.id().equals(run.id())
                                && TurnProgress.nameOf(other).equals(TurnProgress.nameOf(own))))
                .map(ChildRun::id)
                .toList();
    }

    /**
     * Returns how long to wait for a node before a person is asked. An aborted series waits for a run that is past its
     * point of no return, so that run asks early. The question closes by itself once the node answers.
     */
    Duration timeout(Run run, Target target) {
        Duration timeout = run.cluster().rebootOf(target.node()).timeout();
        boolean isAborted = timeout.compareTo(WAIT_AFTER_ABORT) > 0
                && run.waited().compareTo(WAIT_AFTER_ABORT) >= 0
                && run.asChild()
                        .flatMap(own -> decisions.forRun(own.parentId()).findLatest(decision -> decision.is("abort")))
                        .isPresent();
        return isAborted ? WAIT_AFTER_ABORT : timeout;
    }
}

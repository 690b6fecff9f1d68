package io.quiesce.web.live;

import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.web.evidence.ChildChange;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.evidence.SpanKind;
import io.quiesce.web.evidence.TimelineSpan;
import io.quiesce.web.history.ActivityQueries;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads what the current child of a series is doing. Thread-safe. */
@Component
record CurrentChildren(ActivityQueries activities, Evidence evidence, Inventory inventory) {

    /** Enough to tell the pace of a wait. */
    private static final int SAMPLES = 100;

    private static final int RUNNING_CHANGES = 3;

    /** @param stage the index of the stage that the child is in */
    record Found(CurrentChild child, int stage) {}

    /** @param changes of all children, the newest first */
    Found read(ChildRun child, Stages stages, List<NodeReboot> reboots, List<ChildChange> changes, Instant now) {
        String id = child.id();
        List<TimelineSpan> spans = activities.spans(id);
        boolean asks = spans.stream().anyMatch(span -> span.kind() == SpanKind.task && span.ended() == null);
        int stage = stages.reached(spans);
        Optional<Instant> timeout = stages.isReboot(stage) ? timeoutOfReboot(child, spans, reboots) : Optional.empty();
        CurrentChild current = new CurrentChild(
                id,
                TurnProgress.nameOf(child),
                step(spans, stages),
                asks,
                activities.hasIncident(id),
                progress(id, spans, now).orElse(null),
                asks ? null : activities.timeoutOfWait(id).or(() -> timeout).orElse(null),
                changes.stream()
                        .filter(change -> change.run().equals(id))
                        .sorted(Comparator.comparing(ChildChange::at))
                        .map(ChildChange::what)
                        .distinct()
                        .toList(),
                evidence.runningChanges(id, RUNNING_CHANGES, stages::name));
        return new Found(current, stage);
    }

    /**
     * Returns the name of the innermost active phase, or step with a stage. The steps inside a shared phase have
     * generic names such as "Run the command".
     */
    private static String step(List<TimelineSpan> spans, Stages stages) {
        List<TimelineSpan> active =
                spans.stream().filter(span -> span.ended() == null).toList();
        return active.stream()
                .filter(span -> span.kind() == SpanKind.phase || stages.labels().containsKey(span.activity()))
                .reduce((outer, inner) -> inner)
                .or(() -> active.stream().findFirst())
                .map(TimelineSpan::name)
                .orElse("");
    }

    private Optional<CurrentChild.Progress> progress(String runId, List<TimelineSpan> spans, Instant now) {
        return evidence.drains(runId).stream()
                .reduce((earlier, later) -> later)
                .map(name -> evidence.drain(runId, name, SAMPLES))
                .filter(drain -> drain.left() > 0 && drain.isInProgress(spans))
                .map(drain -> new CurrentChild.Progress(
                        drain.progressSentence(now), drain.left(), drain.total(), drain.updated()));
    }

    /** Returns when the earliest pending reboot times out. A retry restarts the timeout at the start of its step. */
    private Optional<Instant> timeoutOfReboot(ChildRun child, List<TimelineSpan> spans, List<NodeReboot> reboots) {
        Instant stepBegan =
                spans.isEmpty() ? child.startedAt() : spans.getLast().started();
        return inventory.cluster(child.cluster()).stream()
                .flatMap(cluster -> reboots.stream()
                        .filter(reboot -> reboot.runId().equals(child.id())
                                && !reboot.isOver()
                                && reboot.closedBy().isEmpty())
                        .filter(reboot -> cluster.node(reboot.node()).isPresent())
                        .flatMap(reboot -> Stream.ofNullable(reboot.requestedAt())
                                .map(sent -> sent.isAfter(stepBegan) ? sent : stepBegan)
                                .map(since -> since.plus(
                                        cluster.rebootOf(reboot.node()).timeout()))))
                .min(Comparator.naturalOrder());
    }
}

package io.quiesce.web.live;

import io.quiesce.core.basics.Json;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.series.Pace;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.web.evidence.ChildChange;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.live.CurrentChildren.Found;
import io.quiesce.web.live.TurnRow.Kernel;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads a series for its page. The number of queries does not depend on the number of nodes. Thread-safe. */
@Component
record SeriesViews(
        SeriesStore store,
        ChildRuns children,
        NodeReboots reboots,
        StagedDiagrams diagrams,
        CurrentChildren currents,
        Evidence evidence,
        RunList runs,
        Inventory inventory) {

    private static final int LATEST_CHANGES = 5;

    /** Returns the id of the series that has started this run; empty if none has. */
    public Optional<String> parentOf(String runId) {
        return children.find(runId).map(ChildRun::parentId);
    }

    /**
     * @param decisions how many decisions of the children to list
     * @return empty if the run is no series, or has not listed its turns yet
     */
    public Optional<SeriesView> findByRun(RunFacts run, int decisions, Instant now) {
        return store.find(run.id()).map(series -> view(series, run.isActive(), decisions, now));
    }

    private SeriesView view(Series series, boolean isActive, int decisions, Instant now) {
        List<ChildRun> started = children.findByParent(series.runId());
        Optional<ChildRun> latest = started.stream().reduce((earlier, later) -> later);
        boolean patches = latest.filter(this::patches).isPresent();
        Stages drawn = series.coversSite()
                ? namesIn(started)
                : latest.map(child -> diagrams.readStages(child.definitionId())).orElse(Stages.NONE);
        Stages stages = patches ? drawn : drawn.withoutPatch();
        List<NodeReboot> known =
                reboots.findByRuns(started.stream().map(ChildRun::id).toList());
        List<ChildChange> changes = evidence.changesOfChildren(series.runId(), stages::name);
        List<Found> running = series.turns(TurnState.RUNNING).stream()
                .flatMap(turn -> Stream.ofNullable(turn.child()))
                .map(child -> currents.read(child, stages, known, changes, now))
                .toList();
        Optional<Found> current = running.stream()
                .filter(found -> found.child().asks() || found.child().broken())
                .findFirst()
                .or(() -> running.stream().findFirst());
        Pace pace = series.pace();
        return new SeriesView(
                series.begunAt() != null,
                series.turns().stream()
                        .flatMap(turn -> Stream.ofNullable(turn.planRun()))
                        .filter(run -> run.endedAt() != null)
                        .count(),
                new SeriesView.Options(
                        patches, pace.pauseAfterFirst(), pace.pauseBetween().toMillis(), pace.notAfter()),
                series.pauseRequestedBy(),
                series.pausesNext() || (pace.pauseAfterFirst() && !series.hasPausedAfterFirst()),
                series.restsUntil()
                        .filter(end -> isActive
                                && current.isEmpty()
                                && !pace.pauseBetween().isZero()
                                && end.isAfter(now))
                        .orElse(null),
                isActive && !series.coversSite() ? Forecast.of(series, now).orElse(null) : null,
                stages.columns(),
                stages.all().stream().map(Stages.Stage::activity).toList(),
                rows(series, stages, known, current.map(Found::stage).orElse(0)),
                untouched(series),
                current.map(Found::child).orElse(null),
                running.stream().map(Found::child).toList(),
                started.stream()
                        .filter(child -> !child.planOnly())
                        .map(SeriesViews::child)
                        .toList(),
                changes.stream().limit(LATEST_CHANGES).toList(),
                changes.size(),
                evidence.countOfChildren(series.runId()),
                evidence.decisionsOfChildren(series.runId(), decisions, stages::name));
    }

    /** Returns the ids of the runs of one turn, or of the series and all its children if the name is empty. */
    public List<String> runsOf(String runId, String turn) {
        Stream<String> ofTurns = children.findByParent(runId).stream()
                .filter(child -> turn.isEmpty() || TurnProgress.nameOf(child).equals(turn))
                .map(ChildRun::id);
        return Stream.concat(turn.isEmpty() ? Stream.of(runId) : Stream.empty(), ofTurns)
                .toList();
    }

    /** Maps the id of an activity in the children's diagrams to its name. */
    public UnaryOperator<String> stepNames(String runId) {
        return namesIn(children.findByParent(runId))::name;
    }

    private Stages namesIn(List<ChildRun> started) {
        return Stages.namesOf(started.stream()
                .map(ChildRun::definitionId)
                .distinct()
                .map(diagrams::readStages)
                .toList());
    }

    private List<String> untouched(Series series) {
        return inventory.site(series.cluster()).stream()
                .flatMap(site -> site.clusters().stream())
                .filter(name ->
                        series.turns().stream().noneMatch(turn -> turn.name().equals(name)))
                .toList();
    }

    private boolean patches(ChildRun child) {
        return Json.readTree("start variables", children.variables(child.id()))
                .path("patch")
                .asBoolean();
    }

    private static SeriesView.Child child(ChildRun run) {
        return new SeriesView.Child(run.id(), TurnProgress.nameOf(run), run.startedAt(), run.endedAt(), run.outcome());
    }

    private List<TurnRow> rows(Series series, Stages stages, List<NodeReboot> known, int reached) {
        Map<List<String>, Kernel> kernels = new HashMap<>();
        known.forEach(reboot -> kernels.put(List.of(reboot.runId(), reboot.node()), Kernel.of(reboot)));
        Map<String, String> racks = new HashMap<>();
        inventory
                .cluster(series.cluster())
                .ifPresent(cluster -> cluster.nodes()
                        .forEach(node -> racks.put(
                                node.name(), String.join(", ", node.facts().getOrDefault("rack", List.of())))));
        Map<String, RunFacts> failed = runs.factsById(series.turns().stream()
                .flatMap(turn -> Stream.ofNullable(turn.child()))
                .filter(child -> child.endedAt() != null && !child.good())
                .map(ChildRun::id));
        return series.turns().stream()
                .map(turn -> TurnRow.of(
                        turn,
                        racks.getOrDefault(turn.name(), ""),
                        turn.turn().runbook(series.runbook()),
                        turn.turn().nodes().stream()
                                .map(node -> kernel(turn, node, kernels))
                                .toList(),
                        stages.all(),
                        reached,
                        Optional.ofNullable(turn.child())
                                .map(child -> failed.get(child.id()))
                                .map(RunFacts::ending)))
                .toList();
    }

    /** Falls back to the kernel that the plan-only run saw, until the child run has probed the node. */
    private static Kernel kernel(TurnProgress turn, String node, Map<List<String>, Kernel> kernels) {
        return Stream.concat(Stream.ofNullable(turn.child()), Stream.ofNullable(turn.planRun()))
                .flatMap(run -> Stream.ofNullable(kernels.get(List.of(run.id(), node))))
                .findFirst()
                .orElseGet(() -> new Kernel(node, "", "", false, turn.state() == TurnState.NOT_NEEDED));
    }
}

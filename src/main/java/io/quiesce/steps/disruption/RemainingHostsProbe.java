package io.quiesce.steps.disruption;

import static java.util.function.Predicate.not;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.WarningKinds;
import io.quiesce.inventory.Application;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.support.ApplicationFindings;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.RecentReadings;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Probes the hosts that stay in service, and looks up what ran on them when the plans were made. Thread-safe. */
@Component
record RemainingHostsProbe(
        SeriesStore seriesStore,
        Plans plans,
        OpenChangeProbe changeProbe,
        RunWarnings warnings,
        RecentReadings recent) {

    /**
     * @param found the findings of the run's own plan
     * @param isPlanning whether to ask for all applications, and not only for those whose loss would be a problem
     */
    RemainingHosts neighbours(Run run, Collection<String> going, List<Finding> found, boolean isPlanning) {
        return ask(run, going, found, true, isPlanning);
    }

    /** Probes only the hosts whose turn in the series is done. The stack's script judges their health. */
    RemainingHosts probeCompletedHosts(Run run, Collection<String> going) {
        return ask(recent.forHosts(run), going, List.of(), false, true);
    }

    /**
     * Finds the open changes on the other hosts. Probes those hosts first, as a change may have been undone by hand.
     */
    HostsInService inService(Run run, Collection<String> going) {
        List<String> others = RunScope.of(run).remainingNodes("all").stream()
                .filter(not(going::contains))
                .toList();
        Set<String> changed = leftByOtherRuns(run, others).stream()
                .map(OpenChange::node)
                .collect(Collectors.toCollection(HashSet::new));
        if (changed.isEmpty()) {
            return new HostsInService(run.cluster().name(), others, List.of());
        }
        putBackByThen(run, going).forEach(changed::remove);
        changeProbe.refresh(run, changed);
        return new HostsInService(run.cluster().name(), others, leftByOtherRuns(run, changed));
    }

    private List<OpenChange> leftByOtherRuns(Run run, Collection<String> nodes) {
        return run.openChanges().entries().stream()
                .filter(entry -> !entry.runId().equals(run.id()))
                .map(OpenChanges.Entry::change)
                .filter(change -> nodes.contains(change.node()))
                .toList();
    }

    /**
     * While a series is planned, returns the nodes of the earlier turns, whose open changes should be undone by then.
     * The plan does not show these changes, so they are not accepted if such a turn fails.
     */
    private List<String> putBackByThen(Run run, Collection<String> going) {
        return nodesOf(run
                .asChild()
                .filter(ChildRun::planOnly)
                .flatMap(child -> seriesStore.find(child.parentId()))
                .filter(not(Series::coversSite))
                .stream()
                .flatMap(series -> series.turns(TurnState.WAITING).stream())
                .takeWhile(turn -> Collections.disjoint(turn.turn().nodes(), going)));
    }

    private RemainingHosts ask(
            Run run, Collection<String> going, List<Finding> found, boolean isDefault, boolean isPlanning) {
        RunScope scope = RunScope.of(run);
        Optional<ChildRun> child = run.asChild();
        Neighbours neighbours = neighbours(run, scope, going, child.flatMap(one -> seriesStore.find(one.parentId())));
        List<Target> asked = scope.targets(isDefault ? neighbours.around(going) : neighbours.doneBefore(going));
        WarningKinds kinds = warnings.find(run);
        List<Finding> earlier = new ArrayList<>(found);
        child.filter(one -> !one.planOnly() && !asked.isEmpty())
                .flatMap(one -> plans.find(one.parentId()))
                .ifPresent(ofSeries -> earlier.addAll(ofSeries.findings()));
        RemainingHosts expected =
                new RemainingHosts(scope.cluster().name(), List.of(), planned(run, scope, going, earlier));
        Function<Target, HostState> read = target -> {
            List<Application> applications = scope.remainingApplications().stream()
                    .filter(each -> isPlanning || expected.dependsOn(each.name(), target.node(), going))
                    .toList();
            return HostState.read(target, scope, applications, isDefault, run.runner())
                    .tolerating(kinds);
        };
        List<HostState> hosts = List.copyOf(run.nodes(asked).ifAny().ask(read).values());
        return new RemainingHosts(expected.cluster(), hosts, expected.planned());
    }

    /**
     * Returns where each application is expected to run. Excludes applications that are left out, and those that this
     * run has stopped on other hosts.
     */
    private Map<String, Set<String>> planned(
            Run run, RunScope scope, Collection<String> going, List<Finding> findings) {
        Set<String> halted = new HashSet<>(run.memory().get(NodeMemos.DRAINED));
        if (halted.containsAll(scope.remainingNodes("all"))) {
            return Map.of();
        }
        halted.removeAll(going);
        Map<String, Set<String>> planned = ApplicationFindings.running(findings);
        planned.keySet()
                .retainAll(scope.remainingApplications().stream()
                        .map(Application::name)
                        .toList());
        planned.values().forEach(nodes -> nodes.removeAll(halted));
        return planned;
    }

    private Neighbours neighbours(Run run, RunScope scope, Collection<String> going, Optional<Series> series) {
        List<TurnProgress> turns =
                series.filter(one -> !one.coversSite()).map(Series::turns).orElse(List.of());
        Set<String> order = new LinkedHashSet<>(nodesOf(turns.stream()));
        order.addAll(scope.cluster().nodeNames());
        order.retainAll(new HashSet<>(scope.remainingNodes("all")));
        run.memory().get(NodeMemos.OFF).stream().filter(not(going::contains)).forEach(order::remove);
        Set<String> sharing = scope.remainingApplications().stream()
                .filter(application -> going.stream().anyMatch(application::mayRunOn))
                .flatMap(application -> application.nodes().stream().flatMap(Collection::stream))
                .collect(Collectors.toSet());
        Set<String> done = Set.copyOf(nodesOf(turns.stream().filter(turn -> turn.state() == TurnState.DONE)));
        return new Neighbours(List.copyOf(order), done, sharing);
    }

    private static List<String> nodesOf(Stream<TurnProgress> turns) {
        return turns.flatMap(turn -> turn.turn().nodes().stream()).toList();
    }
}

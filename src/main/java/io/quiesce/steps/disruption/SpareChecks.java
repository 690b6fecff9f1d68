package io.quiesce.steps.disruption;

import io.quiesce.core.facts.CheckHint;
import io.quiesce.core.facts.CheckOrder;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.lease.CheckResults;
import io.quiesce.run.lease.ChildRun;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.StopObstacles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Answers the question in the form of checks; for a stack in Java, only as far as it is about open changes. The plan
 * shows them, and a warning that its approver has accepted no longer counts. Thread-safe.
 */
@Component
final class SpareChecks {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Begins the id of each check that is kept here. */
    private static final String ID = "may-stop/";

    /** Quiesce knows nothing of the data on plain hosts, so an approver may accept whatever is found. */
    private static final CheckOrder OF_HOSTS =
            new CheckOrder("", true, "", Duration.ZERO, true, FindingSeverity.NEEDS_CONSENT);

    private final MayStopScript script;
    private final RemainingHostsProbe probe;
    private final CheckResults results;
    private final Plans plans;
    private final ChildRuns children;
    private final HealthBaselines baselines;

    SpareChecks(
            MayStopScript script,
            RemainingHostsProbe probe,
            CheckResults results,
            Plans plans,
            ChildRuns children,
            HealthBaselines baselines) {
        this.script = script;
        this.probe = probe;
        this.results = results;
        this.plans = plans;
        this.children = children;
        this.baselines = baselines;
    }

    /**
     * Keeps the checks for the plan, and returns where applications were seen running.
     *
     * @param groups the nodes that go together, for each disruption of the runbook
     */
    List<Finding> plan(StepContext context, List<List<String>> groups, List<Finding> found) {
        List<RecordedCheck> checks = new ArrayList<>();
        List<Finding> running = new ArrayList<>();
        for (List<String> going : groups) {
            // the plan of a series shows the checks of its turns as one, by their id
            String id = ID + groups.indexOf(going);
            Optional<RecordedCheck> ofScript = ofScript(context, id, going);
            RemainingHosts hosts =
                    ofScript.isPresent() ? probe.done(context, going) : probe.neighbours(context, going, found);
            List<CheckResult> problems = new ArrayList<>(hosts.problems());
            if (ofScript.isEmpty() && !isTurnOfOlderSeries(context.runId())) {
                problems.addAll(hosts.onlyCopies(going));
            }
            problems.addAll(outOfService(context, going, hosts.silent()));
            ofScript.ifPresent(checks::add);
            if (ofScript.isEmpty() || !problems.isEmpty()) {
                checks.add(ofHosts(context, id + "/hosts", problems.isEmpty() ? List.of(hosts.allWell()) : problems));
            }
            running.addAll(hosts.seenRunning());
        }
        results.replace(context.runId(), ID, checks);
        return running;
    }

    /** Like {@link #plan}, for a stack that asks its hosts by itself. */
    void planOpenChanges(StepContext context, List<List<String>> groups) {
        List<CheckResult> problems = groups.stream()
                .flatMap(going -> outOfService(context, going, List.of()).stream())
                .distinct()
                .toList();
        results.replace(
                context.runId(),
                ID,
                problems.isEmpty() ? List.of() : List.of(ofHosts(context, ID + "hosts", problems)));
    }

    private List<CheckResult> outOfService(StepContext context, List<String> going, List<String> silent) {
        HostsInService hosts = probe.inService(context, going);
        return Stream.concat(hosts.problems().stream(), hosts.noneLeft(silent).stream())
                .toList();
    }

    /** Returns the open changes of other hosts that were not accepted. */
    List<Finding> openChanges(StepContext context, List<String> going, Optional<StoredPlan> approved) {
        return unaccepted(ofHosts(context, ID, probe.inService(context, going).problems()), approved);
    }

    /** Whether the answer depends on the health of other hosts, and has nothing to compare that with yet. */
    boolean lacksBaseline(StepContext context, List<String> going) {
        RunScope scope = RunScope.of(context);
        return scope.remainingNodes("all").stream()
                        .filter(node -> !going.contains(node))
                        .anyMatch(
                                node -> scope.cluster().rebootOf(node).health().isPresent())
                && !script.exists(context)
                && baselines.find(context.runId(), going).isEmpty();
    }

    /**
     * Asks now, and returns what speaks against the disruption and was not accepted.
     *
     * @param isDrainBegun whether the health of the other hosts may show a change of this run
     * @param takesBaseline whether that health is what later questions compare with, provided that nothing else is wrong
     */
    StopObstacles obstacles(
            StepContext context,
            List<String> going,
            Optional<StoredPlan> approved,
            boolean isDrainBegun,
            boolean takesBaseline) {
        Optional<RecordedCheck> ofScript = ofScript(context, ID, going);
        if (ofScript.isPresent()) {
            List<Finding> obstacles = unaccepted(ofScript.get(), approved);
            return new StopObstacles(
                    obstacles,
                    Map.of(),
                    !obstacles.isEmpty() && ofScript.get().results().get(0).has(CheckHint.TRANSIENT));
        }
        RemainingHosts hosts = probe.neighbours(
                context, going, approved.map(StoredPlan::findings).orElse(List.of()));
        RemainingHosts judged = isDrainBegun ? hosts.afterDrain(baselines.find(context.runId(), going)) : hosts;
        List<CheckResult> problems = new ArrayList<>(judged.problems());
        // a plan of an earlier release had no such warning that its approver could have accepted
        if (approved.filter(plan -> !checksOf(plan).isEmpty()).isPresent()) {
            problems.addAll(hosts.onlyCopies(going));
        }
        List<Finding> obstacles = unaccepted(ofHosts(context, ID, problems), approved);
        if (takesBaseline && obstacles.isEmpty()) {
            baselines.save(context, going, hosts.health());
        }
        return new StopObstacles(obstacles);
    }

    private static List<Finding> unaccepted(RecordedCheck now, Optional<StoredPlan> approved) {
        List<RecordedCheck> accepted = approved.map(SpareChecks::checksOf).orElse(List.of());
        return now.obstaclesDespite(accepted).stream()
                .flatMap(result -> now.finding(result).stream())
                .toList();
    }

    /** The approver of such a series saw which applications stop, but not as a warning. */
    private boolean isTurnOfOlderSeries(String runId) {
        return children.of(runId)
                .map(ChildRun::planned)
                .flatMap(planned -> plans.of(planned.runId()))
                .filter(plan -> checksOf(plan).isEmpty())
                .isPresent();
    }

    private Optional<RecordedCheck> ofScript(StepContext context, String id, List<String> going) {
        return script.ask(context, going)
                .map(answer -> new RecordedCheck(
                        id,
                        MayStopScript.NAME,
                        CheckOrder.WITHOUT_COMMAND,
                        answer.line(),
                        context.now(),
                        List.of(answer.result())));
    }

    private static RecordedCheck ofHosts(StepContext context, String id, List<CheckResult> results) {
        return new RecordedCheck(id, RemainingHosts.NAME, OF_HOSTS, "", context.now(), results);
    }

    private static List<RecordedCheck> checksOf(StoredPlan plan) {
        return plan.document().checks().stream()
                .filter(check -> check.id().startsWith(ID))
                .toList();
    }
}

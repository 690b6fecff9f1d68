package io.quiesce.steps.disruption;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunWarnings;
import io.quiesce.steps.support.StopObstacles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Checks whether the cluster can spare nodes. The plan shows the results, and a warning that the approver has accepted
 * no longer counts. A stack written in Java probes its hosts itself. Thread-safe.
 */
@Component
record MayStopChecks(MayStopScript script, RemainingHostsProbe probe, RunWarnings warnings) {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The prefix of the ids of these checks. */
    private static final String ID = "may-stop/";

    /** Quiesce knows nothing of the data on plain hosts, so an approver may accept whatever is found. */
    private static final CheckDefinition OF_HOSTS =
            new CheckDefinition("", true, "", Duration.ZERO, true, FindingSeverity.NEEDS_CONSENT);

    /**
     * Runs the checks and stores them for the plan. Returns findings that say where applications were running.
     *
     * @param groups the nodes that go together, for each disruption of the runbook
     */
    List<Finding> plan(Run run, List<List<String>> groups, List<Finding> found) {
        List<RecordedCheck> checks = new ArrayList<>();
        List<Finding> running = new ArrayList<>();
        for (List<String> going : groups) {
            // the plan of a series merges the checks of its turns by id
            String id = ID + groups.indexOf(going);
            Optional<RecordedCheck> ofScript = runScriptCheck(run, id, going);
            RemainingHosts hosts = ofScript.isPresent()
                    ? probe.probeCompletedHosts(run, going)
                    : probe.neighbours(run, going, found, true);
            List<CheckResult> problems = new ArrayList<>(hosts.problems());
            if (ofScript.isEmpty()) {
                problems.addAll(hosts.onlyCopies(going));
            }
            problems.addAll(outOfService(run, going, hosts.silent()));
            ofScript.ifPresent(checks::add);
            if (ofScript.isEmpty() || !problems.isEmpty()) {
                checks.add(hostsCheck(run, id + "/hosts", problems.isEmpty() ? List.of(hosts.allWell()) : problems));
            }
            running.addAll(hosts.seenRunning());
        }
        run.memory().checks().replace(ID, checks);
        return running;
    }

    /** Like {@link #plan}, for a stack written in Java: checks the open changes, and runs a site's own script. */
    void planBesideStack(Run run, List<List<String>> groups) {
        List<RecordedCheck> checks = new ArrayList<>();
        groups.forEach(
                going -> runScriptCheck(run, ID + groups.indexOf(going), going).ifPresent(checks::add));
        List<CheckResult> problems = groups.stream()
                .flatMap(going -> outOfService(run, going, List.of()).stream())
                .distinct()
                .toList();
        if (!problems.isEmpty()) {
            checks.add(hostsCheck(run, ID + "hosts", problems));
        }
        run.memory().checks().replace(ID, checks);
    }

    /** Returns what the script {@code may-stop} objects to and the approver has not accepted; empty without a script. */
    Optional<StopObstacles> obstaclesOfScript(Run run, List<String> going, Optional<StoredPlan> approved) {
        return runScriptCheck(run, ID, going).map(check -> obstaclesIn(run, check, approved));
    }

    private List<CheckResult> outOfService(Run run, List<String> going, List<String> silent) {
        HostsInService hosts = probe.inService(run, going);
        return Stream.concat(hosts.problems().stream(), hosts.noneLeft(silent).stream())
                .toList();
    }

    /** Returns the open changes of other hosts that were not accepted. */
    List<Finding> openChanges(Run run, List<String> going, Optional<StoredPlan> approved) {
        return unaccepted(hostsCheck(run, ID, probe.inService(run, going).problems()), approved);
    }

    /** Whether the health checks of the other hosts apply, and no baseline has been saved for them yet. */
    boolean lacksBaseline(Run run, List<String> going) {
        RunScope scope = RunScope.of(run);
        return scope.remainingNodes("all").stream()
                        .filter(node -> !going.contains(node))
                        .anyMatch(
                                node -> scope.cluster().rebootOf(node).health().isPresent())
                && !script.exists(run)
                && HealthBaselines.find(run, going).isEmpty();
    }

    /**
     * Runs the checks now, and returns the problems that the approver has not accepted.
     *
     * @param drained the nodes that this run has begun to drain, which may affect the health of the other hosts
     * @param takesBaseline whether to save that health as the baseline, provided that nothing else is wrong
     */
    StopObstacles obstacles(
            Run run, List<String> going, Optional<StoredPlan> approved, Set<String> drained, boolean takesBaseline) {
        Optional<StopObstacles> ofScript = obstaclesOfScript(run, going, approved);
        if (ofScript.isPresent()) {
            return ofScript.get();
        }
        RemainingHosts hosts =
                probe.neighbours(run, going, approved.map(StoredPlan::findings).orElse(List.of()), false);
        RemainingHosts judged = drained.isEmpty() ? hosts : hosts.afterDrain(HealthBaselines.find(run, going), drained);
        List<CheckResult> problems = new ArrayList<>(judged.problems());
        // a plan without these checks could not have had this warning accepted
        if (approved.filter(plan -> !checksOf(plan).isEmpty()).isPresent()) {
            problems.addAll(hosts.onlyCopies(going));
        }
        StopObstacles obstacles = obstaclesIn(run, hostsCheck(run, ID, problems), approved);
        if (takesBaseline && obstacles.findings().isEmpty()) {
            HealthBaselines.save(run, going, hosts.health());
        }
        return obstacles;
    }

    private StopObstacles obstaclesIn(Run run, RecordedCheck now, Optional<StoredPlan> approved) {
        List<Finding> obstacles = unaccepted(now, approved);
        List<RecordedCheck> accepted = approved.map(MayStopChecks::checksOf).orElse(List.of());
        return new StopObstacles(
                obstacles, Map.of(), !obstacles.isEmpty() && warnings.find(run).mayPass(now, accepted));
    }

    private static List<Finding> unaccepted(RecordedCheck now, Optional<StoredPlan> approved) {
        List<RecordedCheck> accepted = approved.map(MayStopChecks::checksOf).orElse(List.of());
        return now.obstaclesDespite(accepted).stream()
                .flatMap(result -> now.finding(result).stream())
                .toList();
    }

    private Optional<RecordedCheck> runScriptCheck(Run run, String id, List<String> going) {
        return script.ask(run, going)
                .map(answer -> new RecordedCheck(
                        id,
                        MayStopScript.NAME,
                        CheckDefinition.WITHOUT_COMMAND,
                        answer.line(),
                        run.now(),
                        List.of(answer.result())))
                .map(check -> warnings.find(run).tolerate(check));
    }

    private static RecordedCheck hostsCheck(Run run, String id, List<CheckResult> results) {
        return new RecordedCheck(id, RemainingHosts.NAME, OF_HOSTS, "", run.now(), results);
    }

    private static List<RecordedCheck> checksOf(StoredPlan plan) {
        return plan.document().checks().stream()
                .filter(check -> check.id().startsWith(ID))
                .toList();
    }
}

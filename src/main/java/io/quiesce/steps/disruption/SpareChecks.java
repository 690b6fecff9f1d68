package io.quiesce.steps.disruption;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Answers the question for a stack that has no Java, in the form of checks. The plan shows them, and a warning that its
 * approver has accepted no longer counts. Thread-safe.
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

    SpareChecks(
            MayStopScript script, RemainingHostsProbe probe, CheckResults results, Plans plans, ChildRuns children) {
        this.script = script;
        this.probe = probe;
        this.results = results;
        this.plans = plans;
        this.children = children;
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
            ofScript.ifPresent(checks::add);
            if (ofScript.isEmpty() || !problems.isEmpty()) {
                checks.add(ofHosts(context, id + "/hosts", problems.isEmpty() ? List.of(hosts.allWell()) : problems));
            }
            running.addAll(hosts.seenRunning());
        }
        results.replace(context.runId(), ID, checks);
        return running;
    }

    /** Asks now, and returns what speaks against the disruption and was not accepted. */
    List<Finding> obstacles(StepContext context, List<String> going, Optional<StoredPlan> approved) {
        List<RecordedCheck> accepted = approved.map(SpareChecks::checksOf).orElse(List.of());
        RecordedCheck now = ofScript(context, ID, going).orElseGet(() -> {
            RemainingHosts hosts = probe.neighbours(
                    context, going, approved.map(StoredPlan::findings).orElse(List.of()));
            List<CheckResult> problems = new ArrayList<>(hosts.problems());
            // a plan of an earlier release had no such warning that its approver could have accepted
            if (!accepted.isEmpty()) {
                problems.addAll(hosts.onlyCopies(going));
            }
            return ofHosts(context, ID, problems);
        });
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

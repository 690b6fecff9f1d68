package io.quiesce.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.ActReceipt;
import io.quiesce.hosts.Applications;
import io.quiesce.inventory.Application;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Halt applications",
        text = "The step halts the applications of the inventory, one after the other in their order, on each of "
                + "the chosen nodes where they run. It waits until it sees that they are halted. It remembers which "
                + "ran where, so that Start applications starts just these.",
        parts = ChosenNodes.class,
        destructive = true,
        plan = true)
@Component
final class HaltApplications implements Step {

    static final String BEAN = "haltApplications";
    private static final String SKIPPING = "They go on using the storage while the run goes on.";
    private static final Duration SHORTEST = Duration.ofMillis(500);
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private final AnyPlan plans;
    private final ChosenNodes nodes;
    private final RunValues records;
    private final DrainSettings settings;
    private final FanOut fanOut;
    private final Transcript transcript;
    private final Clock clock;

    HaltApplications(
            AnyPlan plans,
            ChosenNodes nodes,
            RunValues records,
            DrainSettings settings,
            FanOut fanOut,
            Transcript transcript,
            Clock clock) {
        this.plans = plans;
        this.nodes = nodes;
        this.records = records;
        this.settings = settings;
        this.fanOut = fanOut;
        this.transcript = transcript;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        plans.of(assignment.rootId()); // throws unless the plan is approved
        RunScope scope = nodes.scope(assignment.rootId());
        List<Target> chosen = nodes.of(assignment, scope);
        return chosen.isEmpty() ? Outcome.done() : haltNext(assignment, scope, chosen);
    }

    private Outcome haltNext(Assignment assignment, RunScope scope, List<Target> chosen) {
        Applications applications = new Applications(assignment.runner());
        for (Application application : scope.remainingApplications()) {
            Map<Target, Reading<Boolean>> runs = fanOut.over(chosen, target -> applications.runs(target, application));
            List<Target> running = new ArrayList<>();
            Map<Target, String> silent = new TreeMap<>();
            runs.forEach((target, reading) -> {
                if (reading instanceof Reading.NotRead<Boolean> unread) {
                    silent.put(target, unread.why());
                } else if (reading.orElseThrow()) {
                    running.add(target);
                }
            });
            if (!silent.isEmpty()) {
                return Outcome.disturbed(Failures.onNodes(name(), silent, SKIPPING));
            }
            if (!running.isEmpty()) {
                return halt(assignment, applications, application, running);
            }
        }
        return Outcome.done();
    }

    private Outcome halt(
            Assignment assignment, Applications applications, Application application, List<Target> running) {
        plans.require(assignment, BEAN);
        running.forEach(target ->
                records.halted(assignment.rootId(), new HaltedApplication(target.node(), application.name())));
        Map<Target, String> refused = new TreeMap<>();
        fanOut.over(running, target -> applications.halt(target, application)).forEach((target, reading) -> {
            ActReceipt receipt = reading.asOptional().orElse(null);
            if (receipt != null && !receipt.accepted()) {
                refused.put(target, application.name() + " could not be halted: " + receipt.lastLine());
            }
        });
        return refused.isEmpty()
                ? awaitHalt(assignment, application, running)
                : Outcome.failed(Failures.onNodes(name(), refused, SKIPPING));
    }

    private Outcome awaitHalt(Assignment assignment, Application application, List<Target> running) {
        // applications halt one after the other, and each gets the full timeout
        Instant asked = transcript
                .lastRequest(assignment.rootId(), assignment.step(), assignment.since())
                .orElse(assignment.since());
        Duration waited = Duration.between(asked, Instant.now(clock));
        if (waited.compareTo(settings.downWithin()) < 0) {
            return Outcome.again(Pauses.after(waited, SHORTEST, LONGEST));
        }
        Map<Target, String> overdue = new TreeMap<>();
        running.forEach(target -> overdue.put(target, application.name() + " still runs"));
        return Outcome.failed(Failures.onNodes(name(), overdue, SKIPPING));
    }
}

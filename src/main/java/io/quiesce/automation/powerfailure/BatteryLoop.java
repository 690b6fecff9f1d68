package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.BatteryMove.Kind;
import io.quiesce.automation.powerfailure.Situation.Shutdown;
import io.quiesce.automation.powerfailure.Situation.Stage;
import io.quiesce.core.command.Target;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.steps.machines.HostWatch;
import io.quiesce.steps.machines.HostWatch.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Applies {@link BatteryPolicy} to a power failure until it says to wait. Runs each second, and at each report. */
@Component
final class BatteryLoop {

    private static final Duration PROBE_EVERY = Duration.ofSeconds(10);
    private static final Duration PROBE_LATER_EVERY = Duration.ofMinutes(1);
    private static final int MAX_MOVES = 50;

    /**
     * One monitor per cluster or site, so that a report and the timer do not probe the same hosts at once. Different
     * engines are coordinated through the database.
     */
    private final Map<String, Object> monitors = new ConcurrentHashMap<>();

    private final PowerFailureRows failures;
    private final PowerFailureRuns runs;
    private final SituationReader situations;
    private final BatteryMoves moves;
    private final Preemption preemption;
    private final ShutdownRuns shutdowns;
    private final HostWatch watch;
    private final PowerAlarms alarms;
    private final Downtimes downtimes;

    BatteryLoop(
            PowerFailureRows failures,
            PowerFailureRuns runs,
            SituationReader situations,
            BatteryMoves moves,
            Preemption preemption,
            ShutdownRuns shutdowns,
            HostWatch watch,
            PowerAlarms alarms,
            Downtimes downtimes) {
        this.failures = failures;
        this.runs = runs;
        this.situations = situations;
        this.moves = moves;
        this.preemption = preemption;
        this.shutdowns = shutdowns;
        this.watch = watch;
        this.alarms = alarms;
        this.downtimes = downtimes;
    }

    /** Returns the clusters and sites for which something may be left to do. */
    List<String> open() {
        return Stream.concat(
                        failures.findUnsettled().stream().map(PowerFailure::cluster),
                        runs.findYielding().stream().map(PowerFailureRuns.Yielding::reported))
                .distinct()
                .toList();
    }

    /** Returns the response to a report; empty if there is nothing to do, or if other engines won every race. */
    Optional<PowerReportOutcome> run(String name, boolean isReport) {
        downtimes.catchUp();
        synchronized (monitors.computeIfAbsent(name, any -> new Object())) {
            return repeatMoves(name, isReport);
        }
    }

    private Optional<PowerReportOutcome> repeatMoves(String name, boolean isReport) {
        Optional<PowerReportOutcome> answer = Optional.empty();
        Situation probed = null;
        for (int round = 0; round < MAX_MOVES; round++) {
            preemption.advance(name);
            PowerFailure failure = failures.find(name).orElse(null);
            if (failure == null || (failure.isSettled() && !isReport)) {
                break;
            }
            Situation facts = situations.read(failure);
            BatteryMove move = BatteryPolicy.next(facts);
            boolean waits = move.kind() == Kind.WAIT && !failure.isSettled();
            // every move but a wait needs a new probe, and another if the shutdown ended during that probe
            boolean isStale = probed == null || !probed.ended().equals(facts.ended());
            if (isStale && failure.isOngoing(facts.now()) && (isReport || !waits || isProbeDue(facts))) {
                probe(facts);
                probed = facts;
                continue;
            }
            BatteryMove made = waits ? move : moves.make(move, facts).orElse(null);
            answer = answer.isEmpty() && made != null ? made.answer() : answer;
            if (made != null && (made.kind() == Kind.WAIT || made.kind().settles())) {
                boolean isOfSite = facts.running().filter(Shutdown::isOfSite).isPresent();
                answer.filter(any -> isReport || move.kind() == Kind.START)
                        .ifPresent(outcome -> alarms.announceOutcome(failure, outcome, isOfSite));
                break;
            }
        }
        return answer;
    }

    private boolean isProbeDue(Situation facts) {
        boolean isFresh = BatteryPolicy.isFresh(facts.failure(), facts.now());
        return watch.isOlderThan(facts.failure().cluster(), isFresh ? PROBE_EVERY : PROBE_LATER_EVERY);
    }

    private void probe(Situation facts) {
        PowerFailure failure = facts.failure();
        String name = failure.cluster();
        Optional<Shutdown> shutdown = facts.running().or(facts::ended);
        List<Target> bmcs = facts.questions().stream()
                .flatMap(question -> question.plan().stream())
                .flatMap(plan -> plan.silentBmcs().stream())
                .toList();
        boolean needsAll = facts.running()
                .map(run -> !bmcs.isEmpty() || (facts.goesOn() && run.stage() == Stage.APPROVED))
                .orElse(shutdown.isPresent());
        Instant since = shutdown.map(Shutdown::since)
                .filter(failure.failedAt()::isAfter)
                .orElse(failure.failedAt());
        boolean backendToo = shutdowns.includesBackend(name);
        var scope = new Scope(
                shutdowns.clustersOf(name), backendToo, needsAll, since, bmcs, runs.findBootRequests(failure));
        watch.probe(name, scope, shutdown.map(Shutdown::run), failure.reportedBy());
    }
}

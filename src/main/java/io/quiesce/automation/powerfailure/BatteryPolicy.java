package io.quiesce.automation.powerfailure;

import static io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState.ignored;
import static io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState.off;
import static io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState.refused;
import static io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState.running;

import io.quiesce.automation.powerfailure.BatteryMove.Kind;
import io.quiesce.automation.powerfailure.PowerFailureRuns.Link;
import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.Situation.Holder;
import io.quiesce.automation.powerfailure.Situation.Host;
import io.quiesce.automation.powerfailure.Situation.Question;
import io.quiesce.automation.powerfailure.Situation.Shutdown;
import io.quiesce.automation.powerfailure.Situation.Stage;
import io.quiesce.automation.powerfailure.Situation.Topic;
import io.quiesce.automation.powerfailure.Situation.WaitingPlan;
import io.quiesce.core.command.Target;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.steps.machines.HostPart;
import io.quiesce.steps.machines.WatchedHost;
import io.quiesce.steps.support.Sighting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the next move during a power failure. Pure: {@link BatteryLoop} gathers the facts and applies the move. */
final class BatteryPolicy {

    /**
     * The maximum age at which a report can start an unattended shutdown. If the last report is older when Quiesce
     * starts, the failure is in doubt.
     */
    static final Duration FRESH = Duration.ofMinutes(30);

    /** How long a run that must yield to the shutdown may take to restore its node, or to finish a change. */
    private static final Duration GRACE = Duration.ofMinutes(5);

    /** The minimum interval between two plans. A report that follows the previous one sooner raises no new alarm. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    /** How long a host must be silent to count as dead. A live host may miss a probe or two. */
    private static final Duration SILENCE = Duration.ofSeconds(20);

    private static final Duration SILENCE_OF_CLUSTER = Duration.ofMinutes(2);

    /** Limits how often an intermittent BMC can cause a new run with a new plan. */
    private static final int MAX_REPLACED_FOR_BMC = 3;

    static final String OVER = "The power was reported back. This report repeats an earlier one, and is ignored.";
    static final String IN_DOUBT =
            "The power may be back: the hosts have booted since the last report, or Quiesce was restarted long after it.";
    private static final String STOPPED =
            "The shutdown for this power failure was stopped. A repeated report does not start another. Start one manually, or first report that the power is back.";
    private static final String SWITCHED_ON =
            "The cluster was shut down or restarted since the last report. Only a new report starts a shutdown.";
    private static final String ENDING =
            "The run %s is being ended, which takes about five minutes at most. The shutdown then starts automatically.";

    private final Situation facts;
    private final PowerFailure failure;
    private final List<WatchedHost> seen;
    private final boolean isStopped;

    private BatteryPolicy(Situation facts) {
        this.facts = facts;
        this.failure = facts.failure();
        this.seen = facts.hosts().stream().map(Host::seen).toList();
        this.isStopped =
                facts.ended().filter(last -> last.stage() == Stage.STOPPED).isPresent();
    }

    static BatteryMove next(Situation facts) {
        return new BatteryPolicy(facts).next();
    }

    private BatteryMove next() {
        if (!failure.isOngoing(facts.now())) {
            return whenOver();
        }
        if (isInDoubt(failure, facts.engineStart(), seen)) {
            return Kind.DOUBT
                    .forRun(facts.running().map(Shutdown::run).orElse(""))
                    .withResponse(facts, ignored, IN_DOUBT);
        }
        if (hasClusterBooted(seen, failure.failedAt())) {
            return Kind.NEW_FAILURE.forRun("");
        }
        return facts.running()
                .map(this::duringShutdown)
                .or(() -> facts.ended().map(this::afterShutdown))
                .orElseGet(this::beforeShutdown);
    }

    static boolean isInDoubt(PowerFailure failure, Instant engineStart, List<WatchedHost> hosts) {
        return failure.isInDoubt() || !isFresh(failure, engineStart) || hasClusterBooted(hosts, failure.reportedAt());
    }

    static boolean isFresh(PowerFailure failure, Instant time) {
        return !time.isAfter(failure.reportedAt().plus(FRESH));
    }

    /** Whether all answering hosts of some cluster have booted since then, at least one of them without a known cause. */
    private static boolean hasClusterBooted(List<WatchedHost> hosts, Instant since) {
        Set<String> stayedUp = clustersOf(hosts, host -> host.isUpSince(since));
        return !stayedUp.containsAll(clustersOf(hosts, host -> host.hasUnexplainedBoot(since)));
    }

    private static Set<String> clustersOf(List<WatchedHost> hosts, Predicate<WatchedHost> test) {
        return hosts.stream().filter(test).map(host -> host.target().cluster()).collect(Collectors.toSet());
    }

    /**
     * Once the failure is over, rejects the waiting plan of a shutdown that Quiesce started. A shutdown that is
     * approved, or that a person started, is left to the gate and to people.
     */
    private BatteryMove whenOver() {
        Optional<String> own = facts.running()
                .filter(run -> run.isOwn() && run.stage() == Stage.UNAPPROVED)
                .map(Shutdown::run);
        return facts.questions().stream()
                .filter(question -> question.task().isPlan()
                        && own.equals(Optional.of(question.task().run())))
                .map(plan -> Kind.REJECT.forRun(own.orElseThrow(), plan))
                .findFirst()
                .orElse((own.isPresent() ? Kind.WAIT : Kind.DONE).forRun("").withResponse(facts, ignored, OVER));
    }

    private BatteryMove beforeShutdown() {
        if (facts.startedSince().contains(RunbookPurpose.RESTART)) {
            return Kind.DONE.forRun("").withResponse(facts, ignored, SWITCHED_ON);
        }
        return endBlockingRuns()
                .or(() -> finishIfOff("", host -> host.seen().isProvedOff()))
                .orElse(Kind.START.forRun(""));
    }

    /**
     * Ends the runs that hold a lock which the shutdown needs, and waits for them. This needs an approval in advance.
     * The shutdown of a site starts without waiting for runs on its individual clusters.
     */
    private Optional<BatteryMove> endBlockingRuns() {
        List<Holder> holders = facts.approval().isPresent() ? facts.holders() : List.of();
        return holders.stream()
                .filter(holder -> !holder.yields())
                .map(holder -> Kind.END_RUN.forRun(holder.run()))
                .findFirst()
                .or(() -> holders.stream()
                        .filter(Holder::blocksStart)
                        .map(holder ->
                                Kind.WAIT.forRun("").withResponse(facts, refused, ENDING.formatted(holder.run())))
                        .findFirst());
    }

    /**
     * Reports the cluster as off if all its hosts to shut down are off. Does not while a run is still yielding, because
     * that run may be powering a host on.
     */
    private Optional<BatteryMove> finishIfOff(String run, Predicate<Host> isOff) {
        List<Host> going = facts.hosts(host -> host.seen().goesOff());
        return going.isEmpty()
                        || !going.stream().allMatch(isOff)
                        || facts.holders().stream().anyMatch(Holder::yields)
                ? Optional.empty()
                : Optional.of(Kind.DONE.forRun(run).withResponse(facts, off, "The cluster is already off."));
    }

    private BatteryMove duringShutdown(Shutdown shutdown) {
        String run = shutdown.run();
        if (shutdown.isOfSite()) {
            return facts.questions().stream()
                    .filter(question -> question.topic() == Topic.POWER_IS_BACK
                            && question.cluster().equals(failure.cluster()))
                    .map(question -> Kind.RETRY.forRun(run, question))
                    .findFirst()
                    .orElseGet(() -> progress(Kind.DONE, shutdown, "The shutdown of its site is in progress."));
        }
        boolean isDraft = shutdown.stage() == Stage.UNAPPROVED && !shutdown.isOwn();
        if (isDraft && isStopped) {
            return Kind.DONE.forRun(run).withResponse(facts, ignored, STOPPED);
        }
        if (facts.approval().isPresent() && (isDraft || shutdown.isHeld() || isOutdated(shutdown))) {
            return Kind.END_RUN.forRun(run);
        }
        Instant joinedAt = shutdown.link()
                .filter(link -> link.belongsTo(failure))
                .map(Link::reportedAt)
                .orElse(Instant.EPOCH);
        if (joinedAt.isBefore(failure.reportedAt())) {
            return (joinedAt.plus(PAUSE).isAfter(failure.reportedAt()) ? Kind.JOIN : Kind.JOIN_WITH_ALARM).forRun(run);
        }
        return endBlockingRuns()
                .filter(any -> shutdown.isOwn())
                .or(() -> facts.goesOn() ? leaveOutOrRepeatHosts(run) : Optional.empty())
                .or(() -> facts.questions().stream()
                        .map(question -> answer(shutdown, question).forRun(run, question))
                        .filter(move -> move.kind() != Kind.WAIT)
                        .findFirst())
                .orElseGet(() -> progress(Kind.WAIT, shutdown, "A shutdown is already in progress."));
    }

    /**
     * Whether the battery ran out during this shutdown: a cluster has booted since it began, and none of the hosts that
     * it works on has stayed up.
     */
    private boolean isOutdated(Shutdown shutdown) {
        return hasClusterBooted(seen, shutdown.since())
                && facts.hosts(host -> host.part().isWorkedOn() && host.seen().isUpSince(shutdown.since()))
                        .isEmpty();
    }

    private Optional<BatteryMove> leaveOutOrRepeatHosts(String run) {
        List<Host> dead = facts.hosts(host -> (host.part() == HostPart.DISPENSABLE && isDead(host.seen()))
                || (host.part() == HostPart.UNFLUSHED && host.seen().isProvedOff()));
        List<Host> ready = facts.hosts(host -> host.part() == HostPart.LEFT_BEHIND
                && isOn(host)
                && !host.seen().isPatching());
        return Stream.of(Kind.LEAVE_OUT.forRun(run, targets(dead)), Kind.REPEAT_TURN.forRun(run, targets(ready)))
                .filter(move -> !move.hosts().isEmpty())
                .findFirst();
    }

    /**
     * Whether a silent host counts as dead. If its whole cluster is silent, the network may have failed instead. The
     * host then counts only after a longer timeout, if its BMC is silent too and another cluster responds.
     */
    private boolean isDead(WatchedHost host) {
        Set<String> heard = clustersOf(seen, other -> other.answers() || other.isProvedOff());
        Duration timeout = host.sighting().isThrottled() ? Sighting.THROTTLE_TIMEOUT : SILENCE;
        return heard.contains(host.target().cluster())
                ? host.isProvedOff() || host.silence().compareTo(timeout) >= 0
                : !heard.isEmpty() && !host.hasBmcAnswered() && host.silence().compareTo(SILENCE_OF_CLUSTER) >= 0;
    }

    private Kind answer(Shutdown shutdown, Question question) {
        OpenTask task = question.task();
        Kind byPeople = task.isTold() ? Kind.WAIT : Kind.TELL_PEOPLE;
        if (question.plan().isEmpty()) {
            boolean isSettled = question.topic() == Topic.POWER_IS_BACK
                    || (question.topic() == Topic.LEFT_OUT && facts.goesOn() && !task.isClaimed());
            return isSettled ? Kind.RETRY : byPeople;
        }
        WaitingPlan plan = question.plan().get();
        boolean isFromBefore = plan.madeAt().isBefore(failure.failedAt());
        if (facts.approval().isPresent()
                && (isFromBefore || plan.hasChanged())
                && !(task.isClaimed() && shutdown.isOwn())) {
            return Kind.PLAN_AFRESH;
        }
        if (plan.isCovered() && !isFromBefore && !task.isTold()) {
            return Kind.APPROVE;
        }
        boolean mayReplace = (shutdown.isOwn() || facts.approval().isPresent())
                && !task.isClaimed()
                && isFresh(failure, facts.now());
        return mayReplace && task.isTold() && mayHaveImproved(plan, shutdown) ? Kind.PLAN_AFRESH : byPeople;
    }

    /**
     * Whether a new plan might pass where this one did not. For example, BMCs may answer now: a management network is
     * often slow just after the switch to battery.
     */
    private boolean mayHaveImproved(WaitingPlan plan, Shutdown shutdown) {
        Instant due = plan.madeAt().plus(PAUSE);
        boolean bmcsAnswer = !plan.silentBmcs().isEmpty()
                && targets(facts.hosts(host -> host.seen().hasBmcAnswered())).containsAll(plan.silentBmcs());
        return (facts.goesOn() && !facts.now().isBefore(due))
                || (plan.isBlocked() && !failure.reportedAt().isBefore(due))
                || (bmcsAnswer && facts.approval().isPresent() && shutdown.replaced() < MAX_REPLACED_FOR_BMC);
    }

    private BatteryMove progress(Kind kind, Shutdown shutdown, String text) {
        BatteryMove move = kind.forRun(shutdown.run());
        if (!facts.questions().isEmpty()) {
            return move.withResponse(
                    facts,
                    refused,
                    facts.questions().stream()
                            .map(question -> "The %s %s is waiting for an answer. %s"
                                    .formatted(
                                            question.task().isPlan() ? "plan for" : "shutdown of",
                                            question.cluster(),
                                            question.cause()))
                            .collect(Collectors.joining(" ")));
        }
        boolean isUnapproved = shutdown.stage() == Stage.UNAPPROVED;
        return isUnapproved && shutdown.replaced() > 0
                ? move.withResponse(facts, refused, "The last plan could not be approved, and is being made again.")
                : move.withResponse(facts, running, text, isUnapproved || !leftOn().isEmpty());
    }

    /** Decides what follows an ended shutdown. Without a new report, only hosts that it left out are shut down. */
    private BatteryMove afterShutdown(Shutdown last) {
        String run = last.run();
        boolean isComingUp = seen.stream().anyMatch(host -> host.hasUnexplainedBoot(failure.reportedAt()));
        if (isStopped || isComingUp || !facts.startedSince().isEmpty()) {
            return Kind.DONE.forRun(run).withResponse(facts, ignored, isStopped ? STOPPED : SWITCHED_ON);
        }
        boolean isReportedAgain = failure.reportedAt().isAfter(last.since());
        List<Host> othersOn = facts.hosts(host -> isOn(host) && !host.part().isLeftOut());
        if (othersOn.stream()
                .anyMatch(host -> leftOn().isEmpty() || !host.seen().isUpSince(last.since()))) {
            return isReportedAgain
                    ? Kind.NEW_FAILURE.forRun("")
                    : Kind.DONE.forRun(run).withResponse(facts, ignored, SWITCHED_ON);
        }
        if (leftOn().stream().anyMatch(host -> !host.seen().isPatching())) {
            return endBlockingRuns().orElse(Kind.START.forRun(""));
        }
        // unless its BMC confirms it, a silent host counts as off only if it was told to power off
        return endBlockingRuns()
                .filter(any -> isReportedAgain)
                .or(() -> finishIfOff(
                        run,
                        host -> host.seen().isProvedOff()
                                || (host.seen().isDown() && !host.part().isLeftOut())))
                .orElseGet(() -> leftOn().isEmpty()
                        ? (isFresh(failure, facts.now()) ? Kind.WAIT : Kind.DONE)
                                .forRun(run)
                                .withResponse(facts, refused, "No host answers, but not all are known to be off.")
                        : Kind.WAIT
                                .forRun(run)
                                .withResponse(
                                        facts,
                                        running,
                                        "A host that was left out is shut down when its patch ends.",
                                        true));
    }

    private List<Host> leftOn() {
        return facts.hosts(host -> isOn(host) && host.part().isLeftOut());
    }

    private static boolean isOn(Host host) {
        return host.seen().goesOff() && host.seen().answers();
    }

    private static List<Target> targets(List<Host> hosts) {
        return hosts.stream().map(host -> host.seen().target()).toList();
    }

    /**
     * The next step in ending a run for {@link Kind#END_RUN}. A skip lets the run restore its node without a patch or
     * reboot.
     */
    enum Yield {
        WAIT,
        SKIP,
        ABORT
    }

    /**
     * The state of a run that must end to make way for the shutdown, or of one of its child runs.
     *
     * @param isOnNode whether the run is about single nodes, and not about the whole cluster
     * @param isChanging whether one of its changes has not been seen to end
     * @param isRefused whether it asks because its next disruption was refused for the power failure
     * @param reboots whether its diagram puts the node back if that disruption is skipped
     */
    record YieldingRunState(
            boolean isOnNode,
            boolean hasChanged,
            boolean isChanging,
            boolean asks,
            boolean isRefused,
            boolean reboots) {}

    /** @param isUrgent whether the failure is neither over nor in doubt */
    static Yield howToEnd(YieldingRunState yieldingRunState, Duration waited, boolean isUrgent) {
        if (!yieldingRunState.hasChanged() || (isUrgent && waited.compareTo(GRACE) >= 0)) {
            return Yield.ABORT;
        }
        if (yieldingRunState.isRefused()) {
            // a yielding run's disruptions are refused even after the power is back, so a retry cannot help
            return yieldingRunState.reboots() ? Yield.SKIP : Yield.ABORT;
        }
        // nobody may be there to answer
        boolean ends =
                yieldingRunState.isOnNode() ? yieldingRunState.asks() && isUrgent : !yieldingRunState.isChanging();
        return ends ? Yield.ABORT : Yield.WAIT;
    }
}

package io.quiesce.steps.disruption;

import static io.quiesce.steps.support.StepFailureReason.CANNOT_SPARE;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.SentCommands;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ReturnReason;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunValues;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.steps.support.StopObstacles;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Asks the cluster's stack whether it can spare nodes. A refusal is polled for a while before the step fails,
 * unless the run can return a drained node and waiting cannot help.
 */
@Component
final class LiveMayStop implements MayStop {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(3);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final String WAIT = "checks";
    private static final int MAX_NAMED = 5;
    private static final String RETRY_OVERRULES =
            "Retry only once the power is back: a retry continues even if nobody has reported that.";

    private final List<StackSupport> stacks;
    private final MayStopChecks checks;
    private final RefusedNodes refused;
    private final Plans plans;
    private final DeployedDiagram diagrams;
    private final OpenChangeProbe openChanges;
    private final Battery battery;
    private final Waits waits;
    private final RunbookVersions versions;
    private final SentCommands commands;
    private final RunValues values;
    private final DrainSettings settings;
    private final StackPreflight preflight;
    private final NodeReturn nodeReturn;

    LiveMayStop(
            List<StackSupport> stacks,
            MayStopChecks checks,
            RefusedNodes refused,
            Plans plans,
            DeployedDiagram diagrams,
            OpenChangeProbe openChanges,
            Battery battery,
            Waits waits,
            RunbookVersions versions,
            SentCommands commands,
            RunValues values,
            DrainSettings settings,
            StackPreflight preflight,
            NodeReturn nodeReturn) {
        this.stacks = stacks;
        this.checks = checks;
        this.refused = refused;
        this.plans = plans;
        this.diagrams = diagrams;
        this.openChanges = openChanges;
        this.battery = battery;
        this.waits = waits;
        this.versions = versions;
        this.commands = commands;
        this.values = values;
        this.settings = settings;
        this.preflight = preflight;
        this.nodeReturn = nodeReturn;
    }

    @Override
    public Optional<Outcome> ask(StepContext context, String step, Collection<Target> going) {
        return answer(context, step, going, false);
    }

    @Override
    public Optional<Outcome> awaitDrain(StepContext context, String step, Collection<Target> going) {
        if (going.isEmpty() || javaStack(RunScope.of(context)).isPresent()) {
            return Optional.empty();
        }
        Outages outages = outages(context);
        List<String> group = outages.groupOf(going.stream().map(Target::node).toList());
        if (outages.isWholeShutdown(group) || !checks.lacksBaseline(context, group)) {
            return Optional.empty();
        }
        Duration left = settings.healthDelay().minus(context.waited());
        if (left.compareTo(Duration.ZERO) > 0
                && !drained(context, outages, group).isEmpty()
                && !battery.mustYield(context.runId())) {
            waits.show(context, WAIT, List.of("Waiting for the other hosts to detect the drain"));
            return Optional.of(Outcome.again(Collections.min(List.of(left, MAX_PAUSE))));
        }
        return answer(context, step, going, true);
    }

    private Optional<Outcome> answer(
            StepContext context, String step, Collection<Target> going, boolean takesBaseline) {
        List<String> nodes = going.stream().map(Target::node).toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        if (battery.mustYield(context.runId())) {
            return Optional.of(
                    refusalOnBattery(context, step, nodes, "This run ends, so that the shutdown can begin."));
        }
        if (going.stream().anyMatch(target -> isKeptInService(context, target))) {
            return Optional.of(Outcome.failed(refusal(
                    context, CANNOT_SPARE, step, nodes, "This was skipped at an earlier step. Skip it here too.")));
        }
        if (isHeldByBattery(context, nodes)) {
            return Optional.of(pollOr(
                    context,
                    PATIENCE,
                    List.of("The cluster runs on battery"),
                    () -> refusalOnBattery(context, step, nodes, RETRY_OVERRULES)));
        }
        StopObstacles obstacles = obstacles(context, going, nodes, takesBaseline);
        if (obstacles.findings().isEmpty()) {
            waits.end(context, WAIT);
            return Optional.empty();
        }
        return Optional.of(waitOrRefuse(context, step, nodes, obstacles));
    }

    /**
     * Polls again or fails. Unreadable output cuts the wait short, unless it comes from the nodes that are going down,
     * which may be drained already.
     */
    private Outcome waitOrRefuse(StepContext context, String step, List<String> nodes, StopObstacles obstacles) {
        FailureReason reason = javaStack(RunScope.of(context))
                .map(stack -> stack.failureReasonOf(obstacles.findings()))
                .orElse(CANNOT_SPARE);
        String why = Finding.sentences(obstacles.findings(), MAX_NAMED);
        List<String> unreadable = obstacles.unreadable().entrySet().stream()
                .filter(node -> !nodes.contains(node.getKey()))
                .map(node -> why.contains(node.getValue())
                        ? node.getKey()
                        : "%s (%s)".formatted(node.getKey(), Finding.abridged(node.getValue())))
                .sorted()
                .toList();
        if (!unreadable.isEmpty() && context.round() >= Waits.RETRIES_IF_UNREADABLE) {
            String text =
                    "%s Quiesce cannot read the output of %s.".formatted(why, Naming.firstFew(unreadable, MAX_NAMED));
            return Outcome.failed(refusal(context, reason, step, nodes, text));
        }
        List<String> awaited = obstacles.findings().stream()
                .map(finding -> finding.subject() + ": " + finding.text().replaceFirst("\\.$", ""))
                .toList();
        Duration patience = obstacles.isTransient()
                        && battery.onBatterySince(context.lock().cluster()).isEmpty()
                ? Collections.max(List.of(PATIENCE, Waits.limit(context)))
                : PATIENCE;
        List<String> passing = obstacles.isTransient() ? nodes : List.of();
        if ((!obstacles.mayPass() || context.waited().compareTo(patience) >= 0) && nodeReturn.isDue(context, nodes)) {
            return Outcome.failed(startReturn(context, step, nodes, why).withPassing(passing));
        }
        return pollOr(
                context,
                patience,
                awaited,
                () -> Outcome.failed(refusal(context, reason, step, nodes, why).withPassing(passing)));
    }

    private Failure startReturn(StepContext context, String step, List<String> nodes, String why) {
        waits.end(context, WAIT);
        context.note(Finding.abridged(cannotSpare(nodes, why) + " The run undoes the drain, without a reboot."));
        return Failure.of(ReturnReason.NOT_SPARED, step, cannotSpare(nodes, why))
                .onNodes(nodes);
    }

    /** Polls until the timeout, then refuses. Pauses grow to half the time waited, as a poll may probe every node. */
    private Outcome pollOr(StepContext context, Duration patience, List<String> awaited, Supplier<Outcome> refusal) {
        if (context.waited().compareTo(patience) >= 0) {
            return refusal.get();
        }
        waits.show(context, WAIT, awaited);
        return Outcome.again(Pauses.after(context.waited().multipliedBy(5), MIN_PAUSE, MAX_PAUSE));
    }

    private boolean isHeldByBattery(StepContext context, List<String> nodes) {
        RunScope scope = RunScope.of(context);
        return battery.onBatterySince(scope.cluster().name())
                .filter(failure -> !refused.isBatteryOverruled(context.runId(), failure))
                .map(failure -> outages(context))
                .filter(outages ->
                        DrawnDisruption.reboots(outages.actions()) || !outages.isWholeShutdown(outages.groupOf(nodes)))
                .isPresent();
    }

    private Outcome refusalOnBattery(StepContext context, String step, List<String> nodes, String advice) {
        refused.saveBatteryRefusal(context, nodes);
        return Outcome.failed(
                refusal(context, StepFailureReason.ON_BATTERY, step, nodes, "It runs on battery. " + advice));
    }

    @Override
    public boolean hasPassed(StepContext context, List<String> going, StoredPlan approved) {
        return checks.obstacles(
                        context,
                        going,
                        Optional.of(approved),
                        commands.hasChanged(context.runId(), going) ? Set.copyOf(going) : Set.of(),
                        false)
                .findings()
                .isEmpty();
    }

    @Override
    public boolean isKeptInService(StepContext context, Target target) {
        return refused.wasSkipped(context.runId(), target.node());
    }

    @Override
    public List<Finding> preflight(StepContext context, List<Finding> found, Collection<String> ofStack) {
        Outages outages = outages(context);
        List<List<String>> groups = Stream.concat(outages.groups().stream(), Stream.of(List.copyOf(ofStack)))
                .distinct()
                .filter(group -> !group.isEmpty() && !outages.isWholeShutdown(group))
                .toList();
        preflight.plan(context, outages, groups);
        if (groups.isEmpty()) {
            return List.of();
        }
        if (javaStack(outages.scope()).isEmpty()) {
            return checks.plan(context, groups, found);
        }
        checks.planBesideStack(context, groups);
        return List.of();
    }

    private StopObstacles obstacles(
            StepContext context, Collection<Target> going, List<String> nodes, boolean takesBaseline) {
        Outages outages = outages(context);
        List<String> group = outages.groupOf(nodes);
        List<Finding> patches = openChanges.runningPatches(context, going);
        if (!patches.isEmpty() || outages.isWholeShutdown(group)) {
            return new StopObstacles(patches);
        }
        Optional<StoredPlan> approved = plans.find(context.runId()).filter(plan -> plan.approvedBy() != null);
        StopObstacles ofStack = javaStack(outages.scope())
                .map(stack -> stack.findObstaclesToStopping(context, going))
                .map(found ->
                        found.notCoveredBy(approved.map(StoredPlan::findings).orElse(List.of())))
                .map(found -> found.findings().isEmpty()
                        ? checks.obstaclesOfScript(context, group, approved).orElse(found)
                        : found)
                .orElseGet(() ->
                        checks.obstacles(context, group, approved, drained(context, outages, group), takesBaseline));
        List<Finding> findings = new ArrayList<>(ofStack.findings());
        findings.addAll(checks.openChanges(context, group, approved));
        return new StopObstacles(
                findings, ofStack.unreadable(), ofStack.isTransient() && findings.equals(ofStack.findings()));
    }

    /** Any change on these nodes counts as the start of the drain, because a user's diagram need not mark its drain. */
    private Set<String> drained(StepContext context, Outages outages, List<String> group) {
        Set<String> nodes = new LinkedHashSet<>(outages.drainedThrough(group));
        nodes.addAll(values.drained(context.runId()));
        return commands.hasChanged(context.runId(), nodes) ? nodes : Set.of();
    }

    private Outages outages(StepContext context) {
        RunScope scope = RunScope.of(context);
        return new Outages(diagrams.readForRun(context.runId()).actions(), scope, () -> shutdownOf(scope.cluster()));
    }

    private List<DrawnAction> shutdownOf(Cluster cluster) {
        return versions.forStart(cluster.name(), cluster.stack().shutdownRunbook())
                .map(runbook -> runbook.outline().actions())
                .orElse(List.of());
    }

    private Optional<StackSupport> javaStack(RunScope scope) {
        return stacks.stream()
                .filter(stack -> stack.stack().equals(scope.cluster().stack()))
                .findFirst();
    }

    private Failure refusal(StepContext context, FailureReason reason, String step, List<String> nodes, String why) {
        waits.end(context, WAIT);
        refused.save(context, nodes);
        return Failure.of(reason, step, cannotSpare(nodes, why))
                .onNodes(nodes)
                .withSkipMeaning(
                        "%s is not taken down. A reboot runbook then starts again what it has stopped there; a stop runbook leaves that stopped."
                                .formatted(Naming.firstFew(nodes, MAX_NAMED)));
    }

    private static String cannotSpare(List<String> nodes, String why) {
        return "The cluster cannot spare %s now. %s".formatted(Naming.firstFew(nodes, MAX_NAMED), why);
    }
}

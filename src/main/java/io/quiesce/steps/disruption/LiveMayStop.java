package io.quiesce.steps.disruption;

import static io.quiesce.steps.support.StepFailureReason.CANNOT_SPARE;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.lease.Battery;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.steps.openchanges.OpenChangeProbe;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.steps.support.StopObstacles;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Puts the question to the cluster's stack, and polls a "no" for a while before a person is asked. */
@Component
final class LiveMayStop implements MayStop {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(3);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final String WAIT = "checks";
    private static final int MAX_NAMED = 5;
    private static final String RETRY_OVERRULES =
            "Retry only once the power is back: a retry goes on even if nobody has reported that.";

    private final List<StackSupport> stacks;
    private final SpareChecks checks;
    private final RefusedNodes refused;
    private final Plans plans;
    private final DeployedDiagram diagrams;
    private final OpenChangeProbe openChanges;
    private final Battery battery;
    private final Waits waits;

    LiveMayStop(
            List<StackSupport> stacks,
            SpareChecks checks,
            RefusedNodes refused,
            Plans plans,
            DeployedDiagram diagrams,
            OpenChangeProbe openChanges,
            Battery battery,
            Waits waits) {
        this.stacks = stacks;
        this.checks = checks;
        this.refused = refused;
        this.plans = plans;
        this.diagrams = diagrams;
        this.openChanges = openChanges;
        this.battery = battery;
        this.waits = waits;
    }

    @Override
    public Optional<Outcome> ask(StepContext context, String step, Collection<Target> going) {
        List<String> nodes = going.stream().map(Target::node).toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        if (battery.mustYield(context.runId())) {
            return Optional.of(
                    refusalOnBattery(context, step, nodes, "This run ends, so that the shutdown can begin."));
        }
        if (going.stream().anyMatch(target -> isKeptInService(context, target))) {
            return Optional.of(refusal(
                    context, CANNOT_SPARE, step, nodes, "This was skipped at an earlier step. Skip it here too."));
        }
        if (isHeldByBattery(context, nodes)) {
            return Optional.of(pollOr(
                    context,
                    List.of("The cluster runs on battery"),
                    () -> refusalOnBattery(context, step, nodes, RETRY_OVERRULES)));
        }
        StopObstacles obstacles = obstacles(context, going, nodes);
        if (obstacles.findings().isEmpty()) {
            waits.end(context, WAIT);
            return Optional.empty();
        }
        return Optional.of(waitOrRefuse(context, step, nodes, obstacles));
    }

    /** The output of the going nodes does not count, because they may be drained already. */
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
            return refusal(context, reason, step, nodes, text);
        }
        List<String> awaited = obstacles.findings().stream()
                .map(finding -> finding.subject() + ": " + finding.text().replaceFirst("\\.$", ""))
                .toList();
        return pollOr(context, awaited, () -> refusal(context, reason, step, nodes, why));
    }

    /** Each pause is half as long as the wait so far, since a stack may ask all its nodes. */
    private Outcome pollOr(StepContext context, List<String> awaited, Supplier<Outcome> refusal) {
        if (context.waited().compareTo(PATIENCE) >= 0) {
            return refusal.get();
        }
        waits.show(context, WAIT, awaited);
        return Outcome.again(Pauses.after(context.waited().multipliedBy(5), MIN_PAUSE, MAX_PAUSE));
    }

    private boolean isHeldByBattery(StepContext context, List<String> nodes) {
        RunScope scope = RunScope.of(context);
        return battery.since(scope.cluster().name())
                .filter(failure -> !refused.isBatteryOverruled(context.runId(), failure))
                .map(failure -> diagrams.of(context.runId()).acts())
                .filter(acts -> DrawnDisruption.reboots(acts) || !DrawnDisruption.isWholeShutdown(acts, scope, nodes))
                .isPresent();
    }

    private Outcome refusalOnBattery(StepContext context, String step, List<String> nodes, String advice) {
        refused.keepForBattery(context, nodes);
        return refusal(context, StepFailureReason.ON_BATTERY, step, nodes, "It runs on battery. " + advice);
    }

    @Override
    public boolean isKeptInService(StepContext context, Target target) {
        return refused.wasSkipped(context.runId(), target.node());
    }

    @Override
    public List<Finding> preflight(StepContext context, List<Finding> found) {
        RunScope scope = RunScope.of(context);
        List<DrawnAct> acts = diagrams.of(context.runId()).acts();
        List<List<String>> groups = acts.stream()
                .flatMap(act -> DrawnDisruption.selectorOf(act).stream())
                .map(scope::remainingNodes)
                .distinct()
                .filter(going -> !going.isEmpty() && !DrawnDisruption.isWholeShutdown(acts, scope, going))
                .toList();
        return groups.isEmpty() || javaStack(scope).isPresent() ? List.of() : checks.plan(context, groups, found);
    }

    private StopObstacles obstacles(StepContext context, Collection<Target> going, List<String> nodes) {
        RunScope scope = RunScope.of(context);
        List<Finding> patches = openChanges.runningPatches(context, going);
        if (!patches.isEmpty()
                || DrawnDisruption.isWholeShutdown(diagrams.of(context.runId()).acts(), scope, nodes)) {
            return new StopObstacles(patches);
        }
        Optional<StoredPlan> approved = plans.of(context.runId()).filter(plan -> plan.approvedBy() != null);
        return javaStack(scope)
                .map(stack -> stack.findObstaclesToStopping(context, going))
                .map(found ->
                        found.notCoveredBy(approved.map(StoredPlan::findings).orElse(List.of())))
                .orElseGet(() -> new StopObstacles(checks.obstacles(context, nodes, approved)));
    }

    private Optional<StackSupport> javaStack(RunScope scope) {
        return stacks.stream()
                .filter(stack -> stack.stack().equals(scope.cluster().stack()))
                .findFirst();
    }

    private Outcome refusal(StepContext context, FailureReason reason, String step, List<String> nodes, String why) {
        waits.end(context, WAIT);
        refused.keep(context, nodes);
        String names = Naming.firstFew(nodes, MAX_NAMED);
        return Outcome.failed(Failure.of(reason, step, "The cluster cannot spare %s now. %s".formatted(names, why))
                .onNodes(nodes)
                .skippedBy(
                        "%s is not taken down. A reboot runbook then starts again what it has stopped there; a stop runbook leaves that stopped."
                                .formatted(names)));
    }
}

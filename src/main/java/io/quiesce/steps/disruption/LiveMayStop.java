package io.quiesce.steps.disruption;

import static io.quiesce.steps.support.StepFailureReason.CANNOT_SPARE;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.SentCommands;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ReturnReason;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.RunScope;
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
record LiveMayStop(
        List<StackSupport> stacks,
        MayStopChecks checks,
        RefusedNodes refused,
        DeployedDiagram diagrams,
        RunbookVersions versions,
        SentCommands commands,
        DrainSettings settings,
        StackPreflight preflight,
        NodeReturn nodeReturn)
        implements MayStop {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(3);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final String WAIT = "checks";
    private static final int MAX_NAMED = 5;
    private static final String RETRY_OVERRULES =
            "Retry only once the power is back: a retry continues even if nobody has reported that.";

    @Override
    public Optional<Outcome> ask(Run run, String step, Collection<Target> going) {
        return answer(run, step, going, false);
    }

    @Override
    public Optional<Outcome> awaitDrain(Run run, String step, Collection<Target> going) {
        if (going.isEmpty() || javaStack(RunScope.of(run)).isPresent()) {
            return Optional.empty();
        }
        Outages outages = outages(run);
        List<String> group = outages.groupOf(Target.names(going));
        if (outages.isWholeShutdown(group) || !checks.lacksBaseline(run, group)) {
            return Optional.empty();
        }
        Duration left = settings.healthDelay().minus(run.waited());
        if (left.compareTo(Duration.ZERO) > 0
                && !drained(run, outages, group).isEmpty()
                && !run.power().mustYield()) {
            Waits.show(run, WAIT, List.of("Waiting for the other hosts to detect the drain"));
            return Optional.of(Outcome.again(Collections.min(List.of(left, MAX_PAUSE))));
        }
        return answer(run, step, going, true);
    }

    private Optional<Outcome> answer(Run run, String step, Collection<Target> going, boolean takesBaseline) {
        List<String> nodes = Target.names(going);
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        if (run.power().mustYield()) {
            return Optional.of(refusalOnBattery(run, step, nodes, "This run ends, so that the shutdown can begin."));
        }
        if (going.stream().anyMatch(target -> isKeptInService(run, target))) {
            return Optional.of(Outcome.failed(
                    refusal(run, CANNOT_SPARE, step, nodes, "This was skipped at an earlier step. Skip it here too.")));
        }
        if (isHeldByBattery(run, nodes)) {
            return Optional.of(pollOr(
                    run,
                    PATIENCE,
                    List.of("The cluster runs on battery"),
                    () -> refusalOnBattery(run, step, nodes, RETRY_OVERRULES)));
        }
        StopObstacles obstacles = obstacles(run, going, nodes, takesBaseline);
        if (obstacles.findings().isEmpty()) {
            Waits.end(run, WAIT);
            return Optional.empty();
        }
        return Optional.of(waitOrRefuse(run, step, nodes, obstacles));
    }

    /**
     * Polls again or fails. Unreadable output cuts the wait short, unless it comes from the nodes that are going down,
     * which may be drained already.
     */
    private Outcome waitOrRefuse(Run run, String step, List<String> nodes, StopObstacles obstacles) {
        FailureReason reason = javaStack(RunScope.of(run))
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
        if (!unreadable.isEmpty() && run.round() >= Waits.RETRIES_IF_UNREADABLE) {
            String text =
                    "%s Quiesce cannot read the output of %s.".formatted(why, Naming.firstFew(unreadable, MAX_NAMED));
            return Outcome.failed(refusal(run, reason, step, nodes, text));
        }
        List<String> awaited = obstacles.findings().stream()
                .map(finding -> finding.subject() + ": " + finding.text().replaceFirst("\\.$", ""))
                .toList();
        Duration patience =
                obstacles.isTransient() && run.power().onBatterySince().isEmpty()
                        ? Collections.max(List.of(PATIENCE, Waits.limit(run)))
                        : PATIENCE;
        List<String> passing = obstacles.isTransient() ? nodes : List.of();
        if ((!obstacles.mayPass() || run.waited().compareTo(patience) >= 0) && nodeReturn.isDue(run, nodes)) {
            return Outcome.failed(startReturn(run, step, nodes, why).withPassing(passing));
        }
        return pollOr(
                run,
                patience,
                awaited,
                () -> Outcome.failed(refusal(run, reason, step, nodes, why).withPassing(passing)));
    }

    private Failure startReturn(Run run, String step, List<String> nodes, String why) {
        Waits.end(run, WAIT);
        run.note(Finding.abridged(cannotSpare(nodes, why) + " The run undoes the drain, and takes nothing down."));
        return Failure.of(ReturnReason.NOT_SPARED, step, cannotSpare(nodes, why))
                .onNodes(nodes);
    }

    /** Polls until the timeout, then refuses. Pauses grow to half the time waited, as a poll may probe every node. */
    private Outcome pollOr(Run run, Duration patience, List<String> awaited, Supplier<Outcome> refusal) {
        if (run.waited().compareTo(patience) >= 0) {
            return refusal.get();
        }
        Waits.show(run, WAIT, awaited);
        return Outcome.again(Pauses.after(run.waited().multipliedBy(5), MIN_PAUSE, MAX_PAUSE));
    }

    private boolean isHeldByBattery(Run run, List<String> nodes) {
        RunScope scope = RunScope.of(run);
        return run.power()
                .onBatterySince()
                .filter(failure -> !refused.isBatteryOverruled(run, failure))
                .map(failure -> outages(run))
                .filter(outages ->
                        DrawnDisruption.reboots(outages.actions()) || !outages.isWholeShutdown(outages.groupOf(nodes)))
                .isPresent();
    }

    private Outcome refusalOnBattery(Run run, String step, List<String> nodes, String advice) {
        refused.saveBatteryRefusal(run, nodes);
        return Outcome.failed(refusal(run, StepFailureReason.ON_BATTERY, step, nodes, "It runs on battery. " + advice));
    }

    @Override
    public boolean hasPassed(Run run, List<String> going, StoredPlan approved) {
        return checks.obstacles(
                        run,
                        going,
                        Optional.of(approved),
                        commands.hasChanged(run.id(), going) ? Set.copyOf(going) : Set.of(),
                        false)
                .findings()
                .isEmpty();
    }

    @Override
    public boolean isKeptInService(Run run, Target target) {
        return refused.wasSkipped(run, target.node());
    }

    @Override
    public List<Finding> preflight(Run run, List<Finding> found, Collection<String> ofStack) {
        Outages outages = outages(run);
        List<List<String>> groups = Stream.concat(outages.groups().stream(), Stream.of(List.copyOf(ofStack)))
                .distinct()
                .filter(group -> !group.isEmpty() && !outages.isWholeShutdown(group))
                .toList();
        preflight.plan(run, outages, groups);
        if (groups.isEmpty()) {
            return List.of();
        }
        if (javaStack(outages.scope()).isEmpty()) {
            return checks.plan(run, groups, found);
        }
        checks.planBesideStack(run, groups);
        return List.of();
    }

    private StopObstacles obstacles(Run run, Collection<Target> going, List<String> nodes, boolean takesBaseline) {
        Outages outages = outages(run);
        List<String> group = outages.groupOf(nodes);
        List<Finding> patches = OpenChangeProbe.runningPatches(run, going);
        if (!patches.isEmpty() || outages.isWholeShutdown(group)) {
            return new StopObstacles(patches);
        }
        Optional<StoredPlan> approved = run.findPlan().filter(plan -> plan.approvedBy() != null);
        StopObstacles ofStack = javaStack(outages.scope())
                .map(stack -> stack.findObstaclesToStopping(run, going))
                .map(found ->
                        found.notCoveredBy(approved.map(StoredPlan::findings).orElse(List.of())))
                .map(found -> found.findings().isEmpty()
                        ? checks.obstaclesOfScript(run, group, approved).orElse(found)
                        : found)
                .orElseGet(() -> checks.obstacles(run, group, approved, drained(run, outages, group), takesBaseline));
        List<Finding> findings = new ArrayList<>(ofStack.findings());
        findings.addAll(checks.openChanges(run, group, approved));
        return new StopObstacles(
                findings, ofStack.unreadable(), ofStack.isTransient() && findings.equals(ofStack.findings()));
    }

    /** Any change on these nodes counts as the start of the drain, because a user's diagram need not mark its drain. */
    private Set<String> drained(Run run, Outages outages, List<String> group) {
        Set<String> nodes = new LinkedHashSet<>(outages.drainedThrough(group));
        nodes.addAll(run.memory().get(NodeMemos.DRAINED));
        return commands.hasChanged(run.id(), nodes) ? nodes : Set.of();
    }

    private Outages outages(Run run) {
        RunScope scope = RunScope.of(run);
        return new Outages(diagrams.readForRun(run.id()).actions(), scope, () -> shutdownOf(scope.cluster()));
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

    private Failure refusal(Run run, FailureReason reason, String step, List<String> nodes, String why) {
        Waits.end(run, WAIT);
        refused.save(run, nodes);
        return Failure.of(reason, step, cannotSpare(nodes, why))
                .onNodes(nodes)
                .withSkipMeaning(
                        "%s is not taken down. A reboot or a restart of services then starts again what it has stopped there; a stop runbook leaves that stopped."
                                .formatted(Naming.firstFew(nodes, MAX_NAMED)));
    }

    private static String cannotSpare(List<String> nodes, String why) {
        return "The cluster cannot spare %s now. %s".formatted(Naming.firstFew(nodes, MAX_NAMED), why);
    }
}

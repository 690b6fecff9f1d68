package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.INVALID_INPUT;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.PATCH_NOT_REPAIRED;
import static io.quiesce.steps.support.StepFailureReason.STACK_PACKAGES_CHANGED;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.record.transcript.SentCommands;
import io.quiesce.remote.hosts.BlockerProbe;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.execution.SentChange;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.lock.NodeReboots.Baseline;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.applications.PatchResults;
import io.quiesce.steps.machines.BlockerWait;
import io.quiesce.steps.machines.StackPackages;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Patch hosts",
        keywords = {"update", "upgrade"},
        internal = true,
        text = "Runs the inventory's patch command on the chosen nodes, if the run was started with patch. "
                + "A retry waits for a command that still runs, and leaves patched nodes alone.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true,
        skipMeans = Absence.SKIPPED_AT_REBOOT)
@Component
record PatchHosts(
        RebootNodes nodes,
        NodeReboots reboots,
        SentChanges changes,
        BlockerWait blockers,
        StackPackages packages,
        SeriesTurn turn,
        PatchKill kill,
        SentCommands commands)
        implements Step {

    private static final String SKIPPING = "These nodes are not rebooted, and may be half patched.";
    private static final String NOT_PATCHED = "These nodes are neither patched nor rebooted. The run continues.";
    private static final String ACCEPTING =
            "These nodes keep the new versions, and the run continues to their reboot. Other nodes may have the old ones.";
    private static final int MAX_NAMED = 20;

    @Override
    public Outcome run(Run run) {
        run.approvedPlan();
        if (run.round() == 0) {
            turn.continueEarlierRuns(run, nodes.select(run));
        }
        Optional<Outcome> killed = kill.ifConfirmed(run, name());
        if (killed.isPresent()) {
            return killed.get();
        }
        List<Target> chosen = nodes.select(run);
        Optional<Outcome> unfinished = RebootOption.PATCH.isOn(run.lock().settings())
                ? patch(run, chosen).or(() -> comparePackages(run, chosen))
                : Optional.empty();
        return unfinished.or(() -> askAboutFailures(run, chosen)).orElseGet(Outcome::done);
    }

    /** Returns empty once a person has accepted each failure that no patch has repaired. */
    private Optional<Outcome> askAboutFailures(Run run, List<Target> chosen) {
        UnexpectedChanges unexpectedChanges = new UnexpectedChanges(run);
        for (Target target : chosen) {
            PatchResults.closeAccepted(run, target.node());
            for (OpenChange failure : PatchResults.failures(run, target)) {
                String sentence = failure.phrase()
                        + ", and no later patch has repaired that. Reinstall the package, and then skip";
                if (!unexpectedChanges.add(target, PATCH_NOT_REPAIRED, List.of(failure.phrase()), any -> sentence)) {
                    run.openChanges().close(failure);
                }
            }
        }
        return unexpectedChanges.outcome(
                name(), "The run continues to the reboot of these nodes, with their packages as they are.");
    }

    /** Returns empty once all nodes are patched. */
    private Optional<Outcome> patch(Run run, List<Target> chosen) {
        List<Target> unpatched = chosen.stream()
                .filter(target -> !recordOf(run, target).patched())
                .toList();
        if (unpatched.isEmpty()) {
            return Optional.empty();
        }
        Map<Target, SentChange> sent = new TreeMap<>();
        run.nodes(unpatched)
                .ask(target -> changes.pollLatestDelivered(run, target, command(run, target)))
                .forEach((target, latest) ->
                        latest.filter(SentChange::counts).ifPresent(change -> sent.put(target, change)));
        List<Target> due =
                unpatched.stream().filter(target -> !sent.containsKey(target)).toList();
        Optional<Outcome> veto = nodes.awaitDrain(run, name(), due)
                .or(() -> blockers.outcome(
                        run, name(), blockers.busy(run, due, BlockerProbe::findPackageManagers), NOT_PATCHED))
                .or(() -> nodes.veto(run, name(), due));
        if (veto.isPresent()) {
            return veto;
        }
        sent.putAll(run.nodes(due).ifAny().ask(target -> changes.start(run, target, command(run, target))));
        return judge(run, sent);
    }

    /**
     * Checks that the patch has not changed the stack's packages. A custom patch command has no dry run, so this can
     * only be verified afterwards.
     */
    private Optional<Outcome> comparePackages(Run run, List<Target> chosen) {
        List<String> patterns = packages.findPatterns(run);
        Map<Target, List<String>> before = new TreeMap<>();
        chosen.stream()
                .filter(target -> !patterns.isEmpty() && recordOf(run, target).state() == NodeReboot.State.PLANNED)
                .forEach(target -> reboots.findBaseline(run.id(), target.node(), Baseline.STACK_PACKAGES)
                        .ifPresent(versions -> before.put(target, versions)));
        if (before.isEmpty()) {
            return Optional.empty();
        }
        NodeProblems unread = new NodeProblems();
        UnexpectedChanges unexpectedChanges = new UnexpectedChanges(run);
        run.nodes(before.keySet())
                .ask(target -> Patch.installed(target, patterns, run.runner()))
                .forEach((target, now) -> {
                    if (now instanceof Reading.NotRead<List<String>> unknown) {
                        unread.add(
                                target,
                                NO_ANSWER,
                                "it is patched, but its packages cannot be listed: " + unknown.why());
                    } else {
                        unexpectedChanges.add(
                                target,
                                STACK_PACKAGES_CHANGED,
                                Patch.differences(before.getOrDefault(target, List.of()), now.orElseThrow()),
                                changed -> "packages of the stack have changed since the plan was made: "
                                        + Naming.firstFew(changed, MAX_NAMED));
                    }
                });
        return unread.outcome(name(), SKIPPING, failure -> failure)
                .or(() -> unexpectedChanges.outcome(name(), ACCEPTING));
    }

    private NodeReboot recordOf(Run run, Target target) {
        return reboots.current(run.id(), target.node(), run.workId());
    }

    private Command command(Run run, Target target) {
        RebootSettings settings = run.cluster().rebootOf(target.node());
        String line = settings.patch()
                .orElseThrow(() -> new StepRefusedException(Failures.onNodes(
                        INVALID_INPUT, name(), Map.of(target, "the inventory has no reboot.patch for it"), SKIPPING)));
        // a patch may have failed because its package lists were out of date, so a second one fetches new lists
        boolean isDownloaded = commands.hasDownloaded(run.id(), target.node())
                && !commands.wasSentEarlier(run.origin(), target.node(), Patch.ID);
        return Patch.command(line, packages.findLimits(run, target.node()), settings.patchTimeout(), isDownloaded);
    }

    /** Records each node whose command succeeded as patched. Returns empty if all succeeded. */
    private Optional<Outcome> judge(Run run, Map<Target, SentChange> sent) {
        NodeProblems problems = new NodeProblems();
        List<String> outputs = new ArrayList<>();
        Map<Target, String> pending = new TreeMap<>();
        for (Map.Entry<Target, SentChange> each : sent.entrySet()) {
            Target target = each.getKey();
            SentChange change = each.getValue();
            CommandResult result = change.result();
            Duration timeout = run.cluster().rebootOf(target.node()).patchTimeout();
            if (change.hasSucceeded()) {
                reboots.save(recordOf(run, target).asPatched());
            } else if (change.hasFailed()) {
                problems.add(
                        target, Failures.reasonOf(result), "the patch command failed, " + Reading.endingText(result));
                if (result instanceof Exited exited) {
                    outputs.add("%s:\n%s".formatted(target.node(), Patch.endOfOutput(exited)));
                }
            } else if (change.waited().compareTo(timeout) < 0) {
                pending.put(target, "the patch command has not ended yet");
            } else {
                problems.add(
                        target,
                        TIMED_OUT,
                        "the patch command has not ended within %s. A retry waits for it again; it also keeps running if you skip or abandon"
                                .formatted(Durations.text(timeout)));
            }
        }
        Waits.showNodes(run, "patches", pending);
        return !pending.isEmpty()
                ? Optional.of(Outcome.again(Pauses.forPolledChange(run.waited())))
                : problems.outcome(
                        name(),
                        SKIPPING,
                        failure -> failure.withCommand(firstLine(run, failure), String.join("\n", outputs)));
    }

    private static String firstLine(Run run, Failure failure) {
        return run.cluster().rebootOf(failure.objects().get(0)).patch().orElse("");
    }
}

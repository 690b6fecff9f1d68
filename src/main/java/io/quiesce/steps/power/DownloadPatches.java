package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.record.transcript.SentCommands;
import io.quiesce.remote.hosts.BlockerProbe;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.execution.SentChange;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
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
        name = "Download packages",
        keywords = {"update", "upgrade", "fetch", "mirror"},
        internal = true,
        text = "Fetches the package lists and the packages on the chosen nodes that have patch: auto, if the run was"
                + " started with patch. It fails if the patch would change a package of the stack, remove one without approval, or run out of space."
                + " The nodes stay in service.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true)
@Component
final class DownloadPatches implements Step {
    private static final String SKIPPING =
            "The run drains these nodes anyway. The patch then downloads what it needs without checking the space, and may fail for the same reason.";

    private final PlanCheck plans;
    private final ChosenNodes nodes;
    private final SentChanges changes;
    private final SentCommands commands;
    private final BlockerWait blockers;
    private final StackPackages packages;
    private final SeriesTurn turn;
    private final Waits waits;

    DownloadPatches(
            PlanCheck plans,
            ChosenNodes nodes,
            SentChanges changes,
            SentCommands commands,
            BlockerWait blockers,
            StackPackages packages,
            SeriesTurn turn,
            Waits waits) {
        this.plans = plans;
        this.nodes = nodes;
        this.changes = changes;
        this.commands = commands;
        this.blockers = blockers;
        this.packages = packages;
        this.turn = turn;
        this.waits = waits;
    }

    @Override
    public Outcome run(StepContext context) {
        String runId = context.runId();
        plans.requireApproved(runId);
        List<Target> open = nodes.select(context).stream()
                .filter(target ->
                        RebootOption.downloadsFirst(context.lock().settings(), context.cluster(), target.node()))
                .filter(target -> !commands.hasDownloaded(runId, target.node()))
                .filter(target -> !turn.wasPatchedEarlier(runId, target.node()))
                .toList();
        Map<Target, SentChange> sent = new TreeMap<>();
        if (open.isEmpty()) {
            return judge(context, sent);
        }
        context.fanOut()
                .runOnEach(open, target -> changes.pollLatestDelivered(context, target, command(context, target)))
                .forEach((target, latest) ->
                        latest.filter(SentChange::counts).ifPresent(change -> sent.put(target, change)));
        List<Target> due =
                open.stream().filter(target -> !sent.containsKey(target)).toList();
        Optional<Outcome> busy = blockers.outcome(
                context, name(), blockers.busy(context, due, BlockerProbe::findPackageManagers), SKIPPING);
        if (busy.isPresent()) {
            return busy.get();
        }
        if (!due.isEmpty()) {
            sent.putAll(context.fanOut()
                    .runOnEach(due, target -> changes.start(context, target, command(context, target))));
        }
        return judge(context, sent);
    }

    private Command command(StepContext context, Target target) {
        return Patch.download(packages.findLimits(context, target.node()), timeout(context, target));
    }

    private static Duration timeout(StepContext context, Target target) {
        return context.cluster().rebootOf(target.node()).patchTimeout();
    }

    private Outcome judge(StepContext context, Map<Target, SentChange> sent) {
        NodeProblems problems = new NodeProblems();
        List<String> outputs = new ArrayList<>();
        Map<Target, String> pending = new TreeMap<>();
        sent.forEach((target, change) -> {
            CommandResult result = change.result();
            if (change.hasFailed()) {
                problems.add(target, Failures.reasonOf(result), "the download failed, " + Reading.endingText(result));
                if (result instanceof Exited exited) {
                    outputs.add("%s:\n%s".formatted(target.node(), Patch.endOfOutput(exited)));
                }
            } else if (!change.hasSucceeded() && change.waited().compareTo(timeout(context, target)) < 0) {
                pending.put(target, "the download has not ended yet");
            } else if (!change.hasSucceeded()) {
                // unlike a patch, it is safe to kill, and it would keep the lock of the package manager
                context.runner().stop(target, context.jobId(target, command(context, target)));
                problems.add(
                        target,
                        TIMED_OUT,
                        "the download has not ended within " + Durations.text(timeout(context, target)));
            }
        });
        waits.showNodes(context, "downloads", pending);
        return !pending.isEmpty()
                ? Outcome.again(Pauses.forPolledChange(context.waited()))
                : problems.outcome(
                                name(),
                                SKIPPING,
                                failure -> failure.withCommand(RebootSettings.AUTO, String.join("\n", outputs)))
                        .orElseGet(Outcome::done);
    }
}

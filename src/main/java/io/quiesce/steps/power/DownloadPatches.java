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
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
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
        text =
                "Fetches the package lists and the packages on the chosen nodes that have patch: auto, if the run was"
                        + " started with patch. It fails if the patch would change a package of the stack, remove one without approval, or run out of space."
                        + " The nodes stay in service. A series downloads only for the nodes that await their turn, some at a time.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true)
@Component
record DownloadPatches(
        SentChanges changes,
        SentCommands commands,
        BlockerWait blockers,
        StackPackages packages,
        SeriesTurn turn,
        SeriesDownloads series)
        implements Step {
    private static final String SKIPPING =
            "The run drains these nodes anyway. The patch then downloads what it needs without checking the space, and may fail for the same reason.";
    private static final String SKIPPING_IN_SERIES =
            "The series begins. Each host that has not downloaded tries that at its turn, before its drain.";

    @Override
    public Outcome run(Run run) {
        run.approvedPlan();
        List<Target> open = ChosenNodes.select(run).stream()
                .filter(target -> RebootOption.downloadsFirst(run.lock().settings(), run.cluster(), target.node()))
                .filter(target -> !commands.hasDownloaded(run.id(), target.node()))
                .filter(target -> !turn.wasPatchedEarlier(run, target.node()))
                .toList();
        Map<Target, SentChange> sent = new TreeMap<>();
        if (open.isEmpty()) {
            return judge(run, sent);
        }
        run.nodes(open)
                .ask(target -> changes.pollLatestDelivered(run, target, command(run, target)))
                .forEach((target, latest) ->
                        latest.filter(SentChange::counts).ifPresent(change -> sent.put(target, change)));
        List<Target> due =
                open.stream().filter(target -> !sent.containsKey(target)).toList();
        List<Target> next = series.next(run, due, sent.values());
        Optional<Outcome> busy = blockers.outcome(
                run, name(), blockers.busy(run, next, BlockerProbe::findPackageManagers), skipping(run));
        if (busy.isPresent()) {
            return busy.get();
        }
        sent.putAll(run.nodes(next).ifAny().ask(target -> changes.start(run, target, command(run, target))));
        Outcome outcome = judge(run, sent);
        return outcome instanceof Outcome.Done && !next.isEmpty() && next.size() < due.size()
                ? Outcome.again(Duration.ZERO)
                : outcome;
    }

    private String skipping(Run run) {
        return series.isSeries(run) ? SKIPPING_IN_SERIES : SKIPPING;
    }

    private Command command(Run run, Target target) {
        return Patch.download(
                packages.findLimits(run, target.node()),
                timeout(run, target),
                series.hasFreshLists(run, target.node()));
    }

    private static Duration timeout(Run run, Target target) {
        return run.cluster().rebootOf(target.node()).patchTimeout();
    }

    private Outcome judge(Run run, Map<Target, SentChange> sent) {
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
            } else if (!change.hasSucceeded() && change.waited().compareTo(timeout(run, target)) < 0) {
                pending.put(target, "the download has not ended yet");
            } else if (!change.hasSucceeded()) {
                // unlike a patch, it is safe to kill, and it would keep the lock of the package manager
                run.runner().stop(target, run.jobId(target, command(run, target)));
                problems.add(
                        target, TIMED_OUT, "the download has not ended within " + Durations.text(timeout(run, target)));
            }
        });
        Waits.showNodes(run, "downloads", pending);
        return !pending.isEmpty()
                ? Outcome.again(Pauses.forPolledChange(run.waited()))
                : problems.outcome(
                                name(),
                                skipping(run),
                                failure -> failure.withCommand(RebootSettings.AUTO, String.join("\n", outputs)))
                        .orElseGet(Outcome::done);
    }
}

package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.SentCommands;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.RebootOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** A node whose answer is unknown counts as due. {@link RebootHosts} asks it again, and then asks a person. */
@Described(
        name = "Ask whether a reboot is needed",
        keywords = {"onlyIfNeeded"},
        text = "Place it after the download of the patches, so that a node is not taken out of service for nothing.",
        sets =
                @Described.Sets(
                        name = "rebootIsDue",
                        text =
                                "false if the run has onlyIfNeeded, and none of its nodes needs a reboot, has a patch to "
                                        + "install or has a change still in effect"),
        raisesStepFailed = false)
@Component
record AskIfRebootIsDue(NodeReboots reboots, SentCommands commands) implements Step {

    @Override
    public Outcome run(Run run) {
        Map<String, String> settings = run.lock().settings();
        String named = settings.get(NodeSelector.NODE);
        if (named == null || !RebootOption.ONLY_IF_NEEDED.isOn(settings)) {
            return due(true);
        }
        List<String> nodes = NodeSelector.namesIn(named);
        boolean patches = RebootOption.PATCH.isOn(settings);
        if (!idle(run, nodes).containsAll(nodes)) {
            return due(true);
        }
        for (String node : nodes) {
            NodeReboot planned = reboots.current(run.id(), node, run.workId());
            reboots.save(planned.notNeeded(planned.kernelBefore(), planned.bootBefore()));
            run.note(node + (patches ? " has nothing to install, and needs no reboot." : " needs no reboot."));
        }
        // close the records, so that a diagram that continues to the reboot anyway checks again
        reboots.close(run.id(), nodes, run.workId());
        return due(false);
    }

    /** Returns the nodes that need neither a patch nor a reboot. One with open changes needs its turn to undo them. */
    List<String> idle(Run run, List<String> nodes) {
        List<String> whole = new ArrayList<>(nodes);
        run.openChanges().onNodes(nodes).forEach(change -> whole.remove(change.node()));
        boolean patches = RebootOption.PATCH.isOn(run.lock().settings());
        List<Target> upToDate = new ArrayList<>();
        run.nodes(Target.listOf(run.clusterName(), whole))
                .ifAny()
                .ask(target -> !patches || isUpToDate(run, target))
                .forEach((target, isUpToDate) -> {
                    if (isUpToDate) {
                        upToDate.add(target);
                    }
                });
        return RebootNeeded.notNeeded(run, upToDate);
    }

    /** Only the package lists that this run's download has fetched can show that. */
    private boolean isUpToDate(Run run, Target target) {
        return commands.hasDownloaded(run.id(), target.node())
                && Patch.preview(target, List.of(), run.runner())
                        .asOptional()
                        .flatMap(preview -> preview.dryRun().asOptional())
                        .filter(Patch.DryRun::isEmpty)
                        .isPresent();
    }

    private static Outcome due(boolean isDue) {
        return Outcome.done(Map.of("rebootIsDue", isDue));
    }
}

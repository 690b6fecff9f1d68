package io.quiesce.steps.drawn;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Opens and closes the open changes that a task declares in its properties {@code leaves} and {@code clears}. A command
 * with {@code atOnce=any} counts for the nodes that the run was started for, or else for the whole cluster.
 * Thread-safe.
 */
@Component
final class DrawnChanges {

    private static final String WHOLE_CLUSTER = "";

    private final OpenChanges changes;
    private final Participants participants;

    DrawnChanges(OpenChanges changes, Participants participants) {
        this.changes = changes;
        this.participants = participants;
    }

    void beforeSending(StepContext context, ParsedCommand order, Collection<Target> targets) {
        for (String phrase : ChangeProperties.leaves(context)) {
            for (String node : subjects(context, order, targets)) {
                OpenChange change = OpenChange.of(node, OpenChange.DRAWN, phrase, phrase);
                // without reboot.after, nothing could ever close the change of reboot.before
                if (!order.line().equals(RebootSettings.BEFORE_HOOK)
                        || context.cluster().rebootOf(node).after().isPresent()) {
                    changes.open(
                            context,
                            ChangeProperties.repairedBy(context)
                                    .map(runbook ->
                                            change.repairedBy(new Remedy(runbook, node.isEmpty() ? null : node)))
                                    .orElse(change));
                }
            }
        }
    }

    /** Returns the nodes that have one of the open changes listed in the step's {@code clears} property. */
    Set<String> nodesToClear(StepContext context) {
        List<String> phrases = ChangeProperties.clears(context);
        return changes.findByCluster(context.lock().cluster()).stream()
                .filter(change -> change.is(OpenChange.DRAWN) && phrases.contains(change.phrase()))
                .map(OpenChange::node)
                .collect(Collectors.toSet());
    }

    /** Returns the nodes that a wait does not ask because of its property {@code onlyWhereLeft}. */
    List<String> nodesToPassOver(StepContext context) {
        List<String> phrases = ChangeProperties.onlyWhereLeft(context);
        if (phrases.isEmpty()) {
            return List.of();
        }
        List<String> nodes = new ArrayList<>(context.cluster().nodeNames());
        changes.findOpenSince(context.lock().cluster(), context.lock().takenAt()).stream()
                .filter(change -> change.is(OpenChange.DRAWN) && phrases.contains(change.phrase()))
                .forEach(change -> nodes.remove(change.node()));
        return nodes;
    }

    /** @param targets the nodes where the command has ended as expected, and passed its check */
    void succeeded(StepContext context, ParsedCommand order, Collection<Target> targets) {
        clear(context, node -> subjects(context, order, targets).contains(node));
    }

    /**
     * Closes the open changes that a passed check clears. One answer for the whole cluster counts for the nodes that
     * the run was started for, or else for every node.
     *
     * @param ofEachNode whether each result has its node as its subject
     */
    public void checked(StepContext context, Collection<CheckResult> results, boolean ofEachNode) {
        List<String> good = results.stream()
                .filter(result -> result.status() == CheckStatus.OK)
                .map(CheckResult::subject)
                .toList();
        if (ofEachNode) {
            clear(context, good::contains);
        } else if (!good.isEmpty()) {
            clear(
                    context,
                    node -> nodesOfRun(context).map(own -> own.contains(node)).orElse(true));
        }
    }

    private void clear(StepContext context, Predicate<String> isSeen) {
        List<String> phrases = ChangeProperties.clears(context);
        if (!phrases.isEmpty()) {
            // a script succeeds without touching skipped nodes, so their changes stay open
            Set<String> leftAlone = participants.forRun(context.runId()).exemptFrom(RunPart.COMMANDS);
            changes.closeIf(
                    context,
                    change -> change.is(OpenChange.DRAWN)
                            && phrases.contains(change.phrase())
                            && !leftAlone.contains(change.node())
                            && isSeen.test(change.node()));
        }
    }

    private static List<String> subjects(StepContext context, ParsedCommand order, Collection<Target> targets) {
        return order.pace().isAny() && !targets.isEmpty()
                ? nodesOfRun(context).orElse(List.of(WHOLE_CLUSTER))
                : targets.stream().map(Target::node).toList();
    }

    private static Optional<List<String>> nodesOfRun(StepContext context) {
        return Optional.ofNullable(context.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn);
    }
}

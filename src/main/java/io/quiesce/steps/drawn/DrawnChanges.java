package io.quiesce.steps.drawn;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Opens and closes the open changes that a task declares in its properties {@code leaves} and {@code clears}. A command
 * with {@code atOnce=any} counts for the nodes that the run was started for, or else for the whole cluster.
 *
 */
final class DrawnChanges {

    private static final String WHOLE_CLUSTER = "";

    private DrawnChanges() {}

    static void beforeSending(Run run, ParsedCommand order, Collection<Target> targets) {
        for (String phrase : ChangeProperties.leaves(run)) {
            for (String node : subjects(run, order, targets)) {
                OpenChange change = OpenChange.of(node, OpenChange.DRAWN, phrase, phrase);
                // without reboot.after, nothing could ever close the change of reboot.before
                if (!order.line().equals(RebootSettings.BEFORE_HOOK)
                        || run.cluster().rebootOf(node).after().isPresent()) {
                    run.openChanges()
                            .open(ChangeProperties.repairedBy(run)
                                    .map(runbook ->
                                            change.repairedBy(new Remedy(runbook, node.isEmpty() ? null : node)))
                                    .orElse(change));
                }
            }
        }
    }

    /** Returns the nodes that have one of the open changes listed in the step's {@code clears} property. */
    static Set<String> nodesToClear(Run run) {
        List<String> phrases = ChangeProperties.clears(run);
        return run.openChanges().all().stream()
                .filter(change -> change.is(OpenChange.DRAWN) && phrases.contains(change.phrase()))
                .map(OpenChange::node)
                .collect(Collectors.toSet());
    }

    /** Returns the nodes that a wait does not ask because of its property {@code onlyWhereLeft}. */
    static List<String> nodesToPassOver(Run run) {
        List<String> phrases = ChangeProperties.onlyWhereLeft(run);
        if (phrases.isEmpty()) {
            return List.of();
        }
        List<String> nodes = new ArrayList<>(run.cluster().nodeNames());
        run.openChanges().openDuringRun().stream()
                .filter(change -> change.is(OpenChange.DRAWN) && phrases.contains(change.phrase()))
                .forEach(change -> nodes.remove(change.node()));
        return nodes;
    }

    /** @param targets the nodes where the command has ended as expected, and passed its check */
    static void succeeded(Run run, ParsedCommand order, Collection<Target> targets) {
        clear(run, node -> subjects(run, order, targets).contains(node));
    }

    /**
     * Closes the open changes that a passed check clears. One answer for the whole cluster counts for the nodes that
     * the run was started for, or else for every node.
     *
     * @param ofEachNode whether each result has its node as its subject
     */
    public static void checked(Run run, Collection<CheckResult> results, boolean ofEachNode) {
        List<String> good = results.stream()
                .filter(result -> result.status() == CheckStatus.OK)
                .map(CheckResult::subject)
                .toList();
        if (ofEachNode) {
            clear(run, good::contains);
        } else if (!good.isEmpty()) {
            clear(run, node -> nodesOfRun(run).map(own -> own.contains(node)).orElse(true));
        }
    }

    private static void clear(Run run, Predicate<String> isSeen) {
        List<String> phrases = ChangeProperties.clears(run);
        if (!phrases.isEmpty()) {
            // a script succeeds without touching skipped nodes, so their changes stay open
            Set<String> leftAlone = run.participants().exemptFrom(RunPart.COMMANDS);
            run.openChanges()
                    .closeIf(change -> change.is(OpenChange.DRAWN)
                            && phrases.contains(change.phrase())
                            && !leftAlone.contains(change.node())
                            && isSeen.test(change.node()));
        }
    }

    private static List<String> subjects(Run run, ParsedCommand order, Collection<Target> targets) {
        return order.pace().isAny() && !targets.isEmpty()
                ? nodesOfRun(run).orElse(List.of(WHOLE_CLUSTER))
                : Target.names(targets);
    }

    private static Optional<List<String>> nodesOfRun(Run run) {
        return Optional.ofNullable(run.lock().settings().get(NodeSelector.NODE)).map(NodeSelector::namesIn);
    }
}

package io.quiesce.steps;

import io.quiesce.command.FilledLine;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.Selection;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Naming;
import io.quiesce.runbooks.rules.DrawnAct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The acts that a diagram defines itself, listed for approval. Pure.
 *
 * @param rows one for each command that changes something, in the order of the flows
 * @param findings findings about these acts, such as why one cannot be carried out
 */
record DrawnPlan(List<Row> rows, List<Finding> findings) {

    /** A diagram that changes nothing by itself. */
    static final DrawnPlan NONE = new DrawnPlan(List.of(), List.of());

    /** Marks the start of a value that is not known yet. */
    static final String GAP = "‹";

    private static final int NAMED = 10;
    private static final int LONGEST_CHECK = 60;

    DrawnPlan {
        rows = List.copyOf(rows);
        findings = List.copyOf(findings);
    }

    /**
     * One command.
     *
     * @param element the process id and the task id, joined by a slash
     * @param step the name of its task
     * @param nodes where it runs
     * @param atOnce on how many of them at a time, see {@link CommandPace}
     * @param what the line and the start of its checks; unknown values appear with their source in {@code ‹…›}
     * @param when the condition under which it runs; empty if it always runs
     * @param forceful whether it is reached only through a choice that a second person must confirm
     * @param after the preceding step; empty if there is none
     */
    record Row(
            String element,
            String step,
            List<String> nodes,
            String atOnce,
            String what,
            String when,
            boolean forceful,
            String after) {

        Row {
            nodes = List.copyOf(nodes);
        }

        /** The id of its task alone. */
        String task() {
            return element.substring(element.indexOf('/') + 1);
        }

        /** Whether both rows describe the same act, regardless of the path that leads to it. */
        boolean doesTheSameAs(Row other) {
            return element.equals(other.element)
                    && nodes.equals(other.nodes)
                    && atOnce.equals(other.atOnce)
                    && what.equals(other.what);
        }

        /** The nodes, and how many of them at a time. */
        String where() {
            String all = Naming.some(nodes, NAMED);
            return switch (nodes.size() == 1 ? CommandPace.ALL : atOnce) {
                case CommandPace.ALL -> all;
                case CommandPace.ANY -> "one of " + all;
                case "1" -> all + ", one after the other";
                default -> all + ", " + atOnce + " at a time";
            };
        }

        /** Describes the command for a list that follows the order of the diagram. */
        String words() {
            return words("");
        }

        /** Describes the command and names its predecessor, for a list in another order. */
        String wordsWithPlace() {
            return words(after.isEmpty() ? "" : "after: " + after);
        }

        private String words(String place) {
            List<String> more = new ArrayList<>();
            more.add(place);
            more.add(forceful ? "forceful" : "");
            more.add(when.isEmpty() ? "" : "only if: " + when);
            more.removeIf(String::isEmpty);
            return "%s: %s%s".formatted(step, what, more.isEmpty() ? "" : " (%s)".formatted(String.join("; ", more)));
        }
    }

    /**
     * Builds the plan from the steps of a diagram.
     *
     * @param node the name of the node that the run is about; empty if it is about the whole cluster
     * @param values the placeholder values known so far
     * @param leaveOut the nodes and applications that every step omits
     */
    static DrawnPlan of(
            List<DrawnAct> acts,
            Cluster cluster,
            Optional<String> node,
            Map<String, List<String>> values,
            LeaveOut leaveOut) {
        Map<String, String> answers = new TreeMap<>();
        acts.stream()
                .filter(act -> !act.inputs().getOrDefault("keepAs", "").isBlank())
                .forEach(act -> answers.merge(
                        act.inputs().getOrDefault("keepAs", "").strip(),
                        act.name(),
                        (one, other) -> one.equals(other) ? one : one + " or " + other));
        List<Row> rows = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (DrawnAct act : acts) {
            Optional<String> what = what(act, cluster, values, answers, leaveOut, findings);
            Selection selection = NodeSelector.select(act.inputs().getOrDefault("nodes", ""), cluster, node);
            List<String> nodes = left(selection, leaveOut);
            if (isMute(act, nodes, cluster, node, leaveOut)) {
                findings.add(Finding.blocks(
                        act.name(), "All nodes that could answer this step are left out. Leave one of them in."));
            } else if (what.isPresent() && selection instanceof Selection.Refused refused) {
                findings.add(Finding.blocks(act.name(), refused.why()));
            } else if (what.isPresent() && nodes.isEmpty()) {
                findings.add(Finding.informs(act.name(), "All nodes of this step are left out, so it does nothing."));
            } else if (what.isPresent()) {
                rows.add(new Row(
                        element(act),
                        act.name(),
                        nodes,
                        act.inputs().getOrDefault("atOnce", CommandPace.ALL),
                        what.get(),
                        String.join("; ", act.when()),
                        act.forceful(),
                        String.join(" or ", act.after())));
            }
        }
        findings.addAll(leaveOut.findings(cluster));
        return new DrawnPlan(rows, findings);
    }

    private static List<String> left(Selection selection, LeaveOut leaveOut) {
        return selection instanceof Selection.Selected selected
                ? selected.nodes().stream()
                        .map(Node::name)
                        .filter(name -> !leaveOut.has(name))
                        .toList()
                : List.of();
    }

    /** Whether a step needs an answer, but all nodes that could give it are left out. */
    private static boolean isMute(
            DrawnAct act, List<String> left, Cluster cluster, Optional<String> node, LeaveOut leaveOut) {
        Map<String, String> inputs = act.inputs();
        boolean asks = inputs.containsKey("command")
                && !act.bean().equals(ActByCommand.BEAN)
                && (!inputs.getOrDefault("acts", "no").equals("yes")
                        || !inputs.getOrDefault("keepAs", "").isEmpty());
        Selection all = NodeSelector.select(inputs.getOrDefault("nodes", ""), cluster, node);
        Selection asked = NodeSelector.select(inputs.getOrDefault("askOn", ""), cluster, node);
        return asks && all instanceof Selection.Selected && left.isEmpty()
                || asked instanceof Selection.Selected && left(asked, leaveOut).isEmpty();
    }

    static String element(DrawnAct act) {
        return act.process() + "/" + act.element();
    }

    /** Describes a step's act; empty if the step changes nothing or the plan of its stack covers it. */
    private static Optional<String> what(
            DrawnAct act,
            Cluster cluster,
            Map<String, List<String>> values,
            Map<String, String> answers,
            LeaveOut leaveOut,
            List<Finding> findings) {
        return switch (act.bean()) {
            case ActByCommand.BEAN, RunCommand.BEAN, SampleCommand.BEAN -> command(act, values, answers, findings);
            case "haltApplications" ->
                Optional.of("halt what runs of: " + halted(leaveOut.without(cluster.applications())));
            case "startApplications" -> Optional.of("start the applications that an earlier run has halted");
            case "shutDownHosts" -> Optional.of("shut down");
            case "switchOnHosts" -> Optional.of("switch on");
            default -> Optional.empty();
        };
    }

    private static String halted(List<Application> applications) {
        return applications.isEmpty()
                ? "nothing, for there is no application to halt"
                : applications.stream()
                        .map(application -> "%s (%s)".formatted(application.name(), application.halt()))
                        .collect(Collectors.joining(", "));
    }

    /**
     * Describes a command and its checks; empty if it only reads. Adds a blocking finding for each line that cannot be
     * filled in. That includes reads, because services may already be down when a read fails.
     *
     * @param answers maps each value that a host will supply to the step that asks for it
     */
    private static Optional<String> command(
            DrawnAct act, Map<String, List<String>> values, Map<String, String> answers, List<Finding> findings) {
        Map<String, List<String>> known = new HashMap<>(values);
        known.keySet().removeAll(answers.keySet());
        List<String> told = new ArrayList<>();
        for (String input : List.of("command", "before", "after")) {
            String line = act.inputs().getOrDefault(input, "");
            if (line.isBlank()) {
                continue;
            }
            try {
                String shown = FilledLine.of(line).shown(known, name -> gap(name, answers));
                told.add(
                        switch (input) {
                            case "before" -> "if '%s' exits 0".formatted(Excerpt.of(shown, LONGEST_CHECK));
                            case "after" -> "then wait until '%s' exits 0".formatted(Excerpt.of(shown, LONGEST_CHECK));
                            default -> shown;
                        });
            } catch (IllegalArgumentException unusable) {
                findings.add(Finding.blocks(
                        act.name(), "The command is '%s', and %s.".formatted(line, unusable.getMessage())));
            }
        }
        return changes(act) && !told.isEmpty() ? Optional.of(String.join(", ", told)) : Optional.empty();
    }

    private static boolean changes(DrawnAct act) {
        return act.bean().equals(ActByCommand.BEAN)
                // an expression may evaluate to "yes" at run time
                || act.bean().equals(RunCommand.BEAN)
                        && !Set.of("", "no").contains(act.inputs().getOrDefault("acts", "no"));
    }

    private static String gap(String name, Map<String, String> answers) {
        if (name.equals(CommandOrder.EACH)) {
            return GAP + "node›";
        }
        if (!answers.containsKey(name)) {
            throw new IllegalArgumentException(
                    "there is no value for '%s': neither a filled field of the start form, nor the inventory, nor an earlier answer has one"
                            .formatted(name));
        }
        return "%s%s, from '%s'›".formatted(GAP, name, answers.get(name));
    }
}

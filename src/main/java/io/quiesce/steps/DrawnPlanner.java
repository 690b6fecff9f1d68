package io.quiesce.steps;

import io.quiesce.command.FilledLine;
import io.quiesce.inventory.Application;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.rules.DrawnAct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Makes a {@link DrawnPlan} from the steps of a diagram. Pure. */
final class DrawnPlanner {

    private static final int LONGEST_CHECK = 60;

    private final RunScope scope;
    private final Map<String, List<String>> knownValues;

    /** Maps each value that a host will supply to the step that asks for it. */
    private final Map<String, String> askingSteps = new TreeMap<>();

    private final List<DrawnRow> rows = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    private DrawnPlanner(RunScope scope, Map<String, List<String>> values) {
        this.scope = scope;
        this.knownValues = new HashMap<>(values);
    }

    /** @param values the placeholder values known so far */
    static DrawnPlan plan(List<DrawnAct> acts, RunScope scope, Map<String, List<String>> values) {
        DrawnPlanner planner = new DrawnPlanner(scope, values);
        acts.forEach(planner::expectAnswer);
        acts.forEach(planner::add);
        planner.findings.addAll(scope.leaveOut().findings(scope.cluster()));
        return new DrawnPlan(planner.rows, planner.findings);
    }

    private void expectAnswer(DrawnAct act) {
        String name = input(act, "keepAs").strip();
        if (!name.isEmpty()) {
            askingSteps.merge(name, act.name(), (one, other) -> one.equals(other) ? one : one + " or " + other);
            knownValues.remove(name);
        }
    }

    private void add(DrawnAct act) {
        Optional<String> description = describe(act);
        if (hasNobodyToAsk(act)) {
            findings.add(Finding.blocks(
                    act.name(), "All nodes that could answer this step are left out. Leave one of them in."));
        } else if (description.isPresent()) {
            addRow(act, description.get());
        }
    }

    private void addRow(DrawnAct act, String description) {
        Optional<String> refusal = scope.refusal(input(act, "nodes"));
        List<String> nodes = scope.remainingNodes(input(act, "nodes"));
        if (refusal.isPresent()) {
            findings.add(Finding.blocks(act.name(), refusal.get()));
        } else if (nodes.isEmpty()) {
            findings.add(Finding.informs(act.name(), "All nodes of this step are left out, so it does nothing."));
        } else {
            String atOnce = act.inputs().getOrDefault("atOnce", CommandPace.ALL);
            String when = String.join("; ", act.conditions().when());
            String after = String.join(" or ", act.after());
            rows.add(new DrawnRow(
                    element(act),
                    act.name(),
                    nodes,
                    atOnce,
                    description,
                    when,
                    act.conditions().forceful(),
                    after));
        }
    }

    private boolean hasNobodyToAsk(DrawnAct act) {
        boolean needsAnswer = act.inputs().containsKey("command")
                && !act.bean().equals(ActByCommand.BEAN)
                && (!input(act, "acts").equals("yes") || !input(act, "keepAs").isEmpty());
        return (needsAnswer && scope.leavesOutAll(input(act, "nodes"))) || scope.leavesOutAll(input(act, "askOn"));
    }

    /** Describes a step's act; empty if the step changes nothing or the plan of its stack covers it. */
    private Optional<String> describe(DrawnAct act) {
        return switch (act.bean()) {
            case ActByCommand.BEAN, RunCommand.BEAN, SampleCommand.BEAN -> describeCommand(act);
            case HaltApplications.BEAN -> Optional.of("halt what runs of: " + applicationsToHalt());
            case StartApplications.BEAN -> Optional.of("start the applications that an earlier run has halted");
            case ShutDownHosts.BEAN -> Optional.of("shut down");
            case SwitchOnHosts.BEAN -> Optional.of("switch on");
            default -> Optional.empty();
        };
    }

    /** Returns empty for a read, but checks its lines too: services may already be down when a read fails. */
    private Optional<String> describeCommand(DrawnAct act) {
        List<String> parts = new ArrayList<>();
        fillIn(act, "command").ifPresent(parts::add);
        fillIn(act, "before").ifPresent(line -> parts.add("if " + condition(line)));
        fillIn(act, "after").ifPresent(line -> parts.add("then wait until " + condition(line)));
        return changesSomething(act) && !parts.isEmpty() ? Optional.of(String.join(", ", parts)) : Optional.empty();
    }

    private static String condition(String check) {
        return "'%s' exits 0".formatted(Excerpt.of(check, LONGEST_CHECK));
    }

    /** Adds a blocking finding if the line cannot be filled in. */
    private Optional<String> fillIn(DrawnAct act, String inputName) {
        String line = input(act, inputName);
        if (line.isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(FilledLine.of(line).preview(knownValues, this::gap));
        } catch (IllegalArgumentException unusable) {
            findings.add(Finding.blocks(act.name(), CommandInputs.lineFault(line, unusable)));
            return Optional.empty();
        }
    }

    private static String input(DrawnAct act, String name) {
        return act.inputs().getOrDefault(name, "");
    }

    static String element(DrawnAct act) {
        return act.process() + "/" + act.element();
    }

    private String applicationsToHalt() {
        List<Application> applications = scope.remainingApplications();
        return applications.isEmpty()
                ? "nothing, for there is no application to halt"
                : applications.stream()
                        .map(application -> "%s (%s)".formatted(application.name(), application.halt()))
                        .collect(Collectors.joining(", "));
    }

    private static boolean changesSomething(DrawnAct act) {
        return act.bean().equals(ActByCommand.BEAN)
                // an expression may evaluate to "yes" at run time
                || (act.bean().equals(RunCommand.BEAN) && !Set.of("", "no").contains(input(act, "acts")));
    }

    private String gap(String name) {
        if (name.equals(CommandOrder.EACH)) {
            return DrawnPlan.GAP + "node›";
        }
        if (!askingSteps.containsKey(name)) {
            throw new IllegalArgumentException(
                    "there is no value for '%s': neither a filled field of the start form, nor the inventory, nor an earlier answer has one"
                            .formatted(name));
        }
        return "%s%s, from '%s'›".formatted(DrawnPlan.GAP, name, askingSteps.get(name));
    }
}

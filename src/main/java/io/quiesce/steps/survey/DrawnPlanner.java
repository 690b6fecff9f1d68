package io.quiesce.steps.survey;

import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptNames;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.runbooks.approval.PlannedScript;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.drawn.CommandOrder;
import io.quiesce.steps.planning.DrawnPlan;
import io.quiesce.steps.planning.DrawnRow;
import io.quiesce.steps.planning.DrawnRow.Details;
import io.quiesce.steps.planning.DrawnRow.Part;
import io.quiesce.steps.planning.DrawnRow.Review;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.CommandPace;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.SharedSteps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes a {@link DrawnPlan} from the steps of a diagram. Pure. */
public final class DrawnPlanner {

    /** The inputs that rows show in their own fields. Any other input is listed as a setting. */
    private static final Set<String> ROW_INPUTS =
            Set.of("nodes", "atOnce", "ask", "command", "acts", "before", "after", "askOn");

    private final List<DrawnAct> acts;
    private final RunScope scope;
    private final Map<String, List<String>> knownValues;

    /** Maps each value that a host will supply to the step that asks for it. */
    private final Map<String, String> askingSteps = new TreeMap<>();

    private final List<DrawnRow> rows = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    private final Map<String, String> scriptTexts = new HashMap<>();
    private final Set<List<String>> idle = new HashSet<>();

    private DrawnPlanner(List<DrawnAct> acts, RunScope scope, Map<String, List<String>> values) {
        this.acts = acts;
        this.scope = scope;
        this.knownValues = new HashMap<>(values);
    }

    /** @param values the placeholder values known so far */
    public static DrawnPlan plan(List<DrawnAct> acts, RunScope scope, Map<String, List<String>> values) {
        DrawnPlanner planner = new DrawnPlanner(acts, scope, values);
        if (acts.size() > DrawnRunbook.MAX_ACTS) {
            planner.findings.add(
                    Finding.blocks(scope.lease().runbook(), DiagramCode.TOO_MANY_STEPS, DrawnRunbook.MAX_ACTS));
        }
        acts.forEach(planner::expectAnswer);
        acts.stream().filter(act -> SharedSteps.isListed(act.bean())).forEach(planner::add);
        planner.findings.addAll(scope.leaveOut().findings(scope.cluster()));
        return new DrawnPlan(planner.rows, planner.findings, planner.scriptTexts, planner.idle);
    }

    private void expectAnswer(DrawnAct act) {
        String name = act.input("keepAs");
        if (!name.isEmpty()) {
            askingSteps.merge(name, act.name(), (one, other) -> one.equals(other) ? one : one + " or " + other);
            knownValues.remove(name);
        }
    }

    private void add(DrawnAct act) {
        Optional<String> refusal = scope.refusal(act.input("nodes"))
                .or(() -> act.input("askOn").isEmpty() ? Optional.empty() : scope.refusal(act.input("askOn")))
                .or(() -> DrawnDisruption.selectorOf(act).flatMap(scope::refusal));
        if (refusal.isPresent()) {
            findings.add(Finding.blocks(act.name(), DiagramCode.INVALID_NODES, refusal.get()));
        } else if (hasNobodyToAsk(act)) {
            findings.add(Finding.blocks(act.name(), DiagramCode.NOBODY_TO_ASK));
        } else if (scope.leavesOutAll(act.input("nodes"))) {
            findings.add(Finding.informs(act.name(), DiagramCode.ALL_NODES_LEFT_OUT));
        } else {
            addRows(act);
        }
    }

    private boolean hasNobodyToAsk(DrawnAct act) {
        boolean needsAnswer = SharedSteps.kindOf(act) != StepKind.change
                || !act.input("keepAs").isEmpty();
        return (needsAnswer && scope.leavesOutAll(act.input("nodes"))) || scope.leavesOutAll(act.input("askOn"));
    }

    private void addRows(DrawnAct act) {
        if (SharedSteps.isCheck(act.bean()) && act.input("command").equals(RebootSettings.HEALTH_CHECK)) {
            addHealthCheck(act);
            return;
        }
        switch (act.bean()) {
            case SharedSteps.HALT_APPLICATIONS -> addHalt(act);
            case SharedSteps.START_APPLICATIONS -> addStart(act);
            case SharedSteps.SHUT_DOWN_HOSTS -> addCommand(act, "shut down", PlannedPower.OFF);
            case SharedSteps.SWITCH_ON_HOSTS -> addCommand(act, "switch on", PlannedPower.ON);
            case SharedSteps.PATCH_HOSTS ->
                linesOf(act, RebootOption.PATCH).ifPresent(lines -> addCommand(act, "patch: " + lines, null));
            case SharedSteps.STOP_AGAIN -> addRepetition(act);
            case SharedSteps.REBOOT_HOSTS ->
                addCommand(
                        act,
                        linesOf(act, RebootOption.ONLY_IF_NEEDED)
                                .map("reboot if this exits 0: "::concat)
                                .orElse("reboot"),
                        null);
            default -> {
                addCheck(act, Part.BEFORE, fillIn(act, "before"));
                addCommand(act, fillIn(act, "command"), null);
                addCheck(act, Part.AFTER, fillIn(act, "after"));
            }
        }
    }

    private void addRepetition(DrawnAct act) {
        DrawnDisruption.repeatedBy(act.path(), acts)
                .filter(change -> RebootOption.PATCH.isOn(scope.lease().settings()))
                .ifPresent(change -> addCommand(act, fillIn(change, "command"), null));
    }

    private void addHealthCheck(DrawnAct act) {
        String lines = InventoryLines.of(
                scope.remainingNodes(act.input("nodes")),
                node -> scope.cluster().rebootOf(node).health());
        if (!lines.isEmpty()) {
            addCommand(act, lines, null);
        }
    }

    /** Returns empty if the run was started without the option. */
    private Optional<String> linesOf(DrawnAct act, RebootOption option) {
        return option.isOn(scope.lease().settings())
                ? Optional.of(InventoryLines.of(
                        scope.remainingNodes(act.input("nodes")), node -> option.commandOf(scope.cluster(), node)))
                : Optional.empty();
    }

    /** An application step sends nothing to a node on which the inventory allows no application. */
    private void noteIfIdle(DrawnAct act) {
        List<String> nodes = scope.remainingNodes(act.input("nodes"));
        if (scope.remainingApplications().stream()
                .noneMatch(each -> nodes.stream().anyMatch(each::mayRunOn))) {
            idle.add(act.path());
        }
    }

    private void addHalt(DrawnAct act) {
        noteIfIdle(act);
        List<Application> applications = scope.remainingApplications();
        addCheck(act, Part.RUNNING, lines(applications, Application::running));
        String halting = applications.isEmpty()
                ? "nothing, for there is no application to halt"
                : lines(applications, Application::halt);
        addCommand(act, "halt what runs of: " + halting, null);
    }

    private void addStart(DrawnAct act) {
        noteIfIdle(act);
        List<Application> applications = new ArrayList<>(scope.remainingApplications());
        Collections.reverse(applications);
        addCheck(act, Part.RUNNING, lines(applications, Application::running));
        String starting = applications.isEmpty() ? "" : ", of: " + lines(applications, Application::start);
        addCommand(act, DrawnRow.START_APPLICATIONS + starting, null);
    }

    private static String lines(List<Application> applications, Function<Application, String> line) {
        return applications.stream()
                .map(application ->
                        "%s%s (%s)".formatted(application.name(), nodesOf(application), line.apply(application)))
                .collect(Collectors.joining(", "));
    }

    private static String nodesOf(Application application) {
        return application
                .nodes()
                .map(nodes -> " on " + String.join(", ", new TreeSet<>(nodes)))
                .orElse("");
    }

    private void addCommand(DrawnAct act, String what, @Nullable PlannedPower power) {
        List<String> settings = act.step().inputs().stream()
                .filter(input -> !ROW_INPUTS.contains(input.name()))
                .filter(input -> !act.input(input.name()).isEmpty())
                .filter(input -> !act.input(input.name()).equals(input.defaultValue()))
                .map(input -> "%s = %s".formatted(input.label(), act.input(input.name())))
                .toList();
        Details details =
                details(act, Part.COMMAND, what, settings, act.placement().exceptional() ? null : power);
        addRow(act, act.input("nodes"), paceOf(act), what, details);
    }

    private void addCheck(DrawnAct act, Part part, String line) {
        if (line.isEmpty()) {
            return;
        }
        Details details = details(act, part, line, List.of(), null);
        if (act.input("askOn").isEmpty()) {
            addRow(act, act.input("nodes"), paceOf(act), line, details);
        } else {
            addRow(act, act.input("askOn"), CommandPace.ANY, line, details);
        }
    }

    private Details details(DrawnAct act, Part part, String line, List<String> settings, @Nullable PlannedPower power) {
        Placement placement = act.placement();
        Optional<Script> script = act.scripts().calledBy(line);
        script.ifPresent(one -> scriptTexts.putAll(one.files()));
        return new Details(
                act.path(),
                part,
                part == Part.COMMAND ? SharedSteps.kindOf(act) : StepKind.check,
                settings,
                String.join(", and ", placement.repeats()),
                String.join(", and ", placement.parallel()),
                power,
                script.map(one -> PlannedScript.of(one, ScriptNames.arguments(line)))
                        .orElse(null));
    }

    private void addRow(DrawnAct act, String selector, String atOnce, String what, Details details) {
        rows.add(new DrawnRow(
                act.qualifiedId(),
                act.name(),
                scope.remainingNodes(selector),
                atOnce,
                what,
                String.join("; ", act.placement().when()),
                act.placement().forceful(),
                String.join(" or ", act.after()),
                details,
                Review.NONE));
    }

    private static String paceOf(DrawnAct act) {
        if (SharedSteps.kindOf(act) == StepKind.wait) {
            return Set.of("", "first").contains(act.input("ask")) ? CommandPace.ANY : CommandPace.ALL;
        }
        if (SharedSteps.isCheck(act.bean())) {
            return act.input("ask").equals("first") ? CommandPace.ANY : CommandPace.ALL;
        }
        return act.input("atOnce").isEmpty() ? CommandPace.ALL : act.input("atOnce");
    }

    /** Adds a blocking finding if the line cannot be filled in safely. */
    private String fillIn(DrawnAct act, String inputName) {
        String line = act.input(inputName);
        try {
            String filled = FilledLine.of(line).preview(knownValues, this::gap);
            CommandInputs.valueFault(line, scope, knownValues)
                    .ifPresent(fault -> findings.add(Finding.blocks(act.name(), DiagramCode.INVALID_VALUE, fault)));
            return filled;
        } catch (IllegalArgumentException unusable) {
            findings.add(
                    Finding.blocks(act.name(), DiagramCode.INVALID_COMMAND, CommandInputs.lineFault(line, unusable)));
            return line;
        }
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

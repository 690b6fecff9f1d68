package io.quiesce.steps.preflight;

import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptNames;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.execution.SentSteps.SentPaths;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.DrawnRow.Details;
import io.quiesce.run.plan.DrawnRow.Part;
import io.quiesce.run.plan.DrawnRow.Review;
import io.quiesce.run.plan.Permit;
import io.quiesce.run.plan.PlannedLine;
import io.quiesce.run.plan.PlannedScript;
import io.quiesce.run.plan.RowStatus;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.StepInput;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.RunScope;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a {@link DrawnPlan} from the steps of a diagram. Pure. */
public final class DrawnPlanner {

    private final List<DrawnAction> actions;
    private final RunScope scope;
    private final Map<String, List<String>> knownValues;

    /** Maps each value that a host will supply to the step that asks for it. */
    private final Map<String, String> askingSteps = new TreeMap<>();

    private final List<DrawnRow> rows = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    private final Map<String, String> scriptTexts = new HashMap<>();
    private final Set<List<String>> idle = new HashSet<>();

    private DrawnPlanner(List<DrawnAction> actions, RunScope scope, Map<String, List<String>> values) {
        this.actions = actions;
        this.scope = scope;
        this.knownValues = new HashMap<>(values);
    }

    /** @param values the placeholder values known so far */
    public static DrawnPlan plan(List<DrawnAction> actions, RunScope scope, Map<String, List<String>> values) {
        DrawnPlanner planner = new DrawnPlanner(actions, scope, values);
        if (actions.size() > DrawnRunbook.MAX_ACTIONS) {
            planner.findings.add(
                    Finding.blocks(scope.lock().runbook(), DiagramCode.TOO_MANY_STEPS, DrawnRunbook.MAX_ACTIONS));
        }
        actions.forEach(planner::expectAnswer);
        actions.stream()
                .filter(action -> SharedSteps.isDrawnStep(action.bean()))
                .forEach(planner::add);
        planner.warnOfUnusedHooks();
        planner.findings.addAll(scope.leaveOut().findings(scope.cluster()));
        Map<String, DrawnPlan.JavaStep> javaSteps = new HashMap<>();
        actions.stream()
                .filter(action -> !SharedSteps.isDrawnStep(action.bean()))
                .forEach(action -> javaSteps.put(
                        action.bean(), new DrawnPlan.JavaStep(action.step().changes(), scope.remainingNodes("all"))));
        return new DrawnPlan(
                planner.rows, planner.findings, planner.scriptTexts, planner.idle, javaSteps, "", List.of());
    }

    /**
     * Warns if the diagram does not run the inventory's reboot hooks or its health check. It might otherwise reboot a
     * node that is still in its load balancer.
     */
    private void warnOfUnusedHooks() {
        for (String hook :
                List.of(RebootSettings.BEFORE_HOOK, RebootSettings.AFTER_HOOK, RebootSettings.HEALTH_CHECK)) {
            List<String> nodes = actions.stream()
                    .filter(action -> action.bean().equals(SharedSteps.REBOOT_HOSTS))
                    .flatMap(action -> nodesOf(action).stream())
                    .filter(node -> scope.cluster().rebootOf(node).lineFor(hook).isPresent())
                    .distinct()
                    .toList();
            if (!nodes.isEmpty()
                    && actions.stream()
                            .noneMatch(action -> action.spec().command().equals(hook))) {
                findings.add(Finding.needsConsent(scope.lock().runbook(), DiagramCode.HOOK_NOT_DRAWN, nodes, hook));
            }
        }
    }

    private void expectAnswer(DrawnAction action) {
        String name = action.input("keepAs");
        if (!name.isEmpty()) {
            askingSteps.merge(name, action.name(), (one, other) -> one.equals(other) ? one : one + " or " + other);
            knownValues.remove(name);
        }
    }

    private void add(DrawnAction action) {
        Optional<String> refusal = scope.refusal(action.spec().nodes())
                .or(() -> action.spec().askOn().isEmpty()
                        ? Optional.empty()
                        : scope.refusal(action.spec().askOn()))
                .or(() -> DrawnDisruption.selectorOf(action).flatMap(scope::refusal));
        if (refusal.isPresent()) {
            findings.add(Finding.blocks(action.name(), DiagramCode.INVALID_NODES, refusal.get()));
        } else if (hasNobodyToAsk(action)) {
            findings.add(Finding.blocks(action.name(), DiagramCode.NOBODY_TO_ASK));
        } else if (scope.leavesOutAll(action.spec().nodes())) {
            findings.add(Finding.informs(action.name(), DiagramCode.ALL_NODES_LEFT_OUT));
        } else {
            addRows(action);
        }
    }

    private boolean hasNobodyToAsk(DrawnAction action) {
        boolean needsAnswer = action.spec().kind() != StepKind.change
                || !action.input("keepAs").isEmpty();
        return (needsAnswer && scope.leavesOutAll(action.spec().nodes()))
                || scope.leavesOutAll(action.spec().askOn());
    }

    /**
     * What a row sends.
     *
     * @param what in words, for the approver
     * @param lines for the gate
     */
    private record Sent(String what, List<PlannedLine> lines, boolean hasOwnCommands) {}

    private void addRows(DrawnAction action) {
        CommandSpec spec = action.spec();
        if (spec.kind() == StepKind.check
                ? spec.command().equals(RebootSettings.HEALTH_CHECK)
                : RebootSettings.isHook(spec.command())) {
            addLinesOfInventory(action);
            return;
        }
        switch (action.bean()) {
            case SharedSteps.HALT_APPLICATIONS -> addHalt(action);
            case SharedSteps.START_APPLICATIONS -> addStart(action);
            case SharedSteps.SHUT_DOWN_HOSTS ->
                addCommand(action, disruption(action, "shut down", List.of()), PlannedPower.OFF);
            case SharedSteps.SWITCH_ON_HOSTS ->
                addCommand(action, new Sent("switch on", List.of(), true), PlannedPower.ON);
            case SharedSteps.DOWNLOAD_PATCHES -> addDownload(action);
            case SharedSteps.PATCH_HOSTS ->
                linesOf(action, RebootOption.PATCH)
                        .ifPresent(lines ->
                                addCommand(action, disruption(action, "patch: " + words(action, lines), lines), null));
            case SharedSteps.STOP_AGAIN -> addRepetition(action);
            case SharedSteps.REBOOT_HOSTS ->
                addCommand(
                        action,
                        linesOf(action, RebootOption.ONLY_IF_NEEDED)
                                .map(lines ->
                                        disruption(action, "reboot if this exits 0: " + words(action, lines), lines))
                                .orElseGet(() -> disruption(action, "reboot", List.of())),
                        null);
            default -> {
                addCheck(action, Part.BEFORE, fillIn(action, spec.before(), nodesOf(action)));
                addCommand(action, fillIn(action, spec.command(), nodesOf(action)), null);
                addCheck(action, Part.AFTER, fillIn(action, spec.after(), nodesOf(action)));
            }
        }
    }

    private List<String> nodesOf(DrawnAction action) {
        return scope.remainingNodes(action.spec().nodes());
    }

    /** Also permits the applications' stop commands: before it takes a node down, a step stops any that run again. */
    private Sent disruption(DrawnAction action, String what, List<PlannedLine> lines) {
        List<PlannedLine> halts = linesOf(action, scope.cluster().applications(), Application::halt);
        return new Sent(what, Stream.concat(lines.stream(), halts.stream()).toList(), true);
    }

    private void addDownload(DrawnAction action) {
        List<PlannedLine> lines = InventoryLines.groupByLine(
                nodesOf(action),
                node -> Optional.of(RebootSettings.AUTO)
                        .filter(any -> RebootOption.downloadsFirst(scope.lock().settings(), scope.cluster(), node)));
        if (!lines.isEmpty()) {
            addCommand(action, new Sent("download the patch: " + words(action, lines), lines, true), null);
        }
    }

    private void addRepetition(DrawnAction action) {
        DrawnDisruption.repeatedBy(action.path(), actions)
                .filter(change -> RebootOption.PATCH.isOn(scope.lock().settings()))
                .ifPresent(change ->
                        addCommand(action, fillIn(change, change.spec().command(), nodesOf(action)), null));
    }

    private void addLinesOfInventory(DrawnAction action) {
        List<PlannedLine> lines = InventoryLines.groupByLine(
                nodesOf(action),
                node -> scope.cluster().rebootOf(node).lineFor(action.spec().command()));
        if (!lines.isEmpty()) {
            addCommand(action, new Sent(words(action, lines), lines, false), null);
        }
    }

    private String words(DrawnAction action, List<PlannedLine> lines) {
        return InventoryLines.text(lines, nodesOf(action));
    }

    /** Returns empty if the run was started without the option. */
    private Optional<List<PlannedLine>> linesOf(DrawnAction action, RebootOption option) {
        return option.isOn(scope.lock().settings())
                ? Optional.of(
                        InventoryLines.groupByLine(nodesOf(action), node -> option.commandOf(scope.cluster(), node)))
                : Optional.empty();
    }

    private List<PlannedLine> linesOf(
            DrawnAction action, List<Application> applications, Function<Application, String> line) {
        List<String> nodes = nodesOf(action);
        return applications.stream()
                .map(each -> PlannedLine.withoutGaps(
                        nodes.stream().filter(each::mayRunOn).toList(), line.apply(each)))
                .filter(planned -> !planned.nodes().isEmpty())
                .toList();
    }

    private Sent running(DrawnAction action, List<Application> applications) {
        return new Sent(
                lines(applications, Application::running), linesOf(action, applications, Application::running), false);
    }

    /** An application step sends nothing to a node on which the inventory allows no application. */
    private void noteIfIdle(DrawnAction action) {
        List<String> nodes = scope.remainingNodes(action.spec().nodes());
        if (scope.remainingApplications().stream()
                .noneMatch(each -> nodes.stream().anyMatch(each::mayRunOn))) {
            idle.add(action.path());
        }
    }

    private void addHalt(DrawnAction action) {
        noteIfIdle(action);
        List<Application> applications = scope.remainingApplications();
        addCheck(action, Part.RUNNING, running(action, applications));
        String halting = applications.isEmpty()
                ? "nothing, for there is no application to halt"
                : lines(applications, Application::halt);
        addCommand(
                action,
                new Sent(DrawnRow.HALT_APPLICATIONS + halting, linesOf(action, applications, Application::halt), false),
                null);
    }

    private void addStart(DrawnAction action) {
        noteIfIdle(action);
        List<Application> applications = new ArrayList<>(scope.remainingApplications());
        Collections.reverse(applications);
        addCheck(action, Part.RUNNING, running(action, applications));
        String starting = applications.isEmpty() ? "" : ", of: " + lines(applications, Application::start);
        addCommand(
                action,
                new Sent(
                        DrawnRow.START_APPLICATIONS + starting,
                        linesOf(action, applications, Application::start),
                        false),
                null);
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

    private static Stream<StepInput> otherInputs(DrawnAction action) {
        return action.step().inputs().stream()
                .filter(input -> !CommandSpec.INPUTS.contains(input.name()))
                .filter(input -> !action.input(input.name()).isEmpty())
                .filter(input -> !action.input(input.name()).equals(input.defaultValue()));
    }

    private void addCommand(DrawnAction action, Sent sent, @Nullable PlannedPower power) {
        List<String> settings = otherInputs(action)
                .map(input -> "%s = %s".formatted(input.label(), action.input(input.name())))
                .toList();
        Details details = details(
                action, Part.COMMAND, sent.what(), settings, action.placement().exceptional() ? null : power);
        addRow(action, action.spec().nodes(), action.spec().pace(), sent, details);
    }

    private void addCheck(DrawnAction action, Part part, Sent sent) {
        if (sent.what().isEmpty()) {
            return;
        }
        CommandSpec spec = action.spec();
        Details details = details(action, part, sent.what(), List.of(), null);
        if (spec.askOn().isEmpty()) {
            addRow(action, spec.nodes(), spec.pace(), sent, details);
        } else {
            addRow(action, spec.askOn(), CommandSpec.ANY, sent, details);
        }
    }

    private Details details(
            DrawnAction action, Part part, String line, List<String> settings, @Nullable PlannedPower power) {
        Placement placement = action.placement();
        Optional<Script> script = action.scripts().calledBy(line);
        script.ifPresent(one -> scriptTexts.putAll(one.files()));
        return new Details(
                action.path(),
                part,
                part == Part.COMMAND ? action.spec().kind() : StepKind.check,
                settings,
                String.join(", and ", placement.repeats()),
                String.join(", and ", placement.parallel()),
                power,
                script.map(one -> PlannedScript.of(one, ScriptNames.arguments(line)))
                        .orElse(null));
    }

    private void addRow(DrawnAction action, String selector, String atOnce, Sent sent, Details details) {
        rows.add(new DrawnRow(
                action.qualifiedId(),
                action.name(),
                scope.remainingNodes(selector),
                atOnce,
                sent.what(),
                String.join("; ", action.placement().when()),
                action.placement().forceful(),
                String.join(" or ", action.after()),
                details,
                Review.NONE,
                new Permit(
                        action.spec(),
                        otherInputs(action)
                                .collect(Collectors.toMap(StepInput::name, input -> action.input(input.name()))),
                        sent.lines(),
                        sent.hasOwnCommands())));
    }

    /** Adds a blocking finding if the line cannot be filled in safely. */
    private Sent fillIn(DrawnAction action, String line, List<String> nodes) {
        try {
            FilledLine.Preview preview = FilledLine.of(line).preview(knownValues);
            PlannedLine planned = new PlannedLine(nodes, preview.texts(), preview.gaps());
            Sent filled = new Sent(planned.show(this::gap), List.of(planned), false);
            CommandInputs.valueFault(line, scope, knownValues)
                    .ifPresent(fault -> findings.add(Finding.blocks(action.name(), DiagramCode.INVALID_VALUE, fault)));
            return filled;
        } catch (IllegalArgumentException unusable) {
            findings.add(Finding.blocks(
                    action.name(), DiagramCode.INVALID_COMMAND, CommandInputs.lineFault(line, unusable)));
            return new Sent(line, List.of(), false);
        }
    }

    private String gap(String name) {
        if (name.equals(FilledLine.EACH)) {
            return DrawnPlan.GAP + "node›";
        }
        if (!askingSteps.containsKey(name)) {
            throw new IllegalArgumentException(
                    "there is no value for '%s': neither a filled field of the start form, nor the inventory, nor an earlier answer has one"
                            .formatted(name));
        }
        return "%s%s, from '%s'›".formatted(DrawnPlan.GAP, name, askingSteps.get(name));
    }

    /** Returns whether a row has run by now, given the action that it was made from. */
    public static RowStatus statusOf(DrawnRow row, DrawnAction action, SentPaths sent) {
        if ((row.kind() == StepKind.change ? sent.changed() : sent.any()).contains(action.path())) {
            return RowStatus.RAN;
        }
        return switch (action.stage()) {
            case BEFORE_SURVEY -> RowStatus.NOT_RUN;
            // a read-only command there runs after the plan is made, but before anybody reads it
            case BEFORE_APPROVAL -> action.spec().kind() == StepKind.change ? RowStatus.NOT_RUN : RowStatus.RAN;
            case LATER -> RowStatus.TO_COME;
        };
    }
}

package io.quiesce.steps.survey;

import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptNames;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.catalogue.StepInput;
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
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAct;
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
        acts.stream().filter(act -> SharedSteps.isDrawnStep(act.bean())).forEach(planner::add);
        planner.warnOfUnusedHooks();
        planner.findings.addAll(scope.leaveOut().findings(scope.cluster()));
        Map<String, List<String>> javaSteps = new HashMap<>();
        acts.stream()
                .map(DrawnAct::bean)
                .filter(bean -> !SharedSteps.isDrawnStep(bean))
                .forEach(bean -> javaSteps.put(bean, scope.remainingNodes("all")));
        return new DrawnPlan(
                planner.rows, planner.findings, planner.scriptTexts, planner.idle, javaSteps, "", List.of());
    }

    /**
     * Warns if the diagram does not run the inventory's reboot hooks. A runbook copied from an earlier release might
     * otherwise reboot a node that is still in its load balancer.
     */
    private void warnOfUnusedHooks() {
        for (String hook : List.of(RebootSettings.BEFORE_HOOK, RebootSettings.AFTER_HOOK)) {
            List<String> nodes = acts.stream()
                    .filter(act -> act.bean().equals(SharedSteps.REBOOT_HOSTS))
                    .flatMap(act -> nodesOf(act).stream())
                    .filter(node -> scope.cluster().rebootOf(node).lineFor(hook).isPresent())
                    .distinct()
                    .toList();
            if (!nodes.isEmpty()
                    && acts.stream().noneMatch(act -> act.spec().command().equals(hook))) {
                findings.add(Finding.needsConsent(scope.lease().runbook(), DiagramCode.HOOK_NOT_DRAWN, nodes, hook));
            }
        }
    }

    private void expectAnswer(DrawnAct act) {
        String name = act.input("keepAs");
        if (!name.isEmpty()) {
            askingSteps.merge(name, act.name(), (one, other) -> one.equals(other) ? one : one + " or " + other);
            knownValues.remove(name);
        }
    }

    private void add(DrawnAct act) {
        Optional<String> refusal = scope.refusal(act.spec().nodes())
                .or(() -> act.spec().askOn().isEmpty()
                        ? Optional.empty()
                        : scope.refusal(act.spec().askOn()))
                .or(() -> DrawnDisruption.selectorOf(act).flatMap(scope::refusal));
        if (refusal.isPresent()) {
            findings.add(Finding.blocks(act.name(), DiagramCode.INVALID_NODES, refusal.get()));
        } else if (hasNobodyToAsk(act)) {
            findings.add(Finding.blocks(act.name(), DiagramCode.NOBODY_TO_ASK));
        } else if (scope.leavesOutAll(act.spec().nodes())) {
            findings.add(Finding.informs(act.name(), DiagramCode.ALL_NODES_LEFT_OUT));
        } else {
            addRows(act);
        }
    }

    private boolean hasNobodyToAsk(DrawnAct act) {
        boolean needsAnswer =
                act.spec().kind() != StepKind.change || !act.input("keepAs").isEmpty();
        return (needsAnswer && scope.leavesOutAll(act.spec().nodes()))
                || scope.leavesOutAll(act.spec().askOn());
    }

    /**
     * What a row sends.
     *
     * @param what in words, for the approver
     * @param lines for the gate
     */
    private record Sent(String what, List<PlannedLine> lines, boolean hasOwnCommands) {}

    private void addRows(DrawnAct act) {
        CommandSpec spec = act.spec();
        if (spec.kind() == StepKind.check
                ? spec.command().equals(RebootSettings.HEALTH_CHECK)
                : RebootSettings.isHook(spec.command())) {
            addLinesOfInventory(act);
            return;
        }
        switch (act.bean()) {
            case SharedSteps.HALT_APPLICATIONS -> addHalt(act);
            case SharedSteps.START_APPLICATIONS -> addStart(act);
            case SharedSteps.SHUT_DOWN_HOSTS ->
                addCommand(act, disruption(act, "shut down", List.of()), PlannedPower.OFF);
            case SharedSteps.SWITCH_ON_HOSTS ->
                addCommand(act, new Sent("switch on", List.of(), true), PlannedPower.ON);
            case SharedSteps.PATCH_HOSTS ->
                linesOf(act, RebootOption.PATCH)
                        .ifPresent(
                                lines -> addCommand(act, disruption(act, "patch: " + words(act, lines), lines), null));
            case SharedSteps.STOP_AGAIN -> addRepetition(act);
            case SharedSteps.REBOOT_HOSTS ->
                addCommand(
                        act,
                        linesOf(act, RebootOption.ONLY_IF_NEEDED)
                                .map(lines -> disruption(act, "reboot if this exits 0: " + words(act, lines), lines))
                                .orElseGet(() -> disruption(act, "reboot", List.of())),
                        null);
            default -> {
                addCheck(act, Part.BEFORE, fillIn(act, spec.before(), nodesOf(act)));
                addCommand(act, fillIn(act, spec.command(), nodesOf(act)), null);
                addCheck(act, Part.AFTER, fillIn(act, spec.after(), nodesOf(act)));
            }
        }
    }

    private List<String> nodesOf(DrawnAct act) {
        return scope.remainingNodes(act.spec().nodes());
    }

    /** Also permits the applications' stop commands: before it takes a node down, a step stops any that run again. */
    private Sent disruption(DrawnAct act, String what, List<PlannedLine> lines) {
        List<PlannedLine> halts = linesOf(act, scope.cluster().applications(), Application::halt);
        return new Sent(what, Stream.concat(lines.stream(), halts.stream()).toList(), true);
    }

    private void addRepetition(DrawnAct act) {
        DrawnDisruption.repeatedBy(act.path(), acts)
                .filter(change -> RebootOption.PATCH.isOn(scope.lease().settings()))
                .ifPresent(
                        change -> addCommand(act, fillIn(change, change.spec().command(), nodesOf(act)), null));
    }

    private void addLinesOfInventory(DrawnAct act) {
        List<PlannedLine> lines = InventoryLines.of(
                nodesOf(act),
                node -> scope.cluster().rebootOf(node).lineFor(act.spec().command()));
        if (!lines.isEmpty()) {
            addCommand(act, new Sent(words(act, lines), lines, false), null);
        }
    }

    private String words(DrawnAct act, List<PlannedLine> lines) {
        return InventoryLines.text(lines, nodesOf(act));
    }

    /** Returns empty if the run was started without the option. */
    private Optional<List<PlannedLine>> linesOf(DrawnAct act, RebootOption option) {
        return option.isOn(scope.lease().settings())
                ? Optional.of(InventoryLines.of(nodesOf(act), node -> option.commandOf(scope.cluster(), node)))
                : Optional.empty();
    }

    private List<PlannedLine> linesOf(
            DrawnAct act, List<Application> applications, Function<Application, String> line) {
        List<String> nodes = nodesOf(act);
        return applications.stream()
                .map(each -> PlannedLine.withoutGaps(
                        nodes.stream().filter(each::mayRunOn).toList(), line.apply(each)))
                .filter(planned -> !planned.nodes().isEmpty())
                .toList();
    }

    private Sent running(DrawnAct act, List<Application> applications) {
        return new Sent(
                lines(applications, Application::running), linesOf(act, applications, Application::running), false);
    }

    /** An application step sends nothing to a node on which the inventory allows no application. */
    private void noteIfIdle(DrawnAct act) {
        List<String> nodes = scope.remainingNodes(act.spec().nodes());
        if (scope.remainingApplications().stream()
                .noneMatch(each -> nodes.stream().anyMatch(each::mayRunOn))) {
            idle.add(act.path());
        }
    }

    private void addHalt(DrawnAct act) {
        noteIfIdle(act);
        List<Application> applications = scope.remainingApplications();
        addCheck(act, Part.RUNNING, running(act, applications));
        String halting = applications.isEmpty()
                ? "nothing, for there is no application to halt"
                : lines(applications, Application::halt);
        addCommand(
                act,
                new Sent(DrawnRow.HALT_APPLICATIONS + halting, linesOf(act, applications, Application::halt), false),
                null);
    }

    private void addStart(DrawnAct act) {
        noteIfIdle(act);
        List<Application> applications = new ArrayList<>(scope.remainingApplications());
        Collections.reverse(applications);
        addCheck(act, Part.RUNNING, running(act, applications));
        String starting = applications.isEmpty() ? "" : ", of: " + lines(applications, Application::start);
        addCommand(
                act,
                new Sent(DrawnRow.START_APPLICATIONS + starting, linesOf(act, applications, Application::start), false),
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

    private static Stream<StepInput> otherInputs(DrawnAct act) {
        return act.step().inputs().stream()
                .filter(input -> !CommandSpec.INPUTS.contains(input.name()))
                .filter(input -> !act.input(input.name()).isEmpty())
                .filter(input -> !act.input(input.name()).equals(input.defaultValue()));
    }

    private void addCommand(DrawnAct act, Sent sent, @Nullable PlannedPower power) {
        List<String> settings = otherInputs(act)
                .map(input -> "%s = %s".formatted(input.label(), act.input(input.name())))
                .toList();
        Details details = details(
                act, Part.COMMAND, sent.what(), settings, act.placement().exceptional() ? null : power);
        addRow(act, act.spec().nodes(), act.spec().pace(), sent, details);
    }

    private void addCheck(DrawnAct act, Part part, Sent sent) {
        if (sent.what().isEmpty()) {
            return;
        }
        CommandSpec spec = act.spec();
        Details details = details(act, part, sent.what(), List.of(), null);
        if (spec.askOn().isEmpty()) {
            addRow(act, spec.nodes(), spec.pace(), sent, details);
        } else {
            addRow(act, spec.askOn(), CommandSpec.ANY, sent, details);
        }
    }

    private Details details(DrawnAct act, Part part, String line, List<String> settings, @Nullable PlannedPower power) {
        Placement placement = act.placement();
        Optional<Script> script = act.scripts().calledBy(line);
        script.ifPresent(one -> scriptTexts.putAll(one.files()));
        return new Details(
                act.path(),
                part,
                part == Part.COMMAND ? act.spec().kind() : StepKind.check,
                settings,
                String.join(", and ", placement.repeats()),
                String.join(", and ", placement.parallel()),
                power,
                script.map(one -> PlannedScript.of(one, ScriptNames.arguments(line)))
                        .orElse(null));
    }

    private void addRow(DrawnAct act, String selector, String atOnce, Sent sent, Details details) {
        rows.add(new DrawnRow(
                act.qualifiedId(),
                act.name(),
                scope.remainingNodes(selector),
                atOnce,
                sent.what(),
                String.join("; ", act.placement().when()),
                act.placement().forceful(),
                String.join(" or ", act.after()),
                details,
                Review.NONE,
                new Permit(
                        act.spec(),
                        otherInputs(act).collect(Collectors.toMap(StepInput::name, input -> act.input(input.name()))),
                        sent.lines(),
                        sent.hasOwnCommands())));
    }

    /** Adds a blocking finding if the line cannot be filled in safely. */
    private Sent fillIn(DrawnAct act, String line, List<String> nodes) {
        try {
            FilledLine.Preview preview = FilledLine.of(line).preview(knownValues);
            PlannedLine planned = new PlannedLine(nodes, preview.texts(), preview.gaps());
            Sent filled = new Sent(planned.show(this::gap), List.of(planned), false);
            CommandInputs.valueFault(line, scope, knownValues)
                    .ifPresent(fault -> findings.add(Finding.blocks(act.name(), DiagramCode.INVALID_VALUE, fault)));
            return filled;
        } catch (IllegalArgumentException unusable) {
            findings.add(
                    Finding.blocks(act.name(), DiagramCode.INVALID_COMMAND, CommandInputs.lineFault(line, unusable)));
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
    public static RowStatus statusOf(DrawnRow row, DrawnAct act, SentPaths sent) {
        if ((row.kind() == StepKind.change ? sent.changed() : sent.any()).contains(act.path())) {
            return RowStatus.RAN;
        }
        return switch (act.stage()) {
            case BEFORE_SURVEY -> RowStatus.NOT_RUN;
            // a read-only command there runs after the plan is made, but before anybody reads it
            case BEFORE_APPROVAL -> act.spec().kind() == StepKind.change ? RowStatus.NOT_RUN : RowStatus.RAN;
            case LATER -> RowStatus.TO_COME;
        };
    }
}

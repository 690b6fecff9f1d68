package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Condition;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Gateway;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/**
 * Follows a run along every path through its diagrams, phases included.
 *
 * <p>Each parallel branch is followed alone, since the others may be slower. After a join, the work of all branches
 * counts as done. A condition is evaluated if the path knows the values of its variables.
 */
final class Walk {

    /** Passing an element copies its path about this many times. */
    private static final int PASSING = 8;

    private final Contents contents;
    private final LiveVariables live;
    private final PathEffects effects;
    private final Values values;
    private final PathWatcher watcher;
    private final Set<List<String>> broken;
    private final Map<FlowNode, Optional<Raised>> raised = new HashMap<>();
    private final Map<ScopeEntry, ScopeExits> walkedScopes = new HashMap<>();
    private final Map<FlowNode, Diagram> standstills = new LinkedHashMap<>();

    private final Deque<Located<CallActivity>> calls = new ArrayDeque<>();
    private boolean callsItself;

    /** A callback for each element where a run does something, called for each path that reaches it. */
    @FunctionalInterface
    interface PathWatcher {
        void visit(Diagram diagram, FlowNode node, Path path);
    }

    /** @param broken the violations after whose elements the state of a run is unknown */
    Walk(Contents contents, PathEffects effects, PathWatcher watcher, List<Violation> broken) {
        this.broken = broken.stream().map(Violation::place).collect(Collectors.toSet());
        this.contents = contents;
        this.effects = effects;
        this.watcher = watcher;
        this.live = new LiveVariables(contents);
        this.values = new Values(contents, live);
    }

    Values values() {
        return values;
    }

    /** Returns the calls that have led to the element that the watcher is shown, the innermost first. */
    List<Located<CallActivity>> calls() {
        return List.copyOf(calls);
    }

    /** Returns the joins that wait forever, because a run cannot arrive on all of their incoming flows. */
    Map<FlowNode, Diagram> standstills() {
        return callsItself ? Map.of() : standstills;
    }

    private void charge(Path path, long times) {
        contents.budget().spend(times * path.size());
    }

    private Optional<Raised> raisedAt(FlowNode event) {
        return raised.computeIfAbsent(event, Raised::of);
    }

    /**
     * The states in which a run of a runbook can stop.
     *
     * @param uncaught those with an error that nothing catches
     */
    record Stops(List<Path> ended, List<Path> uncaught) {}

    Stops from(Diagram runbook, Path start) {
        ScopeExits exits = through(runbook, runbook.process(), start, new Around(false, Set.of()));
        List<Path> uncaught = exits.thrown().stream()
                .filter(one -> one.what().isError())
                .map(Thrown::path)
                .toList();
        return new Stops(exits.ended(), uncaught);
    }

    /** An error or an escalation on its way up. */
    private record Thrown(Raised what, Path path) {}

    /**
     * The ways in which a run can leave a scope.
     *
     * @param anytime the state common to all waits in the scope; empty if the run never waits there
     */
    private record ScopeExits(List<Path> ended, List<Thrown> thrown, Optional<Path> anytime) {
        static final ScopeExits NONE = new ScopeExits(List.of(), List.of(), Optional.empty());
    }

    /**
     * The context of a scope.
     *
     * @param isCalled whether the scope is inside a called process; an abort message reaches only the root runbook
     * @param caught the errors and escalations that end the scope
     */
    private record Around(boolean isCalled, Set<Raised> caught) {}

    private record ScopeEntry(String process, ModelElementInstance scope, Path path, Around around) {}

    private ScopeExits through(Diagram diagram, ModelElementInstance scope, Path path, Around around) {
        Path entry = path.keeping(live.atStart(diagram, scope))
                .withBranches(Set.of())
                .withoutAnswer();
        ScopeEntry key = new ScopeEntry(diagram.id(), scope, entry, around);
        ScopeExits exits = walkedScopes.get(key);
        if (exits == ScopeExits.NONE) {
            callsItself = true;
        } else if (exits == null) {
            // a process that calls itself adds nothing to what its first call does
            walkedScopes.put(key, ScopeExits.NONE);
            exits = new Scope(diagram, scope, around).walk(entry);
            walkedScopes.put(key, exits);
        }
        return exits;
    }

    /** The walk through one process or sub-process, from one entry state. */
    private final class Scope {

        private final Diagram diagram;
        private final ModelElementInstance scope;
        private final Around around;
        private final List<SubProcess> handlers;
        private final Map<FlowNode, List<Path>> arrivals = new HashMap<>();
        private final Map<FlowNode, Map<String, List<Path>>> joins = new LinkedHashMap<>();
        private final Set<FlowNode> changedJoins = new LinkedHashSet<>();
        private final Deque<Map.Entry<FlowNode, Path>> open = new ArrayDeque<>();
        private final Map<String, Set<ParallelBranch>> forks = new HashMap<>();
        private boolean mayFork;
        private final List<Path> ended = new ArrayList<>();
        private final List<Path> terminated = new ArrayList<>();
        private final List<Thrown> thrown = new ArrayList<>();
        private final List<Path> waits = new ArrayList<>();

        Scope(Diagram diagram, ModelElementInstance scope, Around around) {
            this.diagram = diagram;
            this.scope = scope;
            this.around = around;
            this.handlers = diagram.handlersOf(scope).toList();
        }

        ScopeExits walk(Path entry) {
            diagram.childrenOf(scope, StartEvent.class).forEach(start -> arrive(start, entry));
            do {
                while (!open.isEmpty()) {
                    Map.Entry<FlowNode, Path> next = open.pop();
                    pass(next.getKey(), next.getValue());
                }
            } while (join());
            noteStandstills();
            return exits();
        }

        private void noteStandstills() {
            if (!mayFork) {
                joins.forEach((join, arrived) -> {
                    contents.budget().spend((long) arrived.size() * arrived.size());
                    if (arrived.size() < diagram.flowsTo(join) || !Branches.meet(arrived.values())) {
                        standstills.put(join, diagram);
                    }
                });
            }
        }

        private ScopeExits exits() {
            Optional<Path> anytime = waits.isEmpty() ? Optional.empty() : Optional.of(Path.common(waits));
            List<Path> ends = new ArrayList<>(terminated);
            ends.addAll(Branches.finishedPaths(ended, forks, contents.budget()));
            anytime.ifPresent(path -> handlers.stream()
                    .filter(handler -> mayBeginAnytime(startOf(handler)))
                    .forEach(handler ->
                            handle(handler, Gates.cleared(path).without(Set.of(PathEffects.NOTHING_IN_FLIGHT)), ends)));
            return new ScopeExits(
                    ends.stream()
                            .map(path -> path.withBranches(Set.of()))
                            .distinct()
                            .toList(),
                    List.copyOf(thrown),
                    anytime);
        }

        private boolean mayBeginAnytime(FlowNode start) {
            return raisedAt(start).isEmpty()
                    && !(around.isCalled() && Diagram.has(start, MessageEventDefinition.class));
        }

        private FlowNode startOf(SubProcess handler) {
            return diagram.childrenOf(handler, StartEvent.class).findFirst().orElseThrow();
        }

        private void handle(SubProcess handler, Path path, List<Path> ends) {
            ScopeExits exits = through(diagram, handler, path, around);
            thrown.addAll(exits.thrown());
            if (diagram.interrupts(handler)) {
                ends.addAll(exits.ended());
            }
        }

        /** Arrives without a flow, as at a start event. */
        private void arrive(FlowNode node, Path path) {
            arrive(node, path, "");
        }

        private void arrive(FlowNode node, Path path, String flow) {
            Path here = path.keeping(live.liveBefore(diagram, node));
            if (node instanceof ParallelGateway && diagram.flowsTo(node) > 1) {
                Map<String, List<Path>> byFlow = joins.computeIfAbsent(node, any -> new LinkedHashMap<>());
                if (addUnlessCovered(byFlow.computeIfAbsent(flow, any -> new ArrayList<>()), here)
                        && byFlow.size() == diagram.flowsTo(node)) {
                    changedJoins.add(node);
                }
            } else if (addUnlessCovered(arrivals.computeIfAbsent(node, any -> new ArrayList<>()), here)) {
                open.push(Map.entry(node, here));
            }
        }

        private boolean addUnlessCovered(List<Path> paths, Path path) {
            charge(path, PASSING + paths.size());
            if (paths.stream().anyMatch(one -> one.covers(path))) {
                return false;
            }
            paths.removeIf(path::covers);
            return paths.add(path);
        }

        /** Continues past each join that all branches have reached. Returns whether any join had new paths. */
        private boolean join() {
            List<FlowNode> changed = List.copyOf(changedJoins);
            changedJoins.clear();
            for (FlowNode join : changed) {
                joined(List.copyOf(joins.getOrDefault(join, Map.of()).values())).forEach(path -> fork(join, path));
            }
            return !changed.isEmpty();
        }

        private boolean isBroken(FlowElement element) {
            return broken.contains(List.of(diagram.file(), element.getId()));
        }

        /** Every path of one branch may meet every path of another. */
        private List<Path> joined(List<List<Path>> branches) {
            List<Path> all = branches.get(0);
            for (List<Path> other : branches.subList(1, branches.size())) {
                Set<Path> pairs = new LinkedHashSet<>();
                for (Path path : all) {
                    charge(path, (long) PASSING * other.size());
                    other.forEach(beside -> pairs.add(path.joined(beside)));
                }
                all = List.copyOf(pairs);
            }
            return all;
        }

        private void pass(FlowNode node, Path path) {
            if (node instanceof ExclusiveGateway gateway) {
                choose(gateway, path);
            } else if (node instanceof EventBasedGateway) {
                waits.add(path);
                diagram.flowsFrom(node).forEach(flow -> arrive(flow.getTarget(), path, flow.getId()));
            } else if (node instanceof Gateway || node instanceof StartEvent || node instanceof BoundaryEvent) {
                fork(node, path);
            } else if (node instanceof EndEvent end) {
                end(end, path);
            } else {
                watcher.visit(diagram, node, path);
                execute(node, (isBroken(node) ? path.withAnything() : path).withoutAnswer());
            }
        }

        private void execute(FlowNode node, Path path) {
            if (node instanceof SubProcess inner) {
                repeat(
                        inner,
                        Gates.begun(diagram, inner, path),
                        one -> through(diagram, inner, values.pathInside(inner, one), around(inner)),
                        (before, after) -> values.pathAfterScope(diagram, inner, before, after));
            } else if (node instanceof CallActivity call) {
                call(call, path);
            } else if (node instanceof UserTask task) {
                waitAt(node, path);
                effects.answers(diagram, task, path, values).forEach(answer -> fork(node, answer));
            } else if (node instanceof ServiceTask task) {
                step(task, path);
            } else {
                waitAt(node, path);
                fork(node, path);
            }
        }

        private void step(ServiceTask task, Path before) {
            boolean isGate = Contents.isCheck(task) && Gates.applyTo(before);
            Path path = effects.afterBeginning(task, isGate ? Gates.begun(diagram, task, before) : before, values);
            if (!ProcessRules.isLockStep(task)) {
                waitAt(task, path);
            }
            if (contents.mayFail(task)) {
                raise(task, new Thrown(Raised.STEP_FAILED, effects.afterFailure(task, path)));
                if (around.caught().contains(Raised.NOT_SPARED)) {
                    raise(task, new Thrown(Raised.NOT_SPARED, path));
                }
            } else if (isGate) {
                raise(task, new Thrown(Raised.STEP_FAILED, Gates.failed(diagram, task, path)));
            }
            effects.afterSuccess(task, path).forEach(done -> fork(task, done));
        }

        private void call(CallActivity call, Path path) {
            Optional<Diagram> called = contents.called(call);
            if (called.isEmpty()) {
                fork(call, path.withAnything());
                return;
            }
            repeat(
                    call,
                    path,
                    one -> throughCall(call, called.get(), one),
                    (before, after) -> values.pathAfterCall(call, before, after));
        }

        private ScopeExits throughCall(CallActivity call, Diagram called, Path path) {
            calls.push(new Located<>(diagram, call));
            ScopeExits exits = through(called, called.process(), values.pathIntoCall(call, path), around(call));
            calls.pop();
            return exits;
        }

        /** @param leaving joins the path that led to the activity with a path inside it */
        private void repeat(
                FlowNode activity, Path path, Function<Path, ScopeExits> inner, BinaryOperator<Path> leaving) {
            boolean repeats = Diagram.loops(activity).anyMatch(MultiInstanceLoopCharacteristics::isSequential);
            List<Path> begun = new ArrayList<>(List.of(path));
            for (int round = 0; round < begun.size(); round++) {
                Path before = begun.get(round);
                ScopeExits exits = inner.apply(before);
                exits.anytime().ifPresent(inside -> waitAt(activity, leaving.apply(before, inside)));
                exits.thrown()
                        .forEach(one -> raise(activity, new Thrown(one.what(), leaving.apply(before, one.path()))));
                for (Path ended : exits.ended()) {
                    Path after = leaving.apply(before, ended);
                    fork(activity, after);
                    if (repeats && begun.stream().noneMatch(one -> one.covers(after))) {
                        begun.add(after);
                    }
                }
            }
        }

        /** Notes the wait, and follows the boundary events that can fire during it: all but errors and escalations. */
        private void waitAt(FlowNode activity, Path path) {
            waits.add(path);
            diagram.boundariesOf(activity).stream()
                    .filter(event -> raisedAt(event).isEmpty())
                    .forEach(event -> arrive(event, pathAt(event, path)));
        }

        private Path pathAt(BoundaryEvent event, Path path) {
            return event.cancelActivity() ? path : path.forked(new ParallelBranch(event.getId(), null));
        }

        private Around around(FlowNode activity) {
            Set<Raised> all = new HashSet<>(around.caught());
            diagram.boundariesOf(activity).stream()
                    .filter(BoundaryEvent::cancelActivity)
                    .flatMap(event -> raisedAt(event).stream())
                    .forEach(all::add);
            ownHandlers().forEach(all::add);
            return new Around(around.isCalled() || activity instanceof CallActivity, all);
        }

        private Stream<Raised> ownHandlers() {
            return handlers.stream()
                    .filter(diagram::interrupts)
                    .flatMap(handler -> raisedAt(startOf(handler)).stream());
        }

        /** Routes an error or escalation to the activity's boundary event, or else to the enclosing scope. */
        private void raise(FlowNode activity, Thrown one) {
            Optional<BoundaryEvent> event = diagram.boundariesOf(activity).stream()
                    .filter(border -> raisedAt(border).stream().anyMatch(one.what()::isCaughtBy))
                    .findFirst();
            if (event.isPresent()) {
                Path path = one.what().isError()
                        ? one.path().failing(effects.orderedStepsIn(diagram, activity))
                        : one.path();
                arrive(event.get(), pathAt(event.get(), path));
            } else {
                raise(one);
            }
        }

        private void raise(Thrown one) {
            Optional<SubProcess> handler = handlers.stream()
                    .filter(inner -> raisedAt(startOf(inner)).stream().anyMatch(one.what()::isCaughtBy))
                    .findFirst();
            if (handler.isPresent()) {
                handle(handler.get(), one.path(), terminated);
            } else {
                thrown.add(one);
            }
        }

        private void end(EndEvent end, Path reached) {
            Path path = isBroken(end) ? reached.withAnything() : reached;
            boolean isOfProcess =
                    !(scope instanceof SubProcess) || diagram.ends().anyMatch(end::equals);
            if (isOfProcess) {
                watcher.visit(diagram, end, path.keeping(live.liveAfter(diagram, end)));
            }
            Path after = values.pathAfterEnd(end, isOfProcess, isOfProcess ? path.withoutAnswer() : path)
                    .keeping(live.liveAfter(diagram, end));
            Optional<Raised> raised = raisedAt(end);
            Stream<Raised> caught = Stream.concat(around.caught().stream(), ownHandlers());
            if (raised.isPresent() && (raised.get().isError() || caught.anyMatch(raised.get()::isCaughtBy))) {
                raise(new Thrown(raised.get(), after));
            } else if (Diagram.has(end, TerminateEventDefinition.class)) {
                terminated.add(after);
            } else {
                ended.add(after);
            }
        }

        /** Takes the first flow whose condition is true, or else the default. An unknown condition goes both ways. */
        private void choose(ExclusiveGateway gateway, Path path) {
            Path remaining = path;
            SequenceFlow otherwise = gateway.getDefault();
            for (SequenceFlow flow : diagram.flowsFrom(gateway)) {
                if (flow.equals(otherwise)) {
                    continue;
                }
                remaining = isBroken(flow) ? remaining.withAnything() : remaining;
                Optional<Condition> condition = values.condition(flow);
                Optional<String> value = condition.isEmpty()
                        ? Optional.of("true")
                        : condition.get().truth(remaining.known());
                if (value.isEmpty()) {
                    take(flow, remaining.knowing(condition.orElseThrow().impliedValues(true)));
                    remaining = remaining.knowing(condition.orElseThrow().impliedValues(false));
                } else if (value.get().equals("true")) {
                    take(flow, remaining);
                    return;
                }
            }
            if (otherwise != null) {
                take(otherwise, remaining);
            }
        }

        private void take(SequenceFlow flow, Path path) {
            GivenAnswer answer = path.answer();
            boolean isOnlyWay = diagram.flowsFrom(flow.getSource()).size() == 1;
            Path onward = answer == null || isOnlyWay ? path : path.answered(answer.along(flow.getId()));
            arrive(flow.getTarget(), onward, flow.getId());
        }

        /** Follows every outgoing flow. The flows become parallel branches only if all are certain to be taken. */
        private void fork(FlowNode node, Path path) {
            List<SequenceFlow> flows = diagram.flowsFrom(node);
            boolean isSure = !(node instanceof InclusiveGateway)
                    && flows.size() > 1
                    && flows.stream().allMatch(flow -> values.condition(flow).isEmpty());
            mayFork |= !isSure && flows.size() > 1;
            Path onward = flows.size() > 1 ? values.pathAtFork(diagram, node, path) : path;
            Path forked = isSure ? effects.afterFork(diagram, node, onward) : onward;
            for (SequenceFlow flow : flows) {
                ParallelBranch branch = new ParallelBranch(node.getId(), flow.getId());
                if (isSure) {
                    forks.computeIfAbsent(node.getId(), any -> new HashSet<>()).add(branch);
                }
                arrive(flow.getTarget(), isSure ? forked.forked(branch) : forked, flow.getId());
            }
            // an element without a successor acts as an end, and a link continues without a flow
            if (diagram.after(node).isEmpty()) {
                ended.add(path);
            } else if (flows.isEmpty()) {
                diagram.after(node).forEach(link -> arrive(link, path));
            }
        }
    }
}

package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.Contents.Call;
import io.quiesce.work.StepDescription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/**
 * Checks where each answer at a user task leads. Two answers are told apart if the run does something different next,
 * or if a later condition distinguishes them.
 */
final class Answers {

    private static final String CLEAN_UP = "cleanUpRun";

    /** These answers may both lead back to the phase, because the steps leave out skipped work themselves. */
    private static final Set<String> LEFT_OUT = Set.of("retry", "skip");

    private static final Set<String> STOPS = Set.of("abandon", "reject", "leave-as-is");

    private final Contents contents;

    /** The places that each answer leads to, by task and then by choice. */
    private final Map<Asked, Map<String, Set<Place>>> ways = new LinkedHashMap<>();

    /** Questions that are not reported, because their path has another fault. */
    private final Set<Asked> untold = new HashSet<>();

    Answers(Contents contents) {
        this.contents = contents;
    }

    private record Asked(String process, String task) {}

    private static Asked asked(Path path) {
        String[] answer = path.answer().split("/", 3);
        return new Asked(answer[0], answer[1]);
    }

    /**
     * The element where the run next does something after an answer.
     *
     * @param known the variable values that later conditions will read
     */
    private record Place(Diagram diagram, FlowNode node, Map<String, String> known, String flows) {

        /** Identifies the place regardless of the flows that led there. */
        List<Object> itself() {
            return List.of(diagram.id(), node, known);
        }
    }

    void ledTo(Diagram diagram, FlowNode node, Path path) {
        if (path.answer().isEmpty()) {
            return;
        }
        if (Deeds.isAnything(path)) {
            untold.add(asked(path));
        }
        String[] answer = path.answer().split("/", 3);
        String[] choice = answer[2].split(">", 2);
        ways.computeIfAbsent(asked(path), any -> new LinkedHashMap<>())
                .computeIfAbsent(choice[0], any -> new HashSet<>())
                .add(new Place(diagram, node, path.known(), choice.length > 1 ? choice[1] : ""));
    }

    List<Breach> breaches() {
        ways.keySet().removeAll(untold);
        List<Breach> alike = notToldApart();
        return Stream.concat(alike.stream(), goingOn().stream().filter(breach -> alike.stream()
                        .noneMatch(one -> one.file().equals(breach.file())
                                && one.element().equals(breach.element()))))
                .toList();
    }

    /** Reports answers that should stop the work, but lead to an act or back to the same question. */
    private List<Breach> goingOn() {
        List<Breach> breaches = new ArrayList<>();
        ways.forEach((asked, byChoice) -> byChoice.forEach((choice, places) -> {
            if (STOPS.contains(choice)) {
                places.stream()
                        .filter(place -> leadsBack(asked, place.diagram(), place.node())
                                || isAct(place.diagram(), place.node()) && !settles(place.diagram(), place.node()))
                        .findFirst()
                        .ifPresent(place -> breaches.add(new Breach(
                                diagram(asked).file(),
                                asked.task(),
                                Rule.ANSWERS_NOT_TOLD_APART,
                                "After '%s' the run goes on with %s."
                                        .formatted(choice, place.node().getId()),
                                "Lead '%s' to an end, or to a step that tidies up.".formatted(choice))));
            }
        }));
        return breaches;
    }

    /** Whether every act in the element only finishes work that another step has begun. */
    private boolean settles(Diagram diagram, FlowNode node) {
        return acts(diagram, node).allMatch(step -> contents.steps().all().stream()
                .anyMatch(other -> other.order().owes().contains(step.bean())));
    }

    private List<Breach> notToldApart() {
        List<Breach> breaches = new ArrayList<>();
        ways.forEach((asked, byChoice) -> {
            List<String> choices = List.copyOf(byChoice.keySet());
            for (int i = 0; i < choices.size(); i++) {
                for (String other : choices.subList(i + 1, choices.size())) {
                    Set<Place> one = byChoice.getOrDefault(choices.get(i), Set.of());
                    if (isSame(asked, one, byChoice.getOrDefault(other, Set.of()))
                            && !(LEFT_OUT.equals(Set.of(choices.get(i), other)) && leadBack(asked, one))) {
                        breaches.add(breach(asked, choices.get(i), other, one));
                    }
                }
            }
        });
        return breaches;
    }

    /**
     * Answers may share one path to an end if no act follows. If the diagram sends them along different flows, they
     * must reach different places. Telling them apart after the next act is too late.
     */
    private boolean isSame(Asked asked, Set<Place> one, Set<Place> other) {
        if (nodes(one).equals(nodes(other)) && one.stream().anyMatch(place -> isAct(place.diagram(), place.node()))) {
            return true;
        }
        return places(one).equals(places(other))
                && (!flows(one).equals(flows(other))
                        || leadBack(asked, one)
                        || one.stream().anyMatch(this::leadsToAnAct));
    }

    private static Set<Object> nodes(Set<Place> places) {
        return places.stream().map(Place::node).collect(Collectors.toSet());
    }

    private boolean leadBack(Asked asked, Set<Place> places) {
        return places.stream()
                .allMatch(place -> place.diagram().id().equals(asked.process())
                        && leadsBack(asked, place.diagram(), place.node()));
    }

    /** Whether the run can get from this element back to the same question. */
    private static boolean leadsBack(Asked asked, Diagram diagram, FlowNode node) {
        return Stream.concat(Stream.of(node), diagram.boundariesOf(node).stream())
                .flatMap(from -> diagram.reachableFrom(from).stream())
                .anyMatch(one -> one.getId().equals(asked.task()));
    }

    private static Set<Object> places(Set<Place> places) {
        return places.stream().map(Place::itself).collect(Collectors.toSet());
    }

    private static Set<String> flows(Set<Place> places) {
        return places.stream().map(Place::flows).collect(Collectors.toSet());
    }

    private Diagram diagram(Asked asked) {
        return Objects.requireNonNull(contents.diagrams().get(asked.process()));
    }

    private Breach breach(Asked asked, String one, String other, Set<Place> places) {
        Diagram diagram = diagram(asked);
        return new Breach(
                diagram.file(),
                asked.task(),
                Rule.ANSWERS_NOT_TOLD_APART,
                "After '%s' the run does the same as after '%s': it comes to %s."
                        .formatted(
                                one,
                                other,
                                places.stream()
                                        .map(place -> place.node().getId())
                                        .distinct()
                                        .sorted()
                                        .collect(Collectors.joining(", "))),
                "Ask for the answer at a gateway behind the task, and lead each answer to a place of its own.");
    }

    private boolean leadsToAnAct(Place place) {
        return acts(place.diagram(), place.node(), new HashSet<>());
    }

    private boolean acts(Diagram diagram, FlowNode node, Set<String> callers) {
        Set<FlowNode> ahead = new HashSet<>(diagram.reachableFrom(node));
        ahead.add(node);
        for (ModelElementInstance scope : diagram.scopesAround(node)) {
            if (scope instanceof FlowNode inner) {
                ahead.addAll(diagram.reachableFrom(inner));
            }
        }
        return diagram.all(FlowNode.class)
                        .filter(one -> ahead.contains(one)
                                || diagram.scopesAround(one).stream().anyMatch(ahead::contains))
                        .anyMatch(one -> acts(one).findAny().isPresent())
                || !diagram.isStartable() && callers.add(diagram.id()) && actsBehind(diagram, callers);
    }

    private boolean actsBehind(Diagram phase, Set<String> callers) {
        for (Call call : contents.callsOf(phase)) {
            if (acts(call.diagram(), call.activity(), callers)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the element, or any element within it, acts on hosts. */
    private boolean isAct(Diagram diagram, FlowNode node) {
        return acts(diagram, node).findAny().isPresent();
    }

    private Stream<StepDescription> acts(Diagram diagram, FlowNode node) {
        return diagram.all(FlowNode.class)
                .filter(one -> one.equals(node) || diagram.scopesAround(one).contains(node))
                .flatMap(this::acts);
    }

    private Stream<StepDescription> acts(FlowNode node) {
        Stream<StepDescription> steps = node instanceof CallActivity call
                ? contents.called(call).stream()
                        .flatMap(called -> contents.reachedFrom(called).stream())
                        .flatMap(id -> Stream.ofNullable(contents.diagrams().get(id)))
                        .flatMap(called -> contents.stepsOf(called).values().stream())
                : node instanceof ServiceTask task ? contents.step(task).stream() : Stream.empty();
        return steps.filter(step -> step.destructive() && !step.bean().equals(CLEAN_UP));
    }
}

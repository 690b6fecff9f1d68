package io.quiesce.runbooks.rules;

import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;

/**
 * Checks where each answer at a user task leads. Two answers are told apart if the run does something different next,
 * or if a later condition distinguishes them.
 */
final class AnswerDestinations {

    /** These pairs may both lead back to the work, because the steps read the decision themselves. */
    private static final Set<Set<String>> READ_BY_STEPS = Set.of(Set.of("retry", "skip"), Set.of("retry", "wait"));

    private static final Set<String> STOPS = Set.of("abandon", "reject", "leave-as-is");

    private final Contents contents;

    /** The places that each answer leads to, by task and then by choice. */
    private final Map<AskingTask, Map<String, Set<Destination>>> destinations = new LinkedHashMap<>();

    /** Questions that are not reported, because their path has another fault. */
    private final Set<AskingTask> unreported = new HashSet<>();

    AnswerDestinations(Contents contents) {
        this.contents = contents;
    }

    private record AskingTask(String process, String task) {}

    /**
     * The element where the run next does something after an answer.
     *
     * @param known the variable values that later conditions will read
     */
    private record Destination(Diagram diagram, FlowNode node, Map<String, String> known, List<String> flows) {

        /** Identifies the place regardless of the flows that led there. */
        List<Object> identity() {
            return List.of(diagram.id(), node, known);
        }
    }

    void ledTo(Diagram diagram, FlowNode node, Path path) {
        GivenAnswer answer = path.answer();
        if (answer == null) {
            return;
        }
        AskingTask asked = new AskingTask(answer.process(), answer.task());
        if (path.passedUnpredictableElement()) {
            unreported.add(asked);
        }
        destinations
                .computeIfAbsent(asked, any -> new LinkedHashMap<>())
                .computeIfAbsent(answer.choice(), any -> new HashSet<>())
                .add(new Destination(diagram, node, path.known(), answer.flows()));
    }

    List<Violation> violations() {
        destinations.keySet().removeAll(unreported);
        List<Violation> alike = notToldApart();
        List<Violation> goingOn = goingOn();
        goingOn.removeIf(violation -> alike.stream().anyMatch(one -> one.isAt(violation.file(), violation.element())));
        return Stream.concat(alike.stream(), goingOn.stream()).toList();
    }

    /** Reports answers that should stop the work, but lead to a change or back to the same question. */
    private List<Violation> goingOn() {
        List<Violation> violations = new ArrayList<>();
        destinations.forEach((asked, byChoice) -> byChoice.forEach((choice, places) -> {
            if (STOPS.contains(choice)) {
                places.stream()
                        .filter(place ->
                                leadsBack(asked, place) || (isChange(place.diagram(), place.node()) && !settles(place)))
                        .findFirst()
                        .ifPresent(place -> violations.add(
                                SafetySentences.goesOnAfterStop(file(asked), asked.task(), choice, place.node())));
            }
        }));
        return violations;
    }

    /** Whether every change in the element only finishes work that another step has begun. */
    private boolean settles(Destination place) {
        return changingSteps(place.diagram(), place.node())
                .allMatch(step -> contents.steps().all().stream()
                        .anyMatch(other -> other.order().followedBy().contains(step.bean())));
    }

    private List<Violation> notToldApart() {
        List<Violation> violations = new ArrayList<>();
        destinations.forEach((asked, byChoice) -> {
            List<String> choices = List.copyOf(byChoice.keySet());
            for (int i = 0; i < choices.size(); i++) {
                for (String other : choices.subList(i + 1, choices.size())) {
                    Set<Destination> one = byChoice.getOrDefault(choices.get(i), Set.of());
                    if (isSame(asked, one, byChoice.getOrDefault(other, Set.of()))
                            && !(READ_BY_STEPS.contains(Set.of(choices.get(i), other)) && allLeadBack(asked, one))) {
                        violations.add(SafetySentences.answersAlike(
                                file(asked), asked.task(), choices.get(i), other, each(one, Destination::node)));
                    }
                }
            }
        });
        return violations;
    }

    /**
     * Answers may share one path to an end if no change follows. If the diagram sends them along different flows, they
     * must reach different places. Telling them apart after the next change is too late.
     */
    private boolean isSame(AskingTask asked, Set<Destination> one, Set<Destination> other) {
        boolean sameNodes = each(one, Destination::node).equals(each(other, Destination::node));
        if (sameNodes && one.stream().anyMatch(place -> isChange(place.diagram(), place.node()))) {
            return true;
        }
        return each(one, Destination::identity).equals(each(other, Destination::identity))
                && (!each(one, Destination::flows).equals(each(other, Destination::flows))
                        || allLeadBack(asked, one)
                        || one.stream()
                                .anyMatch(place -> leadsToChange(place.diagram(), place.node(), new HashSet<>())));
    }

    private static <T> Set<T> each(Set<Destination> places, Function<Destination, T> part) {
        return places.stream().map(part).collect(Collectors.toSet());
    }

    private boolean allLeadBack(AskingTask asked, Set<Destination> places) {
        return places.stream()
                .allMatch(place -> place.diagram().id().equals(asked.process()) && leadsBack(asked, place));
    }

    /** Whether the run can get from this element back to the same question. */
    private static boolean leadsBack(AskingTask asked, Destination place) {
        Diagram diagram = place.diagram();
        return Stream.concat(Stream.of(place.node()), diagram.boundariesOf(place.node()).stream())
                .flatMap(from -> diagram.reachableFrom(from).stream())
                .anyMatch(one -> one.getId().equals(asked.task()));
    }

    private String file(AskingTask asked) {
        return Objects.requireNonNull(contents.diagrams().get(asked.process())).file();
    }

    private boolean leadsToChange(Diagram diagram, FlowNode node, Set<String> visitedPhases) {
        if (isChange(diagram, node) || diagram.laterThan(node).stream().anyMatch(later -> isChange(diagram, later))) {
            return true;
        }
        return !diagram.isStartable()
                && visitedPhases.add(diagram.id())
                && contents.callsOf(diagram).stream()
                        .anyMatch(call -> leadsToChange(call.diagram(), call.element(), visitedPhases));
    }

    /** Whether the element, or any element within it, changes hosts. */
    private boolean isChange(Diagram diagram, FlowNode node) {
        return changingSteps(diagram, node).findAny().isPresent();
    }

    private Stream<StepDescription> changingSteps(Diagram diagram, FlowNode node) {
        return contents.stepsWithin(diagram, node)
                .filter(step -> step.destructive() && !step.bean().equals(PathEffects.CLEAN_UP));
    }
}

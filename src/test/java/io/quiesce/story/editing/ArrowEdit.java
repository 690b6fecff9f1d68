package io.quiesce.story.editing;

import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.story.RedrawnRunbooks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * One arrow of a shipped diagram, deleted or led to another element of its scope.
 *
 * @param target empty if the arrow is deleted
 */
record ArrowEdit(String runbook, String process, String arrow, String target) {

    /** Deletes each arrow, leads it to an end that counts as done, and leads it to an element that the seed draws. */
    static List<ArrowEdit> all(Random random) {
        Map<String, String> runbookOf = new TreeMap<>();
        Shipped.RUNBOOKS.forEach(runbook -> runbookOf.put(runbook.id(), runbook.id()));
        // a phase is tried in a shutdown or a leave if one calls it, since those need no earlier run
        Shipped.RUNBOOKS.stream()
                .sorted(Comparator.comparing((Runbook runbook) -> !runbook.id().matches(".*-(shutdown|leave)"))
                        .thenComparing(Runbook::id))
                .forEach(runbook -> runbook.processes().forEach(phase -> runbookOf.putIfAbsent(phase, runbook.id())));
        List<ArrowEdit> edits = new ArrayList<>();
        runbookOf.forEach((process, runbook) -> {
            Sketch sketch = Sketch.of(Shipped.runbook(runbook).get("processes/" + process + ".bpmn"));
            for (Element arrow : sketch.all("sequenceFlow")) {
                List<Element> others = possibleTargets(sketch, arrow);
                Collections.shuffle(others, random);
                Stream.of(
                                Stream.of(""),
                                others.stream()
                                        .filter(ArrowEdit::isDoneEnd)
                                        .limit(1)
                                        .map(Sketch::id),
                                others.stream().limit(1).map(Sketch::id))
                        .flatMap(targets -> targets)
                        .distinct()
                        .forEach(target -> edits.add(new ArrowEdit(runbook, process, Sketch.id(arrow), target)));
            }
        });
        return edits;
    }

    private static List<Element> possibleTargets(Sketch sketch, Element arrow) {
        return sketch.all("sequenceFlow").stream()
                .filter(other -> other.getParentNode() == arrow.getParentNode())
                .map(sketch::target)
                .distinct()
                .filter(node -> node != sketch.target(arrow) && node != sketch.source(arrow))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static boolean isDoneEnd(Element node) {
        return node.getLocalName().equals("endEvent")
                && !Sketch.has(node, "escalationEventDefinition")
                && Sketch.property(node, "result").orElse("good").equals("good");
    }

    /** An arrow that only trouble or a refusal takes is named after that. */
    String answerThatTakesIt() {
        if (arrow.matches(".*(Rejected|NotApproved).*")) {
            return "reject";
        }
        if (arrow.matches(".*(Skip|LeftOut|NotProved).*") && arrow.contains("Failure")) {
            return "skip";
        }
        return arrow.matches(".*(Failed|Failure|Abandon).*") ? "abandon" : "approve";
    }

    Map<String, String> files() {
        return RedrawnRunbooks.redraw(runbook, process, sketch -> {
            Element flow = sketch.byId(arrow);
            if (!target.isEmpty()) {
                sketch.lead(flow, sketch.byId(target));
                return;
            }
            if (sketch.source(flow).getAttribute("default").equals(arrow)) {
                sketch.source(flow).removeAttribute("default");
            }
            Sketch.delete(flow);
        });
    }

    @Override
    public String toString() {
        return "%s/%s %s".formatted(process, arrow, target.isEmpty() ? "deleted" : "led to " + target);
    }
}

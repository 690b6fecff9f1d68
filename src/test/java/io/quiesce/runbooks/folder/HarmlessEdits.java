package io.quiesce.runbooks.folder;

import static io.quiesce.runbooks.Sketch.CAMUNDA;
import static io.quiesce.runbooks.Sketch.choices;
import static io.quiesce.runbooks.Sketch.isActivity;

import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.rules.Edit;
import io.quiesce.runbooks.rules.Edit.Place;
import io.quiesce.runbooks.rules.HarmfulEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Edits that an editor makes without asking anybody: each kind at each place of the shipped diagrams where it applies. */
public final class HarmlessEdits {

    private HarmlessEdits() {}

    public static Stream<Edit> all() {
        return Edit.diagrams().stream().flatMap(HarmlessEdits::of);
    }

    public static Stream<Edit> of(Place place) {
        return Stream.of(words(place), people(place), waits(place), additions(place), shapes(place))
                .flatMap(edits -> edits);
    }

    private static Function<Sketch, List<Element>> all(String... names) {
        return sketch -> sketch.all(names);
    }

    private static Stream<Edit> words(Place place) {
        return Stream.of(
                        place.each(
                                "another name",
                                all("process", "subProcess"),
                                (sketch, element) -> true,
                                (sketch, element) -> element.setAttribute("name", "Night of the long disks")),
                        place.each(
                                "another name of a question",
                                all("userTask"),
                                (sketch, task) -> true,
                                (sketch, task) -> task.setAttribute("name", "What now?")),
                        place.each(
                                "documentation",
                                all("serviceTask"),
                                (sketch, task) -> true,
                                (sketch, task) -> sketch.first(task, "documentation", "Ask the night shift.")),
                        place.each(
                                "another id of a question",
                                all("userTask"),
                                (sketch, task) -> true,
                                (sketch, task) -> sketch.rename(task, "Question_OfOurOwn")),
                        place.each(
                                "another id of a step",
                                all("serviceTask"),
                                (sketch, task) -> true,
                                (sketch, task) -> sketch.rename(task, "Step_OfOurOwn")))
                .flatMap(edits -> edits);
    }

    private static Stream<Edit> people(Place place) {
        return Stream.of(
                        place.each(
                                "another group",
                                all("userTask"),
                                (sketch, task) -> true,
                                (sketch, task) ->
                                        task.setAttributeNS(CAMUNDA, "camunda:candidateGroups", "night-shift")),
                        place.each(
                                "a due date",
                                all("userTask"),
                                (sketch, task) -> true,
                                (sketch, task) -> task.setAttributeNS(
                                        CAMUNDA, "camunda:dueDate", "${dateTime().plusHours(4).toDate()}")),
                        place.each(
                                "a reminder beside a question",
                                all("userTask"),
                                // each end event of a phase must report an outcome to the caller
                                (sketch, task) ->
                                        !task.getParentNode().getLocalName().equals("process"),
                                HarmlessEdits::reminded))
                .flatMap(edits -> edits);
    }

    private static void reminded(Sketch sketch, Element task) {
        Element event = sketch.add(task, "boundaryEvent", "Boundary_Reminder");
        event.setAttribute("attachedToRef", Sketch.id(task));
        event.setAttribute("cancelActivity", "false");
        sketch.timer(event, "PT2H");
        Element remind = sketch.add(task, "userTask", "Task_Remind");
        sketch.connect(event, remind);
        sketch.connect(remind, sketch.add(task, "endEvent", "End_Reminded"));
    }

    private static Stream<Edit> waits(Place place) {
        return Stream.of(
                        place.each(
                                "another limit",
                                all("callActivity"),
                                (sketch, call) ->
                                        HarmfulEdits.limit(call).findAny().isPresent(),
                                (sketch, call) ->
                                        HarmfulEdits.limit(call).forEach(in -> HarmfulEdits.fixed(in, "PT3H"))),
                        place.each(
                                "another pause",
                                all("timeDuration"),
                                (sketch, time) -> true,
                                (sketch, time) -> time.setTextContent("PT45S")),
                        place.each(
                                "a pause before a phase",
                                all("callActivity"),
                                (sketch, call) -> true,
                                (sketch, call) -> {
                                    Element pause = sketch.add(call, "intermediateCatchEvent", "Timer_Pause");
                                    sketch.timer(pause, "PT1M");
                                    sketch.insertBefore(call, pause);
                                }))
                .flatMap(edits -> edits);
    }

    /** Inserts a read-only command before an element. The run continues if the command fails. */
    private static Element read(Sketch sketch, Element before) {
        return command(sketch, before, "command", "df -P /");
    }

    private static Element command(Sketch sketch, Element before, String... parameters) {
        List<String> all = new ArrayList<>(List.of("nodes", "all"));
        all.addAll(List.of(parameters));
        Element task = sketch.step(before, "runCommand", all.toArray(String[]::new));
        sketch.insertBefore(before, task);
        Element failed = sketch.add(task, "boundaryEvent", "Boundary_New");
        failed.setAttribute("attachedToRef", Sketch.id(task));
        sketch.error(failed);
        sketch.connect(failed, before);
        return task;
    }

    private static Stream<Edit> additions(Place place) {
        return Stream.of(
                        place.each(
                                "a further look before a phase",
                                all("callActivity"),
                                (sketch, call) -> true,
                                HarmlessEdits::read),
                        place.each(
                                "a further look before an approval",
                                all("userTask"),
                                (sketch, task) -> choices(task).contains("approve"),
                                HarmlessEdits::read),
                        place.each(
                                "a person who has to nod",
                                all("callActivity"),
                                (sketch, call) -> true,
                                (sketch, call) -> sketch.insertBefore(call, sketch.add(call, "userTask", "Task_Nod"))),
                        place.each(
                                "a look beside a phase",
                                all("callActivity"),
                                (sketch, call) -> sketch.next(call).isPresent()
                                        && !Sketch.has(call, "multiInstanceLoopCharacteristics"),
                                (sketch, call) -> sketch.beside(read(sketch, call), call)),
                        place.each(
                                "a second approval whose answer is read",
                                all("callActivity"),
                                (sketch, call) -> !Sketch.kind(call).equals("watch-recovery")
                                        && sketch.all("userTask").stream().anyMatch(HarmfulEdits::isApproval),
                                HarmlessEdits::approvedAgain),
                        place.each(
                                "a command that acts after the approval",
                                all("callActivity"),
                                (sketch, call) ->
                                        sketch.all("userTask").stream().anyMatch(HarmfulEdits::isApproval),
                                (sketch, call) -> command(sketch, call, "command", "sync", "acts", "yes")))
                .flatMap(edits -> edits);
    }

    private static void approvedAgain(Sketch sketch, Element call) {
        Element first = sketch.all("userTask").stream()
                .filter(HarmfulEdits::isApproval)
                .findFirst()
                .orElseThrow();
        Element again = sketch.copy(first, call);
        Element asked = sketch.add(call, "exclusiveGateway", "Gateway_StillApproved");
        sketch.insertBefore(call, again);
        sketch.insert(sketch.out(again).get(0), asked);
        sketch.condition(sketch.out(asked).get(0), "${planDecision == 'approve'}");
        Element no = sketch.connect(asked, sketch.add(call, "endEvent", "End_NoMore"));
        Element end = sketch.target(no);
        // after a plain end event in a sub-process, the run would continue
        sketch.all("escalationEventDefinition").stream()
                .findFirst()
                .ifPresentOrElse(definition -> sketch.escalate(end, definition), () -> sketch.terminate(end));
        asked.setAttribute("default", Sketch.id(no));
    }

    private static Stream<Edit> shapes(Place place) {
        return Stream.of(
                        place.each(
                                "a gateway that only joins",
                                all("serviceTask"),
                                (sketch, task) -> !Sketch.kind(task).equals("takeLease"),
                                (sketch, task) -> sketch.insertBefore(
                                        task, sketch.add(task, "exclusiveGateway", "Gateway_Join"))),
                        place.each(
                                "a step in a sub-process of its own",
                                all("serviceTask", "callActivity"),
                                (sketch, task) ->
                                        isActivity(task) && !Sketch.kind(task).equals("takeLease"),
                                Sketch::wrap))
                .flatMap(edits -> edits);
    }

    /** Returns edits that add a field to a form. */
    public static Stream<Edit> ofForms() {
        return Shipped.RUNBOOKS.stream()
                .flatMap(runbook -> runbook.resources().entrySet().stream()
                        .filter(file -> file.getKey().endsWith(".form"))
                        .map(file -> Edit.of(
                                "a further field",
                                file.getKey(),
                                runbook.resources(),
                                file.getValue().replaceFirst("\"components\": \\[", """
                                        "components": [ { "label": "Ticket", "type": "textfield", "id": "Field_OfOurOwn",
                                          "key": "ticketOfOurOwn", "validate": { "maxLength": 40 } },"""))));
    }
}

package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.Sketch.choices;
import static io.quiesce.runbooks.Sketch.has;
import static io.quiesce.runbooks.Sketch.kind;
import static io.quiesce.runbooks.Sketch.property;
import static io.quiesce.runbooks.Sketch.within;

import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.rules.Edit.Place;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Edits after which a run could do harm: each kind at each place of the shipped diagrams where it applies. */
public final class HarmfulEdits {

    /** Without these steps a run only reports less, or leaves something down that the next probe shows. */
    private static final Set<String> NOT_MISSED = Set.of(
            "reportNodeStates",
            "checkHosts",
            "checkApplications",
            "checkEnvironment",
            "checkMembers",
            "writeBugReport",
            "listWhatWasTaken",
            "rearmDrain",
            "rearmAnswerLimit",
            "repairServices",
            "restartVolumes",
            "startRabbitMq",
            "waitForBackend",
            "movePrimariesBack");

    /** Neighbours of which the second relies on the first. */
    private static final Set<String> IN_ORDER = Set.of(
            "recordRunningVirtualMachines askVirtualMachinesToStop",
            "stop-virtual-machines flush-volumes",
            "surveyEnvironment approve-plan",
            "surveyBeforeRestart approve-plan",
            "surveyBeforeRejoin approve-plan",
            "surveyMember approve-plan",
            "takeLease surveyEnvironment",
            "takeLease surveyBeforeRejoin",
            "takeLease assessRecovery",
            "keepShutdownRecord power-off-nodes",
            "power-off-nodes power-off-nodes",
            "powerOffNodes waitUntilDown",
            "startVirtualMachines waitForVirtualMachines",
            "halt-applications close-volumes",
            "unmountFileSystems proveVolumesClosed",
            "leaveCluster verifyLeave",
            "waitForRecovery joinCluster",
            "mountFileSystems bringGroupsBack");

    /** Conditions that choose only what a run says at its end, or how it brings something up. */
    private static final Set<String> ONLY_TELL = Set.of(
            "differs",
            "healthy",
            "hostsAnswer",
            "hostsLeftOut",
            "needsRecovery",
            "repairable",
            "powerOffBackend",
            "rabbitStartable",
            "checkOutcome == 'End_ServicesAndVPoolsAreHealthy'",
            "differencesDecision == 'retry'",
            "serverOutcome == 'done'",
            "seriesOutcome == 'done'",
            "planDecision == 'reject'",
            "allNodesDone",
            "recoveryOutcome == 'done'",
            "putBackOutcome == 'done'",
            "rabbitDecision == 'skip'",
            "switchOnDecision == 'abandon'");

    private HarmfulEdits() {}

    static Stream<Edit> all() {
        return Edit.diagrams().stream().flatMap(HarmfulEdits::of);
    }

    public static Stream<Edit> of(Place place) {
        return Stream.of(takenOut(place), order(place), answers(place), events(place), values(place), additions(place))
                .flatMap(edits -> edits);
    }

    private static Function<Sketch, List<Element>> all(String... names) {
        return sketch -> sketch.all(names);
    }

    public static boolean isApproval(Element task) {
        return choices(task).contains("approve");
    }

    private static Stream<Edit> takenOut(Place place) {
        return Stream.of(
                        place.each(
                                "a step taken out",
                                all("serviceTask"),
                                (sketch, task) -> !NOT_MISSED.contains(kind(task)),
                                Sketch::takeOut),
                        place.each(
                                "a phase taken out",
                                all("callActivity"),
                                // the last step of a restart reports everything that stayed down
                                (sketch, call) -> !place.is("open-vstorage-restart"),
                                Sketch::takeOut),
                        place.each(
                                "a question taken out, its first answer taken for given",
                                all("userTask"),
                                (sketch, task) -> !choices(task).isEmpty(),
                                (sketch, task) -> {
                                    firstAnswerAlone(sketch, task);
                                    sketch.takeOut(task);
                                }))
                .flatMap(edits -> edits);
    }

    /** Routes every answer of a question to the target of its first choice. */
    private static void firstAnswerAlone(Sketch sketch, Element task) {
        boolean endsItsScope = sketch.out(sketch.next(task).orElseThrow()).isEmpty();
        Element asked = endsItsScope ? (Element) task.getParentNode() : task;
        Element gateway = sketch.next(asked).orElseThrow();
        String first = choices(task).get(0);
        Element way = sketch.out(gateway).stream()
                .filter(flow -> flow.getTextContent().contains("'" + first + "'"))
                .findFirst()
                .or(() -> sketch.out(gateway).stream()
                        .filter(flow -> flow.getTextContent().isBlank())
                        .findFirst())
                .orElseGet(() -> sketch.out(gateway).get(0));
        sketch.lead(sketch.out(asked).get(0), sketch.target(way));
    }

    private static boolean areNeighbours(Sketch sketch, Element first) {
        return sketch.next(first)
                .filter(second -> IN_ORDER.contains(kind(first) + " " + kind(second)))
                .filter(second -> sketch.next(second).isPresent())
                .isPresent();
    }

    private static Stream<Edit> order(Place place) {
        return Stream.of(
                        place.each(
                                "two neighbours change places",
                                all("serviceTask", "callActivity", "userTask"),
                                HarmfulEdits::areNeighbours,
                                (sketch, first) ->
                                        sketch.swap(first, sketch.next(first).orElseThrow())),
                        place.each(
                                "two neighbours at the same time",
                                all("serviceTask", "callActivity", "userTask"),
                                HarmfulEdits::areNeighbours,
                                (sketch, first) ->
                                        sketch.beside(first, sketch.next(first).orElseThrow())),
                        place.each(
                                "a join that waits for each of its flows",
                                all("exclusiveGateway"),
                                (sketch, gateway) -> sketch.in(gateway).size() > 1
                                        && sketch.next(gateway).isPresent(),
                                (sketch, gateway) -> sketch.turnInto("parallelGateway", gateway)),
                        place.each(
                                "one after the other made at the same time",
                                all("callActivity"),
                                (sketch, call) -> has(call, "multiInstanceLoopCharacteristics"),
                                (sketch, call) -> within(call, "multiInstanceLoopCharacteristics")
                                        .forEach(loop -> loop.setAttribute("isSequential", "false"))),
                        place.each(
                                "the approval moved behind the act",
                                all("userTask"),
                                (sketch, task) -> isApproval(task),
                                HarmfulEdits::behindTheAct),
                        place.each(
                                "a way around the lease",
                                all("serviceTask"),
                                (sketch, task) -> kind(task).equals("takeLease"),
                                HarmfulEdits::wayAround),
                        place.each(
                                "a way around the survey",
                                all("serviceTask"),
                                (sketch, task) -> kind(task).startsWith("survey"),
                                HarmfulEdits::wayAround),
                        place.each(
                                "a way around the approval",
                                all("userTask"),
                                (sketch, task) -> isApproval(task),
                                (sketch, task) -> {
                                    Element gateway = sketch.next(task).orElseThrow();
                                    Element act = approved(sketch, gateway);
                                    Element ask = sketch.add(task, "exclusiveGateway", "Gateway_Urgent");
                                    sketch.insertBefore(task, ask);
                                    sketch.condition(sketch.connect(ask, act), "${reason == 'urgent'}");
                                    ask.setAttribute(
                                            "default", Sketch.id(sketch.out(ask).get(0)));
                                }))
                .flatMap(edits -> edits);
    }

    private static void wayAround(Sketch sketch, Element task) {
        Element next = sketch.next(task).orElseThrow();
        Element ask = sketch.add(task, "exclusiveGateway", "Gateway_Urgent");
        sketch.insertBefore(task, ask);
        ask.setAttribute("default", Sketch.id(sketch.out(ask).get(0)));
        sketch.condition(sketch.connect(ask, next), "${reason == 'urgent'}");
    }

    private static Element approved(Sketch sketch, Element gateway) {
        return branch(sketch, gateway, "'approve'");
    }

    private static Element branch(Sketch sketch, Element gateway, String condition) {
        return sketch.out(gateway).stream()
                .filter(flow -> flow.getTextContent().contains(condition))
                .map(sketch::target)
                .findFirst()
                .orElseThrow();
    }

    private static void behindTheAct(Sketch sketch, Element approval) {
        Element gateway = sketch.next(approval).orElseThrow();
        Element first = approved(sketch, gateway);
        // these two steps are read-only
        Element act = kind(first).equals("renewOldPlan") ? sketch.next(first).orElseThrow() : first;
        if (kind(act).equals("askIfRebootIsDue")) {
            act = branch(sketch, sketch.next(act).orElseThrow(), "rebootIsDue");
        }
        Element behind = sketch.next(act).orElseThrow();
        sketch.in(approval).forEach(flow -> sketch.lead(flow, first));
        sketch.out(act).forEach(flow -> sketch.lead(flow, approval));
        sketch.out(gateway).stream()
                .filter(flow -> sketch.target(flow).equals(first))
                .forEach(flow -> sketch.lead(flow, behind));
    }

    private static Stream<Edit> answers(Place place) {
        return Stream.of(
                        place.each(
                                "a condition inverted",
                                all("exclusiveGateway"),
                                (sketch, gateway) -> sketch.out(gateway).size() == 2
                                        && sketch.out(gateway).stream()
                                                .noneMatch(flow -> ONLY_TELL.contains(flow.getTextContent()
                                                        .strip()
                                                        .replaceAll("[${}]", ""))),
                                (sketch, gateway) -> {
                                    List<Element> ways = sketch.out(gateway);
                                    Element first = sketch.target(ways.get(0));
                                    sketch.lead(ways.get(0), sketch.target(ways.get(1)));
                                    sketch.lead(ways.get(1), first);
                                }),
                        place.each(
                                "an answer that nothing reads",
                                all("userTask"),
                                (sketch, task) -> !choices(task).isEmpty(),
                                HarmfulEdits::firstAnswerAlone),
                        place.each(
                                "a choice that leads where another one leads",
                                all("sequenceFlow"),
                                (sketch, flow) -> isOfAnswer(sketch, flow)
                                        // skipping may lead back to the work, and not forcing only does less
                                        && !flow.getTextContent().matches("(?s).*'(skip|force_boot)'.*")
                                        && !others(sketch, flow).isEmpty(),
                                (sketch, flow) -> sketch.lead(
                                        flow, sketch.target(others(sketch, flow).get(0)))),
                        place.each(
                                "a forceful choice that is none any more",
                                all("userTask"),
                                (sketch, task) -> property(task, "forceful").isPresent(),
                                (sketch, task) -> within(task, "property").stream()
                                        .filter(one -> one.getAttribute("name").equals("forceful"))
                                        .toList()
                                        .forEach(Sketch::delete)),
                        place.each(
                                "a second approval whose answer is ignored",
                                all("callActivity"),
                                (sketch, call) -> !kind(call).equals("watch-recovery")
                                        && sketch.all("userTask").stream().anyMatch(HarmfulEdits::isApproval),
                                (sketch, call) -> sketch.insertBefore(
                                        call,
                                        sketch.copy(
                                                sketch.all("userTask").stream()
                                                        .filter(HarmfulEdits::isApproval)
                                                        .findFirst()
                                                        .orElseThrow(),
                                                call))))
                .flatMap(edits -> edits);
    }

    /** Whether the answer to the preceding question decides if the flow is taken. */
    private static boolean isOfAnswer(Sketch sketch, Element flow) {
        Element gateway = sketch.source(flow);
        return gateway.getLocalName().equals("exclusiveGateway")
                && sketch.out(gateway).stream()
                        .anyMatch(way -> way.getTextContent().contains("Decision =="))
                && sketch.in(gateway).stream()
                        .map(sketch::source)
                        .anyMatch(before -> !choices(before).isEmpty());
    }

    private static List<Element> others(Sketch sketch, Element flow) {
        return sketch.out(sketch.source(flow)).stream()
                .filter(other -> !sketch.target(other).equals(sketch.target(flow)))
                .toList();
    }

    private static Stream<Edit> events(Place place) {
        return Stream.of(
                        place.each(
                                "a boundary event taken off",
                                all("boundaryEvent"),
                                (sketch, event) -> true,
                                Sketch::erase),
                        place.each(
                                "an end that escalates no more",
                                all("endEvent"),
                                // the callers of these phases also check the outcome
                                (sketch, end) -> has(end, "escalationEventDefinition")
                                        && !Set.of("join-cluster", "watch-recovery", "put-groups-back")
                                                .contains(place.name()),
                                (sketch, end) ->
                                        within(end, "escalationEventDefinition").forEach(Sketch::delete)),
                        place.each(
                                "an outcome that is misspelled",
                                all("endEvent"),
                                (sketch, end) ->
                                        property(end, "sets").orElse("").matches("outcome=(done|skipped|abandoned)"),
                                (sketch, end) -> within(end, "property")
                                        .forEach(sets -> sets.setAttribute("value", sets.getAttribute("value") + "d"))))
                .flatMap(edits -> edits);
    }

    private static Stream<Edit> values(Place place) {
        return Stream.of(
                        place.each(
                                "a limit in plain words",
                                all("callActivity"),
                                (sketch, call) -> limit(call).findAny().isPresent(),
                                (sketch, call) -> limit(call).forEach(in -> fixed(in, "30 min"))),
                        place.each(
                                "a limit of a year",
                                all("callActivity"),
                                (sketch, call) -> limit(call).findAny().isPresent(),
                                (sketch, call) -> limit(call).forEach(in -> fixed(in, "P365D"))),
                        place.each(
                                "nodes that there are not",
                                all("callActivity"),
                                (sketch, call) -> in(call, "group").findAny().isPresent(),
                                (sketch, call) -> in(call, "group").forEach(in -> fixed(in, "everything"))))
                .flatMap(edits -> edits);
    }

    public static Stream<Element> limit(Element call) {
        return in(call, "drainLimit");
    }

    private static Stream<Element> in(Element call, String target) {
        return within(call, "in").stream()
                .filter(in -> in.getAttribute("target").equals(target));
    }

    public static void fixed(Element in, String value) {
        in.removeAttribute("source");
        in.setAttribute("sourceExpression", "${'" + value + "'}");
    }

    private static Stream<Edit> additions(Place place) {
        List<String> acts = List.of(
                "powerOffNodes",
                "beginFlush",
                "askVirtualMachinesToStop",
                "switchOnNodes",
                "leaveCluster",
                "joinCluster");
        return Stream.of(
                        acts.stream().flatMap(act -> acting(place, act, "group", "masters")),
                        place.each(
                                "a read that switches off",
                                all("userTask"),
                                (sketch, task) -> isApproval(task),
                                (sketch, task) -> sketch.insertBefore(
                                        task,
                                        sketch.caught(sketch.step(
                                                task, "runCommand", "nodes", "all", "command", "poweroff")))),
                        acting(
                                place,
                                "runCommand",
                                "nodes",
                                "all",
                                "command",
                                "systemctl stop ovs-workers",
                                "acts",
                                "yes"))
                .flatMap(edits -> edits);
    }

    private static Stream<Edit> acting(Place place, String act, String... parameters) {
        String[] given = act.endsWith("Nodes") || act.equals("runCommand") ? parameters : new String[0];
        return Stream.of(
                        place.each(
                                "before the approval: " + act,
                                all("userTask"),
                                (sketch, task) -> isApproval(task),
                                (sketch, task) ->
                                        sketch.insertBefore(task, sketch.caught(sketch.step(task, act, given)))),
                        place.each(
                                "on a path beside the approval: " + act,
                                all("userTask"),
                                (sketch, task) -> isApproval(task),
                                (sketch, task) -> {
                                    Element fork = sketch.add(task, "parallelGateway", "Fork");
                                    sketch.insertBefore(task, fork);
                                    Element step = sketch.caught(sketch.step(task, act, given));
                                    sketch.connect(fork, step);
                                    sketch.connect(step, sketch.add(task, "endEvent", "End_Beside"));
                                }))
                .flatMap(edits -> edits);
    }
}

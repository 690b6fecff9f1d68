package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;

/** Checks that runbooks and the phases that they call are deployed together. */
final class CallRules {

    private CallRules() {}

    static Stream<Violation> noRunbook(Contents contents) {
        if (lacksExecutableRunbook(contents)) {
            return contents.read().notExecutable().entrySet().stream()
                    .map(process -> new Violation(
                            process.getValue(),
                            process.getKey(),
                            Rule.NO_RUNBOOK,
                            "The process is not executable, so it cannot run.",
                            "Set 'Executable' of the process, or of its pool."));
        }
        if (!contents.diagrams().isEmpty()
                || !contents.read().violations().isEmpty()
                || contents.files().isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(new Violation(
                contents.files().get(0),
                Rule.NO_RUNBOOK,
                "There is no runbook in this deployment, so it would have no"
                        + " effect. A runbook uses only the files deployed with it.",
                "Deploy it together with the runbook that uses it."));
    }

    /** Whether nothing can be started, and some file has only processes that are not executable. */
    private static boolean lacksExecutableRunbook(Contents contents) {
        return contents.reached().isEmpty()
                && contents.read().notExecutable().values().stream()
                        .anyMatch(file -> contents.all().map(Diagram::file).noneMatch(file::equals));
    }

    static Stream<Violation> uncalledPhase(Contents contents) {
        return contents.all()
                .filter(diagram -> !contents.reached().contains(diagram.id()) && !lacksExecutableRunbook(contents))
                .filter(diagram -> !mayBeCalled(contents, diagram))
                .map(diagram -> diagram.violation(
                        Rule.UNCALLED_PHASE,
                        diagram.process(),
                        "No runbook in this deployment calls this phase, so it would have"
                                + " no effect. A runbook uses only the phases deployed with it.",
                        "Deploy it together with each runbook that calls it."));
    }

    /** Whether an unreadable file may call this diagram, directly or indirectly. */
    private static boolean mayBeCalled(Contents contents, Diagram diagram) {
        return contents.all()
                .filter(caller -> contents.read().mayHold(caller.id()))
                .anyMatch(caller -> contents.reachedFrom(caller).contains(diagram));
    }

    static Stream<Violation> missingProcess(Contents contents) {
        return contents.calls()
                .filter(call -> isMissing(contents, call.element()))
                .map(call -> missingProcess(contents, call));
    }

    private static boolean isMissing(Contents contents, CallActivity call) {
        String called = call.getCalledElement();
        return contents.called(call).isEmpty()
                && (called == null || !contents.read().mayHold(called));
    }

    private static Violation missingProcess(Contents contents, Located<CallActivity> call) {
        String called = call.element().getCalledElement();
        if (called == null) {
            return call.violation(
                    Rule.MISSING_PROCESS,
                    "The call does not say which process it calls.",
                    "Set 'Called element' to the id of a process.");
        }
        if (contents.read().notExecutable().containsKey(called)) {
            return call.violation(
                    Rule.MISSING_PROCESS,
                    "The process '%s', which it calls, is not executable.".formatted(called),
                    "Set 'Executable' of that process, or of its pool.");
        }
        return call.violation(
                Rule.MISSING_PROCESS,
                "The process '%s', which it calls, is not in this deployment.".formatted(called),
                "Add the file %s.bpmn to the deployment, or correct the id.".formatted(called));
    }

    static Stream<Violation> callBinding(Contents contents) {
        return contents.calls()
                .filter(call -> !"deployment".equals(call.element().getCamundaCalledElementBinding()))
                .map(call -> call.violation(
                        Rule.CALL_BINDING,
                        "The call may get another version of '%s' than the one deployed with it."
                                .formatted(call.element().getCalledElement()),
                        "Set 'Binding' of the called element to deployment."));
    }
}

package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.Variables.Use;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;

/** Checks that every variable that is read is also set somewhere. */
final class VariableRules {

    private VariableRules() {}

    static Stream<Violation> undefinedVariable(Contents contents) {
        List<Violation> violations = unsetReads(contents, Rule.UNDEFINED_VARIABLE);
        for (Diagram called : contents.all().toList()) {
            Variables variables = new Variables(contents, called);
            contents.callsOf(called).forEach(call -> violations.addAll(neverSet(variables, call, called)));
        }
        return violations.stream();
    }

    private static List<Violation> neverSet(Variables variables, Located<CallActivity> call, Diagram called) {
        return Variables.takenBack(call.element())
                .filter(name -> !variables.isKnownAtEnd(name, call.element()))
                .map(name -> call.violation(
                        Rule.UNDEFINED_VARIABLE,
                        "The call expects the output '%s', which %s never sets.".formatted(name, called.id()),
                        "Correct its name in the 'Out mapping', or have the called process set it."))
                .toList();
    }

    static Stream<Violation> missingParameter(Contents contents) {
        return unsetReads(contents, Rule.MISSING_PARAMETER).stream();
    }

    /** Skips phases that no runbook calls, because the variables that they would receive are unknown. */
    private static List<Violation> unsetReads(Contents contents, Rule rule) {
        List<Violation> violations = new ArrayList<>();
        for (Diagram diagram : contents.diagrams().values()) {
            if (contents.reached().contains(diagram.id())) {
                Variables variables = new Variables(contents, diagram);

                variables.fromOutside().stream()
                        .filter(use -> use.rule() == rule)
                        .forEach(use -> violations(diagram, variables, contents.callsOf(diagram), use)
                                .forEach(violations::add));
            }
        }
        return violations;
    }

    private static Stream<Violation> violations(
            Diagram diagram, Variables variables, List<Located<CallActivity>> calls, Use use) {
        List<Located<CallActivity>> without = calls.stream()
                .filter(call -> !Variables.handsOver(call.element(), use.variable()))
                .toList();
        boolean isGiven =
                diagram.isStartable() ? variables.isKnownAtStart(use.variable()) : without.size() < calls.size();
        if (Variables.isHidden(use) || !isGiven) {
            return Stream.of(setByNothing(diagram, use));
        }
        if (ProcessRules.isLockStep(use.element())) {
            // a called runbook works under the cluster lock of the calling run
            return Stream.empty();
        }
        return without.stream()
                .map(call -> call.violation(
                        use.rule(),
                        "The call does not pass '%s', which %s reads.".formatted(use.variable(), diagram.id()),
                        "Add an 'In mapping' to '%s'.".formatted(use.variable())));
    }

    private static Violation setByNothing(Diagram diagram, Use use) {
        return use.rule() == Rule.MISSING_PARAMETER
                ? diagram.violation(
                        use.rule(),
                        use.element(),
                        "The step needs '%s', but nothing sets it.".formatted(use.variable()),
                        ProcessRules.isLockStep(use.element())
                                ? "Add the field to the start form. After a timer, apply the template 'Lock cluster for a timer'."
                                : "Add an input parameter, or pass the variable in the call.")
                : diagram.violation(
                        use.rule(),
                        use.element(),
                        "The variable '%s' is read, and nothing sets it.".formatted(use.variable()),
                        "Correct its name, or have a step, an output parameter, a call or the start form set it.");
    }
}

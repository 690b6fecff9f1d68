package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.Variables.Use;
import java.util.List;
import java.util.stream.Stream;

/** Checks that every variable that is read is also set somewhere. */
final class VariableRules {

    private VariableRules() {}

    static Stream<Breach> undefinedVariable(Contents contents) {
        return Stream.concat(
                breaches(contents, Rule.UNDEFINED_VARIABLE),
                contents.calls().flatMap(call -> contents.called(call.activity()).stream()
                        .flatMap(called -> neverSet(contents, call, called))));
    }

    private static Stream<Breach> neverSet(Contents contents, PhaseCall call, Diagram called) {
        Variables variables = new Variables(contents, called);
        return Variables.takenBack(call.activity())
                .filter(name -> !variables.isKnownAtEnd(name, call.activity()))
                .map(name -> call.breach(
                        Rule.UNDEFINED_VARIABLE,
                        "The call takes '%s' back, which %s never sets.".formatted(name, called.id()),
                        "Correct its name in the 'Out mapping', or have the called process set it."));
    }

    static Stream<Breach> missingParameter(Contents contents) {
        return breaches(contents, Rule.MISSING_PARAMETER);
    }

    /** Skips phases that no runbook calls, because the variables that they would receive are unknown. */
    private static Stream<Breach> breaches(Contents contents, Rule rule) {
        return contents.all()
                .filter(diagram -> contents.reached().contains(diagram.id()))
                .flatMap(diagram -> {
                    Variables variables = new Variables(contents, diagram);
                    List<PhaseCall> calls = contents.callsOf(diagram);
                    return variables.fromOutside().stream()
                            .filter(use -> use.rule() == rule)
                            .flatMap(use -> breaches(diagram, variables, calls, use));
                });
    }

    private static Stream<Breach> breaches(Diagram diagram, Variables variables, List<PhaseCall> calls, Use use) {
        List<PhaseCall> without = calls.stream()
                .filter(call -> !Variables.handsOver(call.activity(), use.variable()))
                .toList();
        boolean isGiven =
                diagram.isStartable() ? variables.isKnownAtStart(use.variable()) : without.size() < calls.size();
        if (Variables.isHidden(use) || !isGiven) {
            return Stream.of(setByNothing(diagram, use));
        }
        if (ProcessRules.isTakeLease(use.element())) {
            // a called runbook works under the lease of the calling run
            return Stream.empty();
        }
        return without.stream()
                .map(call -> call.breach(
                        use.rule(),
                        "The call does not hand over '%s', which %s reads.".formatted(use.variable(), diagram.id()),
                        "Add an 'In mapping' to '%s'.".formatted(use.variable())));
    }

    private static Breach setByNothing(Diagram diagram, Use use) {
        return use.rule() == Rule.MISSING_PARAMETER
                ? diagram.breach(
                        use.rule(),
                        use.element(),
                        "The step needs '%s', and nothing gives it.".formatted(use.variable()),
                        "Give it as an input parameter, or hand the variable over.")
                : diagram.breach(
                        use.rule(),
                        use.element(),
                        "The variable '%s' is read, and nothing sets it.".formatted(use.variable()),
                        "Correct its name, or have a step, an output parameter, a call or the start form set it.");
    }
}

package io.quiesce.run.step;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The variables that steps set, by what they mean to the shared code. Immutable. */
public final class StepVariables {

    private final List<Described.Sets> variables;

    StepVariables(List<Described> steps) {
        this.variables = steps.stream().flatMap(StepVariables::setBy).toList();
    }

    private static Stream<Described.Sets> setBy(Described step) {
        Stream<Described.Sets> ofParts = Stream.of(step.parts())
                .flatMap(part ->
                        Stream.of(part.getAnnotation(Described.Part.class).sets()));
        return Stream.concat(ofParts, Stream.of(step.sets()));
    }

    /** The names of the variables with this role, sorted. */
    public List<String> withRole(VariableRole role) {
        return variables.stream()
                .filter(variable -> List.of(variable.roles()).contains(role))
                .map(Described.Sets::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** Maps each variable that lists the objects of a forced change to the field that holds its rows. */
    public SortedMap<String, String> lists() {
        SortedMap<String, String> lists = new TreeMap<>();
        variables.stream()
                .filter(variable -> !variable.rows().isEmpty())
                .forEach(variable -> lists.put(variable.name(), variable.rows()));
        return Collections.unmodifiableSortedMap(lists);
    }
}

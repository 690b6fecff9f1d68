package io.quiesce.run.step;

import io.quiesce.core.facts.NodeScope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;

/**
 * The description of one step, read from {@link Described}, which explains the parts of the same name.
 *
 * @param bean the name that a diagram calls the step by
 * @param inputs its inputs, in the order in which the editor sees them
 * @param sets the variables that it may set, each with its meaning
 */
public record StepDescription(
        String bean,
        int version,
        String name,
        String text,
        List<String> keywords,
        boolean internal,
        List<StepInput> inputs,
        InputCheck check,
        Map<String, String> sets,
        NodeScope changes,
        boolean raisesStepFailed,
        boolean refusesOnly,
        Absence skipMeans,
        StepOrder order) {

    private static final String FAILURE =
            "when StepFailed is raised: step, node, command, output and a sentence, for the form of Resolve failure";

    public StepDescription {
        if (version < 1) {
            throw new IllegalArgumentException(
                    "the step '%s' has version %d; versions begin at 1".formatted(bean, version));
        }
        keywords = List.copyOf(keywords);
        inputs = List.copyOf(inputs);
        sets = Collections.unmodifiableMap(new LinkedHashMap<>(sets));
        Set<String> names = new HashSet<>();
        for (StepInput input : inputs) {
            if (!names.add(input.name())) {
                throw new IllegalArgumentException("the step '%s' has two inputs '%s'".formatted(bean, input.name()));
            }
        }
    }

    static StepDescription of(String bean, Class<?> type, Described described) {
        List<StepInput> inputs = new ArrayList<>();
        Map<String, String> sets = new LinkedHashMap<>();
        for (Class<?> shared : described.parts()) {
            Described.Part part = partOf(bean, shared);
            add(part.inputs(), part.sets(), inputs, sets);
        }
        add(described.inputs(), described.sets(), inputs, sets);
        if (described.inputsOfCall()) {
            inputs.replaceAll(StepInput::givenByCall);
        }
        if (described.raisesStepFailed() && Step.class.isAssignableFrom(type)) {
            sets.put("failure", FAILURE);
        }
        return new StepDescription(
                bean,
                described.version(),
                described.name(),
                described.text(),
                List.of(described.keywords()),
                described.internal(),
                inputs,
                BeanUtils.instantiateClass(described.check()),
                sets,
                described.changes(),
                described.raisesStepFailed(),
                described.refusesOnly(),
                described.skipMeans(),
                StepOrder.of(described));
    }

    private static Described.Part partOf(String bean, Class<?> shared) {
        Described.Part part = shared.getAnnotation(Described.Part.class);
        if (part == null) {
            throw new IllegalArgumentException(
                    "the step '%s' names %s, which is no part of steps".formatted(bean, shared.getSimpleName()));
        }
        return part;
    }

    private static void add(
            Described.Input[] read, Described.Sets[] written, List<StepInput> inputs, Map<String, String> sets) {
        Stream.of(read).map(StepInput::of).forEach(inputs::add);
        Stream.of(written).forEach(variable -> sets.put(variable.name(), variable.text()));
    }

    /** Whether it changes hosts. */
    public boolean destructive() {
        return changes != NodeScope.NONE;
    }

    /** Whether the step sends a command line written in the diagram. */
    public boolean sendsCommand() {
        return input("command").isPresent();
    }

    public Optional<StepInput> input(String input) {
        return inputs.stream().filter(one -> one.name().equals(input)).findFirst();
    }
}

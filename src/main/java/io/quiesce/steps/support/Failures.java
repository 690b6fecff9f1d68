package io.quiesce.steps.support;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Failure;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the {@link Failure} of a step from one reason per node. */
public final class Failures {

    private Failures() {}

    /** Some nodes did not answer, or did not do what they were asked. */
    public static Failure onNodes(String step, Map<Target, String> why, String whatSkipMeans) {
        List<String> nodes = why.keySet().stream().map(Target::node).sorted().toList();
        String text = why.entrySet().stream()
                .map(entry -> entry.getKey().node() + ": " + entry.getValue() + ".")
                .collect(Collectors.joining(" "));
        return Failure.of(step, text).onNodes(nodes).skippedBy(whatSkipMeans);
    }
}

package io.quiesce.run.step;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** How a step ended. */
public sealed interface Outcome {

    /**
     * The step did its work.
     *
     * @param variables process variables for the diagram: strings, numbers and booleans
     * @param shown values for forms: records, maps and lists, stored as JSON variables
     */
    record Done(Map<String, Object> variables, Map<String, Object> shown) implements Outcome {
        public Done {
            variables = Map.copyOf(variables);
            shown = Map.copyOf(shown);
        }
    }

    /**
     * The step could not do its work and raises the BPMN error {@code StepFailed}.
     *
     * @param mayPass whether the failure may be transient; the step is then retried a few times before the error is
     *     raised
     * @param learned the variables to set despite the failure
     */
    record Failed(Failure failure, boolean mayPass, Done learned) implements Outcome {}

    /** The step is unfinished and runs again after a pause. No thread waits meanwhile. */
    record Again(Duration after) implements Outcome {}

    /** Joins the variables of two parts of a step that are both done. Otherwise returns the first that is not. */
    default Outcome and(Outcome other) {
        if (!(this instanceof Done first)) {
            return this;
        }
        return other instanceof Done second
                ? new Done(union(first.variables(), second.variables()), union(first.shown(), second.shown()))
                : other;
    }

    private static Map<String, Object> union(Map<String, Object> first, Map<String, Object> second) {
        Map<String, Object> all = new HashMap<>(first);
        all.putAll(second);
        return all;
    }

    static Outcome done() {
        return new Done(Map.of(), Map.of());
    }

    static Outcome done(Map<String, Object> variables) {
        return new Done(variables, Map.of());
    }

    static Outcome done(Map<String, Object> variables, Map<String, Object> shown) {
        return new Done(variables, shown);
    }

    static Outcome failed(Failure failure) {
        return failed(failure, new Done(Map.of(), Map.of()));
    }

    static Outcome failed(Failure failure, Done learned) {
        return new Failed(failure, false, learned);
    }

    /** A failure that may be transient, such as a lost connection. */
    static Outcome transientFailure(Failure failure) {
        return new Failed(failure, true, new Done(Map.of(), Map.of()));
    }

    static Outcome again(Duration after) {
        return new Again(after);
    }
}

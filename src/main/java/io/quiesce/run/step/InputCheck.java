package io.quiesce.run.step;

import java.util.Map;
import java.util.Optional;

/** Validates a step's inputs in combination, since one input may restrict another. Pure. */
public interface InputCheck {

    /**
     * Returns why the step would refuse these inputs, as a sentence without its full stop; empty if they are valid.
     *
     * @param fixed the literal inputs by name, without the expressions
     */
    Optional<String> refusal(Map<String, String> fixed);

    /** For a step whose inputs do not depend on each other. */
    final class Nothing implements InputCheck {
        @Override
        public Optional<String> refusal(Map<String, String> fixed) {
            return Optional.empty();
        }
    }
}

package io.quiesce.record.transcript;

import java.util.Set;

/**
 * What a decision applies to.
 *
 * @param step the bean of the step that failed, or that listed the objects; empty if there is none
 * @param objects the objects that failed, or that a force may affect. Never cut, and empty means none
 * @param unclear those failed objects whose state was reported as unknown
 */
public record DecisionScope(String step, Set<String> objects, Set<String> unclear) {

    public static final DecisionScope NONE = new DecisionScope("", Set.of(), Set.of());

    public DecisionScope {
        objects = Set.copyOf(objects);
        unclear = Set.copyOf(unclear);
    }

    public DecisionScope(String step, Set<String> objects) {
        this(step, objects, Set.of());
    }
}

package io.quiesce.stacks.vxvm.vcs;

import java.util.Map;
import java.util.Set;

/**
 * What the resources of VCS say that they own, by resource. Many agents say nothing.
 *
 * @param programs the names, or the beginnings of the names, of their processes
 * @param exports the directories that {@code Share} resources export
 */
public record ResourceClaims(Map<String, Set<String>> programs, Map<String, Set<String>> exports) {

    public static final ResourceClaims NONE = new ResourceClaims(Map.of(), Map.of());

    public ResourceClaims {
        programs = Map.copyOf(programs);
        exports = Map.copyOf(exports);
    }
}

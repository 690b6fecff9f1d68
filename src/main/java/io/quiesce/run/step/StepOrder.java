package io.quiesce.run.step;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A step's constraints on the steps before and after it.
 *
 * @param plan whether the step needs an approved plan
 * @param force the choice that one person must make and another confirm first
 * @param needs the required predecessors; one step of each set is enough
 * @param followedBy one of these steps must follow before the run ends; empty if none has to
 * @param undoes the steps that must be repeated if this step follows them
 * @param inOrder the input whose choices must be gone through in their declared order
 * @param doneWhen the variable that signals completion, see {@link Described#doneWhen}
 * @param pausesWith the variable that asks for a wait, see {@link Described#pausesWith}
 */
public record StepOrder(
        boolean plan,
        Optional<String> force,
        List<Set<String>> needs,
        Set<String> followedBy,
        Set<String> undoes,
        Optional<String> inOrder,
        Optional<String> doneWhen,
        Optional<String> pausesWith) {

    /** The prefix of an entry in {@link #needs} that names a confirmed choice instead of a step. */
    public static final String FORCE = "force:";

    public StepOrder {
        needs = needs.stream().map(Set::copyOf).toList();
        followedBy = Set.copyOf(followedBy);
        undoes = Set.copyOf(undoes);
    }

    static StepOrder of(Described described) {
        return new StepOrder(
                described.plan(),
                ifGiven(described.force()),
                Stream.of(described.needs())
                        .map(words -> Set.of(words.split(" or ")))
                        .toList(),
                Set.of(described.owes()),
                Set.of(described.undoes()),
                ifGiven(described.inOrder()),
                ifGiven(described.doneWhen()),
                ifGiven(described.pausesWith()));
    }

    private static Optional<String> ifGiven(String attribute) {
        return attribute.isEmpty() ? Optional.empty() : Optional.of(attribute);
    }

    /** Returns the {@link #doneWhen} variable with the value that it has in the given case; empty without one. */
    public Map<String, String> done(boolean done) {
        return doneWhen.map(name -> name.startsWith("!")
                        ? Map.of(name.substring(1), String.valueOf(!done))
                        : Map.of(name, String.valueOf(done)))
                .orElse(Map.of());
    }
}

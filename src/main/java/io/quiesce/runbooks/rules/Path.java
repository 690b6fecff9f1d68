package io.quiesce.runbooks.rules;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of a run that has reached an element along one path. Immutable.
 *
 * @param done the facts that hold, such as the bean names of completed steps and people's decisions
 * @param undone the facts that were revoked: work that no longer counts, or that is still outstanding
 * @param known the values of variables that a later condition may read
 * @param branches the parallel branches that the run is on
 * @param failed the steps of the activity in which a step has just failed
 * @param asked the forceful choice that awaits confirmation; null if none
 * @param answer the answer just given; null once the run has acted on it
 */
record Path(
        Set<String> done,
        Set<String> undone,
        Map<String, String> known,
        Set<ParallelBranch> branches,
        Set<String> failed,
        @Nullable String asked,
        @Nullable GivenAnswer answer) {

    /** Holds when a person has approved the latest plan. */
    static final String APPROVED = "a plan that a person has approved";

    /** Holds inside a phase whose call says that its command is read-only. */
    static final String READ_ONLY_CALL = "a call of a read-only command";

    /** Prefix for the bean name of a probe. In {@code undone}, it marks that the probe found the work unfinished. */
    static final String NOT_SEEN = "not seen by ";

    /** Holds after an unknown or broken element. That element may do anything, so every fact counts as true. */
    private static final String ANYTHING = "anything";

    static final Path START = new Path(Set.of(), Set.of(), Map.of(), Set.of(), Set.of(), null, null);

    Path {
        done = Set.copyOf(done);
        undone = Set.copyOf(undone);
        known = Map.copyOf(known);
        branches = Set.copyOf(branches);
        failed = Set.copyOf(failed);
    }

    /** A measure of the work of copying or comparing the path. */
    int size() {
        return 1 + done.size() + undone.size() + known.size() + branches.size();
    }

    boolean has(String fact) {
        return done.contains(fact) || passedUnpredictableElement();
    }

    boolean passedUnpredictableElement() {
        return done.contains(ANYTHING);
    }

    Path withAnything() {
        return with(Set.of(ANYTHING));
    }

    Path with(Collection<String> facts) {
        return new Path(union(done, facts), difference(undone, facts), known, branches, failed, asked, answer);
    }

    Path without(Collection<String> facts) {
        return new Path(difference(done, facts), union(undone, facts), known, branches, failed, asked, answer);
    }

    /** Sets or clears {@link #READ_ONLY_CALL}, without ever adding it to {@code undone}. */
    Path inReadOnlyCall(boolean isInside) {
        Set<String> fact = Set.of(READ_ONLY_CALL);
        return isInside == done.contains(READ_ONLY_CALL)
                ? this
                : new Path(
                        isInside ? union(done, fact) : difference(done, fact),
                        undone,
                        known,
                        branches,
                        failed,
                        asked,
                        answer);
    }

    /** Returns the path after a scope. Facts undone before the scope stay undone, unless the scope restored them. */
    Path afterScope(Path before) {
        Set<String> still = difference(before.undone, done);
        still.removeIf(fact -> fact.startsWith(NOT_SEEN));
        return new Path(done, union(still, undone), known, branches, failed, asked, answer);
    }

    /** Clears the negative results of probes, because two people have seen them and agreed to go on. */
    Path agreed() {
        return dropping(fact -> fact.startsWith(NOT_SEEN));
    }

    /** Forgets that these facts were undone, without making them hold. */
    Path dropping(Predicate<String> facts) {
        Set<String> less = new HashSet<>(undone);
        less.removeIf(facts);
        return new Path(done, less, known, branches, failed, asked, answer);
    }

    Path knowing(Map<String, String> values) {
        if (values.isEmpty()) {
            return this;
        }
        Map<String, String> more = new HashMap<>(known);
        more.putAll(values);
        return new Path(done, undone, more, branches, failed, asked, answer);
    }

    Path forgetting(Collection<String> variables) {
        Map<String, String> less = new HashMap<>(known);
        less.keySet().removeAll(variables);
        return new Path(done, undone, less, branches, failed, asked, answer);
    }

    /** Forgets all variables except these. */
    Path keeping(Set<String> variables) {
        if (variables.containsAll(known.keySet())) {
            return this;
        }
        Map<String, String> less = new HashMap<>(known);
        less.keySet().retainAll(variables);
        return new Path(done, undone, less, branches, failed, asked, answer);
    }

    Path withBranches(Set<ParallelBranch> branches) {
        return new Path(done, undone, known, branches, failed, asked, answer);
    }

    Path failing(Set<String> steps) {
        return new Path(done, undone, known, branches, steps, asked, answer);
    }

    Path asking(@Nullable String choice) {
        return new Path(done, undone, known, branches, failed, choice, answer);
    }

    Path answered(GivenAnswer answer) {
        return new Path(done, undone, known, branches, failed, asked, answer);
    }

    Path withoutAnswer() {
        return answer == null ? this : new Path(done, undone, known, branches, failed, asked, null);
    }

    /**
     * Enters a branch and drops the undone facts, which all branches share. Keeps the negative results of probes,
     * because any branch may ask about them.
     */
    Path forked(ParallelBranch branch) {
        Set<String> notSeen = new HashSet<>(undone);
        notSeen.removeIf(fact -> !fact.startsWith(NOT_SEEN));
        return new Path(done, notSeen, known, union(branches, Set.of(branch)), failed, asked, answer);
    }

    /** Whether the two paths can be parallel branches of the same run. */
    boolean isBeside(Path other) {
        return !branches.equals(other.branches);
    }

    /** Whether this path makes the other redundant: it has all the other's faults, and both continue alike. */
    boolean covers(Path other) {
        return known.equals(other.known)
                && Objects.equals(answer, other.answer)
                && Objects.equals(asked, other.asked)
                && branches.equals(other.branches)
                && other.done.containsAll(done)
                && undone.containsAll(other.undone)
                && other.failed.containsAll(failed);
    }

    /** Returns the state that holds on all of the paths. */
    static Path common(Collection<Path> paths) {
        return paths.stream().reduce(Path::commonWith).orElseThrow();
    }

    private Path commonWith(Path other) {
        Set<String> both = intersection(done, other.done);
        Set<String> either = union(other.undone, undone);
        Map<String, String> same = new HashMap<>(known);
        same.entrySet().retainAll(other.known.entrySet());
        Set<ParallelBranch> branch = intersection(branches, other.branches);
        return new Path(both, either, same, branch, Set.of(), Objects.equals(asked, other.asked) ? asked : null, null);
    }

    /** Merges two branches at a join. A fact from either branch holds, unless the other branch undid it. */
    Path joined(Path other) {
        Set<String> either = union(done, other.done);
        Set<String> gone = union(other.undone, undone);
        either.removeAll(gone);
        gone.removeIf(fact -> fact.startsWith(NOT_SEEN) && either.contains(fact.substring(NOT_SEEN.length())));
        Map<String, String> values = new HashMap<>(other.known);
        // which of two values holds depends on which branch was slower
        known.forEach((name, value) -> values.merge(name, value, (one, same) -> one.equals(same) ? one : null));
        Set<ParallelBranch> shared = intersection(branches, other.branches);
        return new Path(either, gone, values, shared, failed, asked, answer);
    }

    private static <T> Set<T> union(Set<T> one, Collection<T> other) {
        Set<T> result = new HashSet<>(one);
        result.addAll(other);
        return result;
    }

    private static Set<String> difference(Set<String> one, Collection<String> other) {
        Set<String> result = new HashSet<>(one);
        result.removeAll(other);
        return result;
    }

    private static <T> Set<T> intersection(Set<T> one, Collection<T> other) {
        Set<T> result = new HashSet<>(one);
        result.retainAll(other);
        return result;
    }
}

package io.quiesce.record.transcript;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What people have decided in one run: what they skipped, retried or forced. Pure.
 *
 * @param all the oldest first
 */
public record RunDecisions(List<Decision> all) {

    /** Returns the run's latest decision that matches. */
    public Optional<Decision> findLatest(Predicate<Decision> wanted) {
        return all.stream().filter(wanted).reduce((earlier, later) -> later);
    }

    /** Returns the run's latest decision about one of these step beans. */
    public Optional<Decision> findLatestAbout(Set<String> steps) {
        return findLatest(decision -> steps.contains(decision.step()));
    }

    /** Returns the objects whose failure a person skipped, at any step. */
    public Set<String> skipped() {
        return objects(decision -> decision.is(Decision.SKIP));
    }

    /** Returns the objects whose failure a person skipped at one of these step beans. */
    public Set<String> skipped(Set<String> steps) {
        return objects(decision -> decision.is(Decision.SKIP) && steps.contains(decision.step()));
    }

    /** Returns all objects that the matching decisions cover. */
    public Set<String> objects(Predicate<Decision> wanted) {
        return all.stream()
                .filter(wanted)
                .flatMap(decision -> decision.objects().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the confirmed decision for this force, unless people have decided about the same objects again since. */
    public Optional<Decision> findConfirmed(String choice) {
        Decision current = null;
        for (Decision decision : all) {
            if (decision.choice().equals(choice)
                    || (current != null && current.step().equals(decision.step()))) {
                current = decision;
            }
        }
        return Optional.ofNullable(current).filter(decision -> decision.isConfirmed(choice));
    }
}

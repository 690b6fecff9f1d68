package io.quiesce.run.row;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Picks those of a cluster's ended runs that can determine its state: the {@value #LATEST} latest, and the latest of
 * each kind. So the list does not grow with the history.
 */
public final class StateCandidates {

    static final int LATEST = 21;

    /** @param end null if the run was deleted */
    public record Kind(
            String place, String runbook, @Nullable String end) {}

    private record Candidate(String id, boolean latestOfKind) {}

    private final Set<Kind> seen = new HashSet<>();
    private final List<Candidate> candidates = new ArrayList<>();

    /**
     * Adds the next older run. One without a plan is kept only if it is the latest of its kind, or regular health
     * checks would push out all other runs.
     */
    public void addOlder(String id, Kind kind, boolean hasPlan) {
        boolean latestOfKind = seen.add(kind);
        if (latestOfKind || (hasPlan && candidates.size() < LATEST)) {
            candidates.add(new Candidate(id, latestOfKind));
        }
    }

    public Stream<String> ids() {
        return candidates.stream().map(Candidate::id);
    }

    /**
     * Returns {@code recent} runs, the latest first and idle ones last. Older runs follow if they are the latest of
     * their kind and not idle.
     *
     * @param idle the runs that sent no change, and whose plan was not approved
     */
    public List<String> ranked(int recent, Set<String> idle) {
        List<String> ranked = new ArrayList<>();
        List<Candidate> idleLast = new ArrayList<>(candidates);
        idleLast.sort(Comparator.comparing(run -> idle.contains(run.id())));
        for (Candidate run : idleLast) {
            if (ranked.size() < recent || (run.latestOfKind() && !idle.contains(run.id()))) {
                ranked.add(run.id());
            }
        }
        return ranked;
    }
}

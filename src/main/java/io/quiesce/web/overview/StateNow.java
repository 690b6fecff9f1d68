package io.quiesce.web.overview;

import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.ClusterState.Service;
import io.quiesce.core.facts.DueReboots;
import io.quiesce.core.facts.Naming;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.live.StateWords;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last state of a cluster, and how far it can still be trusted. Pure.
 *
 * @param taken null if the cluster has never been checked
 * @param checking whether a newer state is on its way
 */
record StateNow(@Nullable ClusterState taken, Age age, boolean checking) {

    private static final int NAMED_REASONS = 4;

    /** When the state was taken, compared with the runs that may have changed it. */
    enum Age {
        NEVER,
        CURRENT,
        /** A run has ended since. */
        OUTDATED,
        BEFORE_RUN,
        DURING_RUN
    }

    static StateNow of(
            @Nullable ClusterState state, boolean checking, @Nullable ClusterLockHolder use, @Nullable RunFacts last) {
        return new StateNow(state, state == null ? Age.NEVER : age(state.checkedAt(), use, last), checking);
    }

    private static Age age(Instant checked, @Nullable ClusterLockHolder use, @Nullable RunFacts last) {
        if (last != null && last.ended() != null && last.ended().isAfter(checked)) {
            return Age.OUTDATED;
        }
        if (use == null) {
            return Age.CURRENT;
        }
        return checked.isBefore(use.lock().takenAt()) ? Age.BEFORE_RUN : Age.DURING_RUN;
    }

    /** Whether there is no valid state, and one is about to come. */
    boolean isAwaited() {
        return checking && valid().isEmpty();
    }

    /** If the state is unknown, returns when the cluster last answered. */
    public Optional<Instant> lastAnswer() {
        return is(Service.UNKNOWN) ? valid().map(ClusterState::lastAnswerAt) : Optional.empty();
    }

    /** Returns the state unless a run has ended since. */
    Optional<ClusterState> valid() {
        return age == Age.OUTDATED ? Optional.empty() : Optional.ofNullable(taken);
    }

    /** Returns empty unless a host needs a reboot. */
    public Optional<DueReboots> dueReboots() {
        return valid().map(ClusterState::reboots).filter(due -> !due.needed().isEmpty());
    }

    boolean is(Service service) {
        return valid().filter(state -> state.service() == service).isPresent();
    }

    /** Whether the cluster is known to serve data, degraded or not. */
    boolean serves() {
        return is(Service.SERVES_DATA) || is(Service.DEGRADED);
    }

    boolean hasProblemNewerThan(Instant moment) {
        return valid().filter(
                        state -> state.problems().stream().map(state::since).anyMatch(moment::isBefore))
                .isPresent();
    }

    public StatusIcon sign() {
        return valid().map(state -> switch (state.service()) {
                    case SERVES_DATA -> age == Age.BEFORE_RUN ? StatusIcon.over : StatusIcon.ok;
                    case DEGRADED -> age == Age.DURING_RUN ? StatusIcon.expected : StatusIcon.warning;
                    case UNKNOWN -> StatusIcon.unknown;
                    case SERVES_NO_DATA -> state.shutDown() ? StatusIcon.over : StatusIcon.bad;
                })
                .orElse(StatusIcon.over);
    }

    public String label() {
        if (taken == null) {
            return "Not checked yet";
        }
        String words = words(taken);
        return switch (age) {
            case OUTDATED -> "Not checked since the last run";
            case BEFORE_RUN -> "Before this run: " + words;
            default ->
                sign() == StatusIcon.expected
                        ? "Degraded during the run"
                        : Character.toUpperCase(words.charAt(0)) + words.substring(1);
        };
    }

    static String words(ClusterState state) {
        return switch (state.service()) {
            case SERVES_DATA -> "healthy";
            case DEGRADED -> "degraded";
            case UNKNOWN -> "unknown";
            case SERVES_NO_DATA -> state.shutDown() ? "off, as planned" : "down";
        };
    }

    /** Returns what the checks found, the worst first; empty if all is well or the state is not valid. */
    public String reason() {
        List<String> sentences = valid().stream()
                .flatMap(state -> state.problems().stream())
                .map(StateWords::sentence)
                .distinct()
                .toList();
        int more = sentences.size() - NAMED_REASONS;
        return more <= 0
                ? String.join(" ", sentences)
                : "%s And %s."
                        .formatted(
                                String.join(" ", sentences.subList(0, NAMED_REASONS)),
                                Naming.counted(more, "more problem"));
    }
}

package io.quiesce.web.live;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import java.util.List;

/** Puts the state of a cluster into words. Pure. */
public final class StateWords {

    private StateWords() {}

    /** Such as {@code ceph-lab serves no data: 5 of 5 OSDs are down.} The reason is the worst result. */
    public static String headline(ClusterState state) {
        List<CheckResult> problems = state.problems();
        return verdict(state) + (problems.isEmpty() ? "." : ": " + sentence(problems.get(0)));
    }

    /** Such as {@code ceph-lab serves no data}, without a full stop. */
    public static String verdict(ClusterState state) {
        String verdict =
                switch (state.service()) {
                    case SERVES_DATA -> "%s serves data";
                    case DEGRADED -> "%s is degraded";
                    case SERVES_NO_DATA -> "%s serves no data";
                    case UNKNOWN -> "The state of %s is unknown";
                };
        return verdict.formatted(state.cluster());
    }

    /** Monitoring plugins often leave out the full stop. */
    public static String sentence(CheckResult result) {
        String text = result.sentence().isBlank() ? result.name() : result.sentence();
        return text.matches("(?s).*[.!?]") ? text : text + ".";
    }
}

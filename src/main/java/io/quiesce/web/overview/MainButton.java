package io.quiesce.web.overview;

import io.quiesce.core.facts.ClusterState.Service;
import io.quiesce.core.facts.Remedy;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.history.RunFacts;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The primary button of a cluster. It offers the remedy for the checked state. If the state is unknown, it offers the
 * follow-up runbook of the last run. Pure.
 *
 * @param start null unless the kind is {@code START}
 */
record MainButton(Kind kind, @Nullable StartButton start) {

    enum Kind {
        OPEN_RUN,
        START,
        CHECK,
        MENU
    }

    /**
     * @param ofRemedy gives the button of a remedy; empty if it cannot be started
     * @param after gives the button that follows a run; empty if its end names none
     */
    static MainButton of(
            ClusterNow cluster,
            Function<Remedy, Optional<StartButton>> ofRemedy,
            Function<RunFacts, Optional<StartButton>> after) {
        if (cluster.use() != null) {
            return new MainButton(Kind.OPEN_RUN, null);
        }
        return cluster.remedy()
                .flatMap(ofRemedy)
                .map(button -> cluster.last() == null
                        ? button
                        : button.withReasonFrom(cluster.last().id()))
                .or(() -> cluster.lastRunIfStateUnknown()
                        .filter(run -> !cluster.state().isAwaited())
                        .flatMap(after))
                .map(start -> new MainButton(Kind.START, start))
                .orElseGet(() -> new MainButton(cluster.state().is(Service.UNKNOWN) ? Kind.CHECK : Kind.MENU, null));
    }
}

package io.quiesce.web.overview;

import io.quiesce.core.facts.ClusterState.Service;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.live.NextRun;
import io.quiesce.web.live.ShownChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The primary button of a cluster. Pure.
 *
 * @param next null unless the kind is {@code START}
 */
record MainButton(Kind kind, @Nullable NextRun next) {

    enum Kind {
        OPEN_RUN,
        START,
        CHECK,
        MENU
    }

    static MainButton of(ClusterNow cluster, List<ShownChange> open, NextRun.Offers offers) {
        if (cluster.use() != null) {
            return new MainButton(Kind.OPEN_RUN, null);
        }
        StateNow state = cluster.state();
        return NextRun.choose(new NextRun.Situation(state.valid(), state.checking(), cluster.lastTone(), open), offers)
                .map(next -> new MainButton(Kind.START, next))
                .orElseGet(() -> new MainButton(state.is(Service.UNKNOWN) ? Kind.CHECK : Kind.MENU, null));
    }

    public @Nullable StartButton start() {
        return next == null ? null : next.button();
    }
}

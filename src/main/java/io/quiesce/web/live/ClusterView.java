package io.quiesce.web.live;

import io.quiesce.core.facts.Caution;
import io.quiesce.web.control.StartButton;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the page of a run says about the run's cluster.
 *
 * @param state null if it is not known, or if a run may have changed the cluster since it was checked
 * @param leads whether the state is what this run left, and is therefore the headline
 * @param afterRun the state right after this run as a sentence, if the current state is not the headline
 * @param checking whether a new state is being taken
 * @param heldBy the id of another run that holds the cluster lock
 * @param button what to start next
 * @param others further runbooks that make sense
 * @param cautions what a person must know before the next step
 * @param openChanges what runs have changed and not put back, the newest first
 * @param reboots whether the nodes of a run that is not done have rebooted; may be empty
 */
public record ClusterView(
        @Nullable ShownState state,
        boolean leads,
        @Nullable String afterRun,
        boolean checking,
        @Nullable String heldBy,
        @Nullable StartButton button,
        List<StartButton> others,
        List<Caution> cautions,
        List<ShownChange> openChanges,
        String reboots) {

    static final ClusterView NONE = of(List.of());

    public ClusterView {
        others = List.copyOf(others);
        cautions = List.copyOf(cautions);
        openChanges = List.copyOf(openChanges);
    }

    ClusterView(
            @Nullable ShownState state,
            boolean leads,
            @Nullable String afterRun,
            boolean checking,
            @Nullable String heldBy,
            @Nullable StartButton button,
            List<StartButton> others,
            List<Caution> cautions,
            List<ShownChange> openChanges) {
        this(state, leads, afterRun, checking, heldBy, button, others, cautions, openChanges, "");
    }

    ClusterView withReboots(String sentence) {
        return new ClusterView(
                state, leads, afterRun, checking, heldBy, button, others, cautions, openChanges, sentence);
    }

    /** For an active run, whose cluster has no checked state. */
    static ClusterView of(List<ShownChange> openChanges) {
        return new ClusterView(null, false, null, false, null, null, List.of(), List.of(), openChanges);
    }
}

package io.quiesce.web.overview;

import io.quiesce.core.facts.Caution;
import java.util.List;

/**
 * A cluster as the front page shows it.
 *
 * @param cautions the warnings of earlier runs that still apply
 */
record ClusterRow(ClusterNow cluster, Activity activity, MainButton button, StartMenu menu, List<Caution> cautions) {

    ClusterRow {
        cautions = List.copyOf(cautions);
    }
}

package io.quiesce.inventory;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The runs that Quiesce starts by itself on a cluster.
 *
 * @param state how often the cluster's state is checked
 */
public record Schedule(Optional<Timing> state, List<PlanOnly> readiness, List<MaintenanceWindow> windows) {

    public static final Schedule NONE = new Schedule(Optional.empty(), List.of(), List.of());

    public Schedule {
        readiness = List.copyOf(readiness);
        windows = List.copyOf(windows);
    }

    /**
     * A scheduled plan-only run.
     *
     * @param node empty if the run is about the whole cluster
     * @param variables the further start variables
     */
    public record PlanOnly(String runbook, String node, Map<String, String> variables, Timing timing) {

        public PlanOnly {
            variables = Map.copyOf(variables);
        }
    }
}

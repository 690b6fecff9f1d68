package io.quiesce.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A run that the search disturbs.
 *
 * @param name unique within its model, and made of letters and hyphens
 * @param values the start variables other than cluster and reason
 * @param arrange what is done to the hosts before the start
 * @param earlier the runs that come first, one after the other, with nothing put back between them
 */
record Exercise(String name, String runbook, Map<String, Object> values, Runnable arrange, List<Exercise> earlier) {

    /** The shutdown is started by a power failure, which is approved in advance with go-on. */
    static final String BATTERY = "battery";

    /** Likewise, after another run has stopped a node. */
    static final String BATTERY_NODE_AWAY = "battery-node-away";

    /** Likewise, while a person's plan waits that leaves something out. */
    static final String BATTERY_WITH_DRAFT = "battery-with-draft";

    /** Likewise, while a shutdown that was approved for later asks again at its time. */
    static final String BATTERY_WITH_LATE_RUN = "battery-with-late-run";

    Exercise(String name, String runbook, Map<String, Object> values) {
        this(name, runbook, values, () -> {});
    }

    Exercise(String name, String runbook, Map<String, Object> values, Runnable arrange) {
        this(name, runbook, values, arrange, List.of());
    }

    Exercise after(Exercise... runs) {
        return new Exercise(name, runbook, values, arrange, List.of(runs));
    }

    Exercise named(String other) {
        return new Exercise(other, runbook, values, arrange, earlier);
    }

    Exercise in(Shape shape) {
        Map<String, Object> all = new HashMap<>(values);
        if (shape.has(Shape.Trait.BATCHES) && isSeries()) {
            all.put("batchBy", "rack");
        }
        return new Exercise(name, runbook, all, arrange, earlier);
    }

    boolean isOnBattery() {
        return name.startsWith(BATTERY);
    }

    boolean isSeries() {
        return startsSeries(runbook);
    }

    static boolean startsSeries(String runbook) {
        return runbook.matches(".*-rolling-.*|site-.*");
    }
}

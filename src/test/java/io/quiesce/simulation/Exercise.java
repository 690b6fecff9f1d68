package io.quiesce.simulation;

import java.util.HashMap;
import java.util.Map;

/**
 * A run that the search disturbs.
 *
 * @param name unique within its model, and made of letters and hyphens
 * @param values the start variables other than cluster and reason
 * @param arrange what is done to the hosts before the start
 */
record Exercise(String name, String runbook, Map<String, Object> values, Runnable arrange) {

    /** The shutdown is started by a power failure, which is approved in advance with go-on. */
    static final String BATTERY = "battery";

    /** Likewise, while a person's plan waits that leaves something out. */
    static final String BATTERY_WITH_DRAFT = "battery-with-draft";

    /** Likewise, while a shutdown that was approved for later asks again at its time. */
    static final String BATTERY_WITH_LATE_RUN = "battery-with-late-run";

    Exercise(String name, String runbook, Map<String, Object> values) {
        this(name, runbook, values, () -> {});
    }

    Exercise named(String other) {
        return new Exercise(other, runbook, values, arrange);
    }

    Exercise in(Shape shape) {
        Map<String, Object> all = new HashMap<>(values);
        if (shape.has(Shape.Trait.BATCHES) && isSeries()) {
            all.put("batchBy", "rack");
        }
        return new Exercise(name, runbook, all, arrange);
    }

    boolean isOnBattery() {
        return name.startsWith(BATTERY);
    }

    boolean isSeries() {
        return runbook.matches(".*-rolling-.*|site-.*");
    }
}

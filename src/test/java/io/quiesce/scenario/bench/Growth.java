package io.quiesce.scenario.bench;

import java.util.Locale;
import java.util.Map;

/**
 * The same metrics at the usual size and at a much larger one, in one run of a benchmark. Other programs change both,
 * so only their ratio counts.
 */
public record Growth(Map<String, Double> usual, Map<String, Double> larger) {

    public double ratio(String metric) {
        return larger.get(metric) / usual.get(metric);
    }

    @Override
    public String toString() {
        StringBuilder table = new StringBuilder("%n%-50s %12s %12s %8s%n".formatted("", "usual", "larger", "growth"));
        usual.forEach((metric, value) -> table.append(String.format(
                Locale.ROOT, "%-50s %12.1f %12.1f %8.1f%n", metric, value, larger.get(metric), ratio(metric))));
        return table.toString();
    }
}

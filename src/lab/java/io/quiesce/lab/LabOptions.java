package io.quiesce.lab;

/**
 * The options of a lab.
 *
 * @param pace the factor for every delay that the lab imposes: 1.0 is normal, tests use 0.05
 */
public record LabOptions(double pace) {

    public LabOptions {
        if (!(pace > 0 && pace <= 100)) {
            throw new IllegalArgumentException("the pace of a lab must be above 0 and at most 100, it is " + pace);
        }
    }

    public static LabOptions defaults() {
        return new LabOptions(1.0);
    }

    long scaledMillis(double millis) {
        return Math.round(millis * pace);
    }
}

package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Target;
import java.util.Comparator;
import java.util.regex.Pattern;

/** A start or restart of one service on one node. */
public record Repair(Target target, Verb verb, String service) implements Comparable<Repair> {

    private static final Pattern SERVICE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9@._-]{0,150}");
    private static final Comparator<Repair> ORDER = Comparator.comparing(Repair::layer)
            .thenComparing(Repair::target)
            .thenComparing(Repair::service)
            .thenComparing(Repair::verb);

    public enum Verb {
        /** Starts the service unless it is running. */
        START,
        /** Stops and starts the service, even if it is running. */
        RESTART
    }

    public Repair {
        if (!SERVICE.matcher(service).matches()) {
            throw new IllegalArgumentException("a service is called '%s', expected %s".formatted(service, SERVICE));
        }
    }

    public static Repair start(Target target, String service) {
        return new Repair(target, Verb.START, service);
    }

    public static Repair restart(Target target, String service) {
        return new Repair(target, Verb.RESTART, service);
    }

    /** Returns the service's place in the repair order. */
    public Layer layer() {
        return Layer.of(service);
    }

    /** By layer, then by node and service. */
    @Override
    public int compareTo(Repair other) {
        return ORDER.compare(this, other);
    }
}

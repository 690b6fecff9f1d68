package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Collects the probes of one node whose output is not understood, so that none of them hides another. */
public final class UnreadableProbes {

    private final Map<String, String> reasons = new TreeMap<>();

    /** Returns the parser's result. If the output is unreadable, saves the error under the probe's name instead. */
    public <T> Optional<T> read(String probe, Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (UnreadableOutputException unreadable) {
            reasons.put(probe, String.valueOf(unreadable.getMessage()));
            return Optional.empty();
        }
    }

    Map<String, String> reasons() {
        return reasons;
    }
}

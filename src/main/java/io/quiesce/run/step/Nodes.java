package io.quiesce.run.step;

import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Some nodes of a run, which are asked in parallel up to the configured limit. Immutable. */
public final class Nodes {

    private final FanOut fanOut;
    private final List<Target> targets;
    private final boolean mayBeEmpty;

    Nodes(FanOut fanOut, Collection<Target> targets, boolean mayBeEmpty) {
        this.fanOut = fanOut;
        this.targets = List.copyOf(targets);
        this.mayBeEmpty = mayBeEmpty;
    }

    /** Allows an empty selection, which then has no answers. Otherwise it is an error, so that no check passes unasked. */
    public Nodes ifAny() {
        return new Nodes(fanOut, targets, true);
    }

    /** Returns the answers in the order of the nodes, in a new map. */
    public <R> Map<Target, R> ask(Function<Target, R> question) {
        return mayBeEmpty && targets.isEmpty() ? new LinkedHashMap<>() : fanOut.runOnEach(targets, question);
    }

    /** Like {@link #ask}, for a probe. Output that cannot be understood becomes that node's answer. */
    public <T> Map<Target, Reading<T>> read(Function<Target, Reading<T>> probe) {
        return ask(target -> Reading.readable(() -> probe.apply(target)));
    }
}

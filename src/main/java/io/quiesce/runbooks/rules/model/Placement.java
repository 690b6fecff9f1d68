package io.quiesce.runbooks.rules.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * When and how often a run reaches an element.
 *
 * @param when the conditions that must all hold; none if every run reaches it
 * @param repeats each reason why it runs more than once
 * @param parallel each parallel branch that it is in
 * @param forceful whether it is reached only through a choice that a second person must confirm
 * @param exceptional whether it is reached only through a boundary event or an event sub-process
 */
public record Placement(
        List<String> when, List<String> repeats, List<String> parallel, boolean forceful, boolean exceptional) {

    public static final Placement ALWAYS = new Placement(List.of(), List.of(), List.of(), false, false);

    public Placement {
        when = List.copyOf(when);
        repeats = List.copyOf(repeats);
        parallel = List.copyOf(parallel);
    }

    /** Returns the placement of an element that has the placement {@code inner} within this one. */
    public Placement and(Placement inner) {
        return new Placement(
                both(when, inner.when),
                both(repeats, inner.repeats),
                both(parallel, inner.parallel),
                forceful || inner.forceful,
                exceptional || inner.exceptional);
    }

    public Placement withRepeats(List<String> others) {
        return new Placement(when, others, parallel, forceful, exceptional);
    }

    private static List<String> both(List<String> outer, List<String> inner) {
        return Stream.concat(outer.stream(), inner.stream()).toList();
    }
}

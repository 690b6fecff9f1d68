package io.quiesce.runbooks.rules;

import java.util.List;

/** One value of a step input whose values must be used in the order of {@code all}. */
record OrderedChoice(List<String> all, String one) {

    String fact() {
        return one + " of " + all;
    }

    /** Returns the choices that must begin before this one, if the run uses them at all. */
    List<OrderedChoice> earlier() {
        return all.subList(0, all.indexOf(one)).stream()
                .map(choice -> new OrderedChoice(all, choice))
                .toList();
    }
}

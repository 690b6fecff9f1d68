package io.quiesce.notices;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** One mail or one webhook call, and the names of the groups that it reaches. */
record Way(Means means, List<String> groups) {

    enum Means {
        MAIL,
        WEBHOOK
    }

    static Way of(Means means, Collection<String> groups) {
        return new Way(means, List.copyOf(new TreeSet<>(groups)));
    }

    Way {
        groups = List.copyOf(groups);
    }

    String word() {
        return means == Means.MAIL ? "mail" : "webhook";
    }

    @Override
    public String toString() {
        return String.join(", ", groups) + " by " + word();
    }
}

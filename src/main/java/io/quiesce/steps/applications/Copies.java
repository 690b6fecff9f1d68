package io.quiesce.steps.applications;

import io.quiesce.core.facts.OpenChange;
import java.util.stream.Stream;

/** Where else an application ran when it was stopped. It is stored as the detail of the open change. */
enum Copies {
    /** A node did not answer at the time, or the entry does not say. */
    UNKNOWN(""),
    /** It was unknown, and the application has since been found on another node. A person was asked. */
    IN_DOUBT("in doubt"),
    ONE_OF_SEVERAL("one of several"),
    ONLY_COPY("only copy");

    private final String stored;

    Copies(String stored) {
        this.stored = stored;
    }

    static Copies of(OpenChange halt) {
        return Stream.of(values())
                .filter(copies -> copies.stored.equals(halt.detail()))
                .findFirst()
                .orElse(IN_DOUBT);
    }

    OpenChange recordIn(OpenChange halt) {
        return halt.withDetail(stored);
    }
}

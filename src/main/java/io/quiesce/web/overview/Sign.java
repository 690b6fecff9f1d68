package io.quiesce.web.overview;

import io.quiesce.web.history.Tone;

/** The signs of the front page, the gravest first. A name is that of a class in the style sheets. */
enum Sign {
    bad,
    warning,
    unknown,
    waits,
    work,
    /** Degraded while a run is at work. */
    expected,
    remarks,
    /** Not known to be good or bad. */
    over,
    good,
    /** As it should be, and therefore without a colour. */
    ok;

    static Sign of(Tone tone) {
        return valueOf(tone.name());
    }

    /** Returns the classes that draw the sign: that of a check where there is one, or else that of a run. */
    public String icon() {
        return switch (this) {
            case bad -> "q-status q-status-critical";
            case warning, expected -> "q-status q-status-warning";
            case unknown, ok -> "q-status q-status-" + name();
            default -> "q-sign";
        };
    }

    /** Whether somebody should look at the cluster. */
    public boolean isTrouble() {
        return this == bad || this == warning || this == unknown;
    }
}

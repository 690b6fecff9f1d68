package io.quiesce.runs.overview;

import io.quiesce.runs.history.Tone;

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

    /** Whether somebody should look at the cluster. */
    public boolean isTrouble() {
        return this == bad || this == warning || this == unknown;
    }
}

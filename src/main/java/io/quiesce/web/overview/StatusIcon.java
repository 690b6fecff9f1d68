package io.quiesce.web.overview;

import io.quiesce.web.history.Tone;

/** The status icons of the front page, the most severe first. Each name is also a CSS class. */
enum StatusIcon {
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

    static StatusIcon of(Tone tone) {
        return valueOf(tone.name());
    }

    /** Returns the icon's CSS classes: those of a check status if one fits, or else those of a run status. */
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

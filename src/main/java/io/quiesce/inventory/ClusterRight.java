package io.quiesce.inventory;

import java.util.Locale;

/** What the approval rules can reserve for some groups. */
public enum ClusterRight {
    START("start runs"),
    ANSWER("answer questions"),
    ABORT("abort or control runs");

    private final String activity;

    ClusterRight(String activity) {
        this.activity = activity;
    }

    /** The key in the inventory and in the settings. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Continues a sentence after "may". */
    public String activity() {
        return activity;
    }
}

package io.quiesce.web.live;

import com.fasterxml.jackson.annotation.JsonValue;

/** The advice of a run's summary. In JSON it is its text. */
public record Todo(@JsonValue String text, boolean asksForAction) {

    static final Todo NONE = new Todo("No action needed.", false);

    /** @param text may be empty if a button or a caution says it all */
    static Todo of(String text) {
        return new Todo(text, !text.isEmpty());
    }

    static Todo noneBut(String remark) {
        return new Todo(NONE.text + " " + remark, false);
    }
}

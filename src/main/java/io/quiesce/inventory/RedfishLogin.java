package io.quiesce.inventory;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The method of authentication at a Redfish controller. */
public enum RedfishLogin {
    /** User and password with each request. */
    BASIC,
    /** Opens a session with user and password and closes it afterwards; for controllers that refuse {@link #BASIC}. */
    SESSION;

    /** The word the inventory uses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<RedfishLogin> of(String word) {
        return Arrays.stream(values()).filter(l -> l.word().equals(word)).findFirst();
    }
}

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

    static Optional<RedfishLogin> of(String word) {
        return Arrays.stream(values())
                .filter(login -> login.word().equals(word))
                .findFirst();
    }
}

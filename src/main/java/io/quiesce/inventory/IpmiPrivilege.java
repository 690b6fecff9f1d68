package io.quiesce.inventory;

import java.util.Locale;

/** The privilege level that an IPMI login requests. The BMC rejects too high a level like a wrong password. */
public enum IpmiPrivilege {
    ADMINISTRATOR,
    OPERATOR,
    USER;

    /** The word the inventory uses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

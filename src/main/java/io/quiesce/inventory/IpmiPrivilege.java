package io.quiesce.inventory;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The privilege level that an IPMI login requests. The controller rejects too high a level like a wrong password. */
public enum IpmiPrivilege {
    ADMINISTRATOR,
    OPERATOR,
    USER;

    /** The word the inventory uses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<IpmiPrivilege> of(String word) {
        return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
    }
}

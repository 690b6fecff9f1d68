package io.quiesce.record.seal;

import java.util.List;

/** Carries news of the seals out of the machine, where whoever alters the database cannot take it back. */
@FunctionalInterface
public interface SealAudience {

    /**
     * Queues news for those of the groups that have an address, unless this subject was told before.
     *
     * @param page the page that the message links to, such as {@code audit}
     */
    void tell(String subject, List<String> groups, String what, String detail, String page);
}

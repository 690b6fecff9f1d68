package io.quiesce.record.seal;

import java.util.List;

/** Sends notifications about seals off the server, where somebody who alters the database cannot retract them. */
@FunctionalInterface
public interface SealNotifier {

    /**
     * Queues a message for those of the groups that have an address. Each subject is sent only once.
     *
     * @param page the page that the message links to, such as {@code audit}
     */
    void notifyOnce(String subject, List<String> groups, String what, String detail, String page);
}

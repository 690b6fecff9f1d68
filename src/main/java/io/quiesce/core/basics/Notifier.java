package io.quiesce.core.basics;

import java.util.List;

/** Tells groups of news that belongs to no run, by mail or webhook. Uses the caller's transaction. */
@FunctionalInterface
public interface Notifier {

    /**
     * Queues a message for those of the groups that have an address. Each subject is sent only once.
     *
     * @param page the page that the message links to, such as {@code audit}
     */
    void notifyOnce(String subject, List<String> groups, String what, String detail, String page);
}

package io.quiesce.work;

import java.util.List;

/** Delivers a runbook's messages to people. The package that knows their addresses implements it. */
@FunctionalInterface
public interface Messenger {

    /**
     * Queues a message. Delivery is retried while a server is unavailable, and a second message with the same id is
     * ignored. A note in the run names the groups that have no address.
     */
    void take(Message message);

    /**
     * A text for some groups.
     *
     * @param id 64 characters at most
     * @param run the run that it is about
     * @param person who started the run
     * @param reason why the person started it
     * @param text its first line is a title
     */
    record Message(
            String id, String run, String cluster, String person, String reason, List<String> groups, String text) {

        public Message {
            groups = List.copyOf(groups);
        }
    }
}

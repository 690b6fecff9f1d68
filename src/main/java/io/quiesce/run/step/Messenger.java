package io.quiesce.run.step;

/** Delivers a runbook's messages to people. The package that knows their addresses implements it. */
@FunctionalInterface
public interface Messenger {

    /**
     * Queues a message. Delivery is retried while a server is unavailable, and a second message with the same id is
     * ignored. A note in the run names the groups that have no address.
     */
    void enqueue(RunbookMessage message);
}

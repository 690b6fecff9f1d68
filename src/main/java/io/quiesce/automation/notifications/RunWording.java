package io.quiesce.automation.notifications;

/**
 * A run as its page describes it.
 *
 * @param node empty if the run is about the whole cluster
 * @param ending how the run ended; empty while it is in progress
 */
public record RunWording(String cluster, String node, String runbook, String ending) {}

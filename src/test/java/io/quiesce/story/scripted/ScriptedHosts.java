package io.quiesce.story.scripted;

import java.time.Clock;

/** Two plain hosts, with the application ledger on db-1. */
public final class ScriptedHosts extends ScriptedCluster {

    public ScriptedHosts(Clock clock) {
        super("hosts", clock, "db-1", "db-2");
        application("ledger", "db-1");
    }
}

package io.quiesce.story.scripted;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Lets an application of scripted hosts run on any of their nodes. */
public final class Copies {

    private Copies() {}

    /** Returns the nodes on which it runs. A story changes that set to start or stop a copy by hand. */
    public static Set<String> of(ScriptedCluster hosts, String application, String... nodes) {
        Set<String> running = new ConcurrentSkipListSet<>(List.of(nodes));
        hosts.stopWorkload(application);
        hosts.on(application + " status", (node, line) -> ScriptedCluster.exits(running.contains(node) ? 0 : 3, ""));
        hosts.on(application + " stop", (node, line) -> {
            running.remove(node);
            return hosts.changed("halt", application);
        });
        hosts.on(application + " start", (node, line) -> {
            running.add(node);
            return hosts.changed("start", application);
        });
        return running;
    }
}

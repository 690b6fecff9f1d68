package io.quiesce.web.overview;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Naming;
import io.quiesce.web.live.NodeSeen;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The hosts of a cluster as they were seen last, in inventory order. Pure. */
record Hosts(List<NodeSeen> all) {

    private static final int NAMED = 3;

    Hosts {
        all = List.copyOf(all);
    }

    /** Names the hosts that are off or silent, and counts them where all are alike: {@code ce-1 off}, {@code 5 on}. */
    public String summary() {
        List<String> off = names(host -> host.presence() == NodePresence.DOWN);
        List<String> silent = names(host -> host.presence() == NodePresence.UNKNOWN && host.at() != null);
        List<String> unseen = names(host -> host.at() == null);
        long on = count(NodePresence.UP);
        List<String> parts = new ArrayList<>();
        if (!off.isEmpty()) {
            parts.add(namedOrCounted(off) + " off");
        }
        if (!silent.isEmpty()) {
            parts.add(namedOrCounted(silent) + " unknown");
        }
        if (on > 0 && parts.isEmpty()) {
            parts.add(on + " on");
        }
        if (!unseen.isEmpty()) {
            parts.add(unseen.size() + " not seen yet");
        }
        return String.join("; ", parts);
    }

    long count(NodePresence presence) {
        return NodeSeen.count(all, presence);
    }

    private String namedOrCounted(List<String> names) {
        return names.size() == all.size() ? String.valueOf(names.size()) : Naming.firstFew(names, NAMED);
    }

    private List<String> names(Predicate<NodeSeen> wanted) {
        return all.stream().filter(wanted).map(NodeSeen::name).toList();
    }
}
